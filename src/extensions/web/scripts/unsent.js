// Keeps text in this browser until a node has it.
//
// Each tab has a record of its own, and holds a lock with the record's name. When a tab closes or reloads, the lock passes
// to another tab of the same person and page, which takes the record over.

const UNSENT_DATABASE = 'aegis-unsent';
const RECORDS = 'records';

/** @type {Promise<IDBDatabase> | undefined} */
let unsentDatabase;

/**
 * @param {IDBTransactionMode} mode
 * @param {(records: IDBObjectStore) => IDBRequest} act
 * @returns {Promise<any>}
 */
async function inUnsent(mode, act) {
  // The database stays open, so that a write begins before a reload can end the page.
  unsentDatabase ??= new Promise((resolve, reject) => {
    const opening = indexedDB.open(UNSENT_DATABASE, 1);
    opening.onupgradeneeded = () => opening.result.createObjectStore(RECORDS);
    opening.onerror = () => reject(opening.error);
    opening.onsuccess = () => resolve(opening.result);
  });
  const transaction = (await unsentDatabase).transaction(RECORDS, mode);
  const request = act(transaction.objectStore(RECORDS));
  transaction.commit();
  return new Promise((resolve, reject) => {
    transaction.oncomplete = () => resolve(request.result);
    transaction.onabort = () => reject(transaction.error);
  });
}

export class UnsentStore {
  #prefix;

  #name = '';

  /** @param {string} purpose tells the stores of one page apart */
  constructor(purpose) {
    this.#prefix = `${document.documentElement.dataset.reader} ${location.pathname} ${purpose} `;
  }

  /**
   * Replaces this tab's record, or deletes it for `undefined`.
   * @param {unknown} record
   */
  async keep(record) {
    if (!this.#name) {
      this.#name = this.#prefix + crypto.randomUUID();
      navigator.locks.request(this.#name, () => new Promise(() => {}));
    }
    return inUnsent('readwrite', (records) => (record ? records.put(record, this.#name) : records.delete(this.#name)));
  }

  /**
   * Offers the record of each other tab as soon as that tab has ended. The record is deleted when `adopt` has finished.
   * @param {(record: any) => Promise<unknown>} adopt
   */
  async inherit(adopt) {
    /** @type {string[]} */
    const names = await inUnsent('readonly', (records) => records.getAllKeys(IDBKeyRange.bound(this.#prefix, `${this.#prefix}~`)));
    await Promise.all(names.map((name) => navigator.locks.request(name, async () => {
      const record = await inUnsent('readonly', (records) => records.get(name));
      if (record) {
        await adopt(record);
        await inUnsent('readwrite', (records) => records.delete(name));
      }
    })));
  }
}
