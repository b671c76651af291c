// Keeps the texts of one browser tab and a draft on the nodes in step. This module does not use the page.
//
// One request runs at a time: an edit if something was typed, and otherwise a read that waits for the changes of others. An
// edit keeps its id until a node has answered it, also across a reload, so it applies once.

import { Refused } from '../../../../../clients/js/errors.js';
import { SharedText } from './sharedtext.js';

/** @typedef {import('./sharedtext.js').Runs} Runs */
/** @typedef {'title' | 'text' | 'options'} Field */
/** @typedef {{ route: string, body: { field: Field } }} SentEdit */
/** @typedef {{ base: string, texts: Record<Field, Runs>, sent?: SentEdit, suggests: boolean }} UnsentTexts */
/**
 * @typedef {object} DraftView
 * @property {(route: string, body?: unknown, controller?: AbortController) => Promise<any>} request
 * @property {(field: Field, steps?: { start: number, end: number, insert: string }[]) => void} show Without steps, the whole
 *   text is new.
 * @property {() => Field | undefined} composing The field in which an input method is composing a word.
 * @property {(text: string) => void} rescue Takes text that cannot be saved in the draft.
 * @property {() => void} changed Is called when the draft has a new version.
 */

/** @type {Field[]} */
export const FIELDS = ['title', 'text', 'options'];

/**
 * @template T
 * @param {(field: Field) => T} make
 */
const byField = (make) => /** @type {Record<Field, T>} */ (Object.fromEntries(FIELDS.map((field) => [field, make(field)])));

/**
 * The texts of a stored record in which something was typed.
 * @param {UnsentTexts} record
 */
export function typedTexts(record) {
  const texts = FIELDS.map((field) => new SharedText(record.texts[field]));
  return texts.filter((text) => text.isChanged()).map((text) => text.shown()).join('\n\n');
}

export class DraftSession {
  texts = byField(() => new SharedText(''));

  /** The version of the texts without the reader's changes. It is empty until the draft is read. */
  base = '';

  /** Whether changes wait until the reader sends them as a suggestion. */
  suggests = false;

  /** Whether the draft takes neither edits nor suggestions from the reader. */
  isClosed = false;

  /**
   * The last change that a node has confirmed: `one` or `several` for an edit, by its copies, or `suggested`.
   * @type {string}
   */
  saved = 'current';

  /**
   * The refusal of the last edit. No other is sent until the reader has changed something.
   * @type {Refused | undefined}
   */
  refusal;

  /** Whether the node lacks the base. */
  isBehind = false;

  /** @type {SentEdit | undefined} */
  #sent;

  #isSuggestionDue = false;

  #path;

  #view;

  /**
   * @param {string} path the draft's path in the API
   * @param {DraftView} view
   */
  constructor(path, view) {
    this.#path = path;
    this.#view = view;
  }

  isChanged() {
    return Boolean(this.#sent) || FIELDS.some((field) => this.texts[field].isChanged());
  }

  /** Whether the next step sends something. */
  hasWork() {
    return Boolean(this.#sent) || (this.isChanged() && !this.refusal && (!this.suggests || this.#isSuggestionDue));
  }

  /** @returns {UnsentTexts | undefined} */
  unsent() {
    const { base, suggests } = this;
    return this.isChanged() ? { base, suggests, sent: this.#sent, texts: byField((field) => this.texts[field].runs()) } : undefined;
  }

  /**
   * Goes on where another tab has stopped.
   * @param {UnsentTexts} record
   */
  resume({ base, suggests, sent, texts }) {
    this.#load(base, texts);
    this.suggests = suggests;
    this.#sent = sent;
  }

  /**
   * @param {string} base
   * @param {Record<Field, string | Runs>} texts
   */
  #load(base, texts) {
    this.base = base;
    this.texts = byField((field) => new SharedText(texts[field]));
    FIELDS.forEach((field) => this.#view.show(field));
  }

  /**
   * @param {Field} field
   * @param {import('./sharedtext.js').Splice} splice
   */
  type(field, splice) {
    this.texts[field].type(splice);
    this.refusal = undefined;
    this.#isSuggestionDue = false;
  }

  suggest() {
    this.refusal = undefined;
    this.#isSuggestionDue = true;
  }

  discard() {
    this.#sent = undefined;
    this.refusal = undefined;
    for (const field of FIELDS.filter((each) => this.texts[each].isChanged())) {
      this.texts[field].revert();
      this.#view.show(field);
    }
  }

  /** Hands over the reader's changes, since the draft does not take them any more. */
  close() {
    const record = this.unsent();
    this.isClosed = true;
    if (record) {
      this.#view.rescue(typedTexts(record));
      this.discard();
    }
  }

  /** Hands over all texts, and reads the draft again. This is the way out if the base was lost with its only node. */
  startOver() {
    this.#view.rescue(FIELDS.map((field) => this.texts[field].shown()).filter(Boolean).join('\n\n'));
    this.discard();
    this.base = '';
    this.saved = 'current';
    this.isBehind = false;
  }

  /** Turns the changes of one field into a request. The caller stores the session before it calls `send`. */
  prepare() {
    const field = FIELDS.find((each) => this.texts[each].isChanged());
    if (field && !this.#sent) {
      const body = { id: crypto.randomUUID(), base: this.base, field, splices: this.texts[field].splices() };
      this.#sent = { route: `POST ${this.#path}/${this.suggests ? 'suggestions' : 'edits'}`, body };
      this.texts[field].markSent();
    }
  }

  /** Sends the prepared request. After an error, the next call sends the same one. */
  async send() {
    const sent = this.#sent;
    if (!sent) {
      return;
    }
    const text = this.texts[sent.body.field];
    const answer = await this.#view.request(sent.route, sent.body).catch((error) => {
      // These refusals say nothing about the edit, which an earlier attempt may have applied.
      if (!(error instanceof Refused) || [401, 404, 410].includes(error.status)) throw error;
      return error;
    });
    if (this.#sent !== sent) {
      return;
    }
    this.isBehind = answer.code === 'unknown_version';
    if (this.isBehind) {
      return;
    }
    this.#sent = undefined;
    if (answer instanceof Refused) {
      text.markRefused();
      this.refusal = answer;
    } else if (answer.own) {
      text.markSaved();
      this.base = answer.own;
      this.saved = answer.copies > 1 ? 'several' : 'one';
      this.#merge(answer);
    } else {
      this.#finishSuggestion(sent.body.field);
    }
    this.#view.changed();
  }

  /** @param {Field} field */
  #finishSuggestion(field) {
    const text = this.texts[field];
    this.saved = 'suggested';
    // What was typed in the meantime stays, and can be suggested too.
    if (text.isShownAsSent()) {
      text.revert();
      this.#view.show(field);
    } else {
      text.markRefused();
    }
  }

  /**
   * Applies the changes of others. Returns false if they must wait, since they would end the work of an input method.
   * @param {{ version: string, changes: Record<Field, import('./sharedtext.js').Splice[]> }} answer
   */
  #merge({ version, changes }) {
    const composing = this.#view.composing();
    if (composing && changes[composing].length) {
      return false;
    }
    for (const field of FIELDS.filter((each) => changes[each].length)) {
      this.#view.show(field, this.texts[field].merge(changes[field]));
    }
    this.base = version;
    return true;
  }

  /**
   * Reads the draft, and applies its changes. Returns false if they must wait for an input method.
   * @param {AbortController} controller
   * @param {boolean} waits whether the node may wait for a change
   */
  async read(controller, waits) {
    const { base } = this;
    const query = base ? `?${new URLSearchParams({ after: base, ...waits && { wait: '25s' } })}` : '';
    const draft = await this.#view.request(`GET ${this.#path}${query}`, undefined, controller);
    if (base !== this.base || this.#sent) {
      return true;
    }
    // A suggestion does not turn into an edit when its author becomes an editor.
    const suggests = !draft.may.edit || (this.suggests && this.isChanged());
    this.refusal = suggests === this.suggests ? this.refusal : undefined;
    this.suggests = suggests;
    this.isClosed = false;
    if (!draft.may.comment) {
      this.close();
    }
    this.isBehind = Boolean(base) && !draft.changes;
    if (draft.version !== base) {
      this.#view.changed();
    }
    if (!base) {
      this.#load(draft.version, draft);
    }
    return !base || this.isBehind || this.#merge(draft);
  }
}
