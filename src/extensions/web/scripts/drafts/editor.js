// Connects the form of a draft with its session: it passes on what is typed, shows the changes of others without moving the
// caret, and says where the text is saved.

import { Refused } from '../../../../../clients/js/errors.js';
import { commentOn } from './comments.js';
import { DRAFT_RETRY_MS, draftRequest } from './draftpass.js';
import { DraftSession, FIELDS, typedTexts } from './draftsession.js';
import { refreshIn } from '../following.js';
import { say } from '../messages.js';
import { showState } from '../reading.js';
import { fillRefusal } from '../refusals.js';
import { pause } from '../requests.js';
import { rescue } from '../rescued.js';
import { typedSplice } from './sharedtext.js';
import { UnsentStore } from '../unsent.js';

/** @typedef {import('./draftsession.js').Field} Field */

// What is typed within this time goes into one edit.
const EDIT_PAUSE_MS = 250;
// The page says that the text is only on this device if an edit has no answer after this time.
const SLOW_EDIT_MS = 3_000;
const QUOTE_CHARS_MAX = 80;

class DraftEditor {
  #form;

  #session;

  #store = new UnsentStore('texts');

  /** The value of each field before its last input. */
  #values = { title: '', text: '', options: '' };

  /** @type {Field | undefined} */
  #composing;

  /** @type {Field | undefined} */
  #selected;

  /** The state of the page if the last request has failed: `offline`, `refused` or `deleted`. */
  #failure = '';

  /** Whether the last attempt to store the text in this browser has succeeded. */
  #isStored = true;

  /** Ends the wait for the changes of others. */
  #reading = new AbortController();

  /** @type {(() => void)[]} */
  #dueWhenSaved = [];

  /** @param {HTMLFormElement} form */
  constructor(form) {
    this.#form = form;
    this.#session = new DraftSession(form.dataset.draft ?? '', {
      request: draftRequest,
      show: (field, steps) => this.#show(field, steps),
      composing: () => this.#composing,
      rescue,
      changed: () => refreshIn(0),
    });
    FIELDS.forEach((field) => this.#listenTo(field));
    this.#listenToPage();
    this.#store.inherit((record) => new Promise((resolve) => {
      this.#whenSaved(() => {
        this.#session.resume(record);
        resolve(this.#store.keep(this.#session.unsent()));
        this.#reading.abort();
      });
    })).catch(console.error);
  }

  /** @param {string} field */
  #element(field) {
    return /** @type {HTMLTextAreaElement} */ (this.#form.querySelector(`#${field}`));
  }

  /** @param {Field} field */
  #listenTo(field) {
    const element = this.#element(field);
    element.addEventListener('input', () => {
      this.#session.type(field, typedSplice(this.#values[field], element.value, element.selectionEnd));
      this.#values[field] = element.value;
      this.#act();
    });
    element.addEventListener('compositionstart', () => { this.#composing = field; });
    for (const type of ['compositionend', 'blur']) {
      element.addEventListener(type, () => {
        if (this.#composing) this.#reading.abort();
        this.#composing = undefined;
      });
    }
    for (const type of ['select', 'selectionchange', 'keyup', 'pointerup']) {
      element.addEventListener(type, () => {
        if (document.activeElement === element) {
          this.#selected = element.selectionStart < element.selectionEnd ? field : undefined;
          this.#showState();
        }
      });
    }
  }

  #listenToPage() {
    /** @type {Record<string, () => void>} */
    const actions = {
      suggest: () => this.#session.suggest(),
      discard: () => this.#session.discard(),
      'start-over': () => {
        this.#session.startOver();
        this.#reading.abort();
      },
      quote: () => this.#commentOnSelection(),
    };
    addEventListener('click', (event) => {
      const target = /** @type {HTMLAnchorElement} */ (event.target);
      const { do: action = '', field, start, end, whenSaved } = target.dataset ?? {};
      if (actions[action]) {
        actions[action]();
        this.#act();
      } else if (field) {
        const element = this.#element(field);
        const units = (/** @type {unknown} */ count) => [...element.value].slice(0, Number(count)).join('').length;
        element.setSelectionRange(units(start), units(end));
        element.focus();
      } else if (whenSaved !== undefined && this.#session.hasWork() && !this.#failure) {
        event.preventDefault();
        this.#whenSaved(() => location.assign(target.href));
      }
    });
    this.#form.addEventListener('submit', (event) => event.preventDefault());
    document.addEventListener('visibilitychange', () => this.#reading.abort());
    addEventListener('beforeunload', (event) => !this.#isStored && this.#session.isChanged() && event.preventDefault());
  }

  #commentOnSelection() {
    const field = this.#selected ?? 'text';
    const { value, selectionStart, selectionEnd } = this.#element(field);
    const [start, words] = [[...value.slice(0, selectionStart)].length, [...value.slice(selectionStart, selectionEnd)]];
    const text = this.#session.texts[field];
    const place = text.follow(start, start + words.length);
    const quote = words.slice(0, QUOTE_CHARS_MAX).join('') + (words.length > QUOTE_CHARS_MAX ? '…' : '');
    this.#selected = undefined;
    commentOn({
      about: say('script-about-quote', { quote }),
      passage: () => {
        const found = text === this.#session.texts[field] && place();
        return found ? { base: this.#session.base, passage: { field, ...found } } : undefined;
      },
    });
  }

  /**
   * @param {Field} field
   * @param {{ start: number, end: number, insert: string }[]} [steps]
   */
  #show(field, steps) {
    const element = this.#element(field);
    // A browser would drop or change these characters, and all positions after them would be wrong.
    const shown = (/** @type {string} */ text) => text.replace(field === 'title' ? /[\r\n]/g : /\r/g, '\ufffd');
    if (steps) {
      steps.forEach(({ start, end, insert }) => element.setRangeText(shown(insert), start, end, 'preserve'));
    } else {
      element.value = shown(this.#session.texts[field].shown());
    }
    this.#values[field] = element.value;
  }

  /** @param {() => void} step runs as soon as the reader has no changes that a node lacks */
  #whenSaved(step) {
    this.#dueWhenSaved.push(step);
    this.#update();
  }

  /** Follows up on something that the reader has done. */
  #act() {
    this.#update();
    if (this.#session.hasWork()) this.#reading.abort();
  }

  /** Stores what is unsent, and brings the page up to date. */
  async #update() {
    this.#showState();
    this.#isStored = await this.#store.keep(this.#session.unsent()).then(() => true, () => false);
    while (this.#dueWhenSaved.length && !this.#session.isChanged()) {
      this.#dueWhenSaved.shift()?.();
    }
    this.#showState();
  }

  #saveState() {
    const session = this.#session;
    const onDevice = (/** @type {string} */ state) => (this.#isStored ? state : 'unsaved');
    if (this.#failure === 'offline' && session.isChanged()) return onDevice(session.hasWork() ? 'device' : 'suggesting');
    if (this.#failure) return session.base || this.#failure !== 'offline' ? this.#failure : 'loading';
    if (session.refusal) return 'refused';
    if (session.isBehind) return 'behind';
    if (session.isChanged()) return session.hasWork() ? 'saving' : onDevice('suggesting');
    return session.base ? session.saved : 'loading';
  }

  #showState() {
    const session = this.#session;
    const canSuggest = session.suggests && session.isChanged() && !session.hasWork();
    if (session.refusal) fillRefusal(this.#form, session.refusal.problem);
    showState(this.#form, `${this.#saveState()} ${canSuggest ? 'can-suggest' : this.#selected && 'selected'}`);
    FIELDS.forEach((field) => { this.#element(field).readOnly = !session.base || session.isClosed; });
    this.#form.hidden = session.base ? session.isClosed && !this.#failure : this.#form.hidden;
  }

  async #send() {
    await pause(EDIT_PAUSE_MS);
    if (!this.#session.hasWork()) {
      return;
    }
    this.#session.prepare();
    await this.#update();
    const timer = setTimeout(() => {
      this.#failure = 'offline';
      this.#showState();
    }, SLOW_EDIT_MS);
    await this.#session.send().finally(() => clearTimeout(timer));
    this.#failure = '';
  }

  async #read() {
    const controller = new AbortController();
    const { signal } = controller;
    const ended = new Promise((resolve) => { signal.onabort = resolve; });
    // The request has a controller of its own, which also ends it if the node does not answer.
    const request = new AbortController();
    this.#reading = controller;
    ended.then(() => request.abort());
    try {
      // After a failure, the page must learn at once how things stand.
      const waits = !this.#failure && !this.#session.isBehind;
      const isRead = !(document.hidden && this.#session.base) && await this.#session.read(request, waits);
      this.#failure = '';
      this.#showState();
      if (!isRead) await (this.#composing ? Promise.race([ended, pause(DRAFT_RETRY_MS)]) : ended);
    } catch (error) {
      if (!signal.aborted) throw error;
    }
  }

  async run() {
    while (this.#failure !== 'deleted') {
      try {
        await (this.#session.hasWork() ? this.#send() : this.#read());
      } catch (error) {
        this.#fail(error);
      }
      await this.#update();
      if (this.#failure || this.#session.isBehind) await pause(DRAFT_RETRY_MS);
    }
  }

  /** @param {unknown} error */
  #fail(error) {
    if (!(error instanceof Refused)) {
      console.error(error);
      this.#failure = 'offline';
    } else if (error.status === 410) {
      this.#session.close();
      this.#failure = 'deleted';
    } else {
      fillRefusal(this.#form, error.problem);
      this.#failure = 'refused';
    }
  }
}

const draftForm = document.querySelector('form[data-draft]');
if (draftForm) {
  new DraftEditor(/** @type {HTMLFormElement} */ (draftForm)).run();
} else {
  // The draft was deleted.
  new UnsentStore('texts').inherit((record) => rescue(typedTexts(record))).catch(console.error);
}
