// Tests the modules of the draft's page that use neither the page nor the network. Several tabs type at random into a model of
// a node, while requests and answers get lost and the tabs reload.

import assert from 'node:assert/strict';
import { Refused } from '../../../clients/js/errors.js';
import { DraftSession } from '../../../src/extensions/web/scripts/drafts/draftsession.js';
import { SharedText, typedSplice } from '../../../src/extensions/web/scripts/drafts/sharedtext.js';

const HISTORIES = 150;
const STEPS = 80;

// The caret tells which of equal characters was typed, and no splice ends inside of a surrogate pair.
assert.deepEqual(typedSplice('aa', 'aaa', 1), { at: 0, delete: 0, insert: 'a' });
assert.deepEqual(typedSplice('aaa', 'aa', 1), { at: 1, delete: 1, insert: '' });
assert.deepEqual(typedSplice('🌳😀b', '🌳😁b', 4), { at: 1, delete: 1, insert: '😁' });
assert.deepEqual(typedSplice('one two', 'one 2', 0), { at: 4, delete: 3, insert: '2' });
assert.deepEqual(typedSplice('', '\ud83d', 1), { at: 0, delete: 0, insert: '\ufffd' });

// A passage is found again after changes before it.
const quoted = new SharedText('two benches');
const passage = quoted.follow(4, 11);
quoted.merge([{ at: 0, delete: 3, insert: 'three' }]);
assert.deepEqual(passage(), { start: 6, end: 13 });

/** Keeps each character with the edits that inserted and deleted it. A version is a list of edits. */
class ModelNode {
  letters = [];

  edits = [];

  suggestions = new Map();

  may = { edit: true, comment: true };

  static has(letter, edits) {
    return edits.includes(letter.inserted) && !letter.deleted.some((edit) => edits.includes(edit));
  }

  text() {
    return this.letters.filter((letter) => ModelNode.has(letter, this.edits)).map(({ char }) => char).join('');
  }

  answer(after) {
    const text = [];
    const isKnown = after.every((edit) => this.edits.includes(edit));
    let at = 0;
    for (const letter of this.letters) {
      const [was, is] = [after, this.edits].map((edits) => ModelNode.has(letter, edits));
      if (was !== is) text.push({ at, delete: Number(was), insert: is ? letter.char : '' });
      at += was;
    }
    const texts = { title: '', text: this.text(), options: '' };
    return { ...texts, version: JSON.stringify(this.edits), changes: isKnown ? { title: [], text, options: [] } : null, may: this.may, copies: 1 };
  }

  serve(route, body) {
    if (!body) return this.answer(JSON.parse(new URLSearchParams(route.split('?')[1]).get('after') ?? '[]'));
    if (route.endsWith('/suggestions')) return { id: this.suggestions.set(body.id, body.splices) && body.id };
    const base = JSON.parse(body.base);
    if (!this.answer(base).changes) throw new Refused({ status: 409, code: 'unknown_version', detail: '' });
    if (!this.edits.includes(body.id)) {
      if (!this.may.edit) throw new Refused({ status: 403, code: 'forbidden', detail: '' });
      const old = this.letters.filter((letter) => ModelNode.has(letter, base));
      for (const splice of body.splices) {
        assert(splice.at + splice.delete <= old.length);
        old.slice(splice.at, splice.at + splice.delete).forEach((letter) => letter.deleted.push(body.id));
        const fresh = [...splice.insert].map((char) => ({ char, inserted: body.id, deleted: [] }));
        this.letters.splice(this.letters.indexOf(old[splice.at - 1]) + 1, 0, ...fresh);
      }
      this.edits.push(body.id);
    }
    return { ...this.answer([...base, body.id]), own: JSON.stringify([...base, body.id]) };
  }
}

/** Stands for the page. `value` is the content of its text field, and `answers` holds back what a node has answered. */
class Tab {
  value = '';

  isComposing = false;

  rescued = '';

  answers = [];

  constructor(node, record) {
    this.session = new DraftSession('/drafts/d', {
      request: async (route, body) => {
        const fate = this.fate;
        if (fate === 'lost request') throw new TypeError(fate);
        const answer = node.serve(route, body);
        await new Promise((resolve) => { this.answers.push(resolve); });
        if (fate === 'lost answer') throw new TypeError(fate);
        return answer;
      },
      show: (field, steps) => {
        if (field !== 'text') return;
        assert(!(steps && this.isComposing), 'a change has interrupted an input method');
        const apply = (text, { start, end, insert }) => text.slice(0, start) + insert + text.slice(end);
        this.value = steps ? steps.reduce(apply, this.value) : this.session.texts.text.shown();
      },
      composing: () => (this.isComposing ? 'text' : undefined),
      rescue: (text) => { this.rescued += text; },
      changed: () => {},
    });
    if (record) this.session.resume(structuredClone(record));
  }

  /** Replaces some characters, and returns those that are gone. */
  type(at, count, insert) {
    const chars = [...this.value];
    const gone = chars.splice(at, count, insert);
    this.session.type('text', typedSplice(this.value, chars.join(''), chars.slice(0, at + 1).join('').length));
    this.value = chars.join('');
    return gone;
  }

  /** Starts the next request, unless one is running. */
  ask(fate) {
    this.fate = fate;
    if (this.running) return;
    const sends = this.session.hasWork();
    if (sends) this.session.prepare();
    this.running = (sends ? this.session.send() : this.session.read()).catch((error) => assert(error.message.startsWith('lost'), error));
  }

  async receive() {
    this.answers.shift()?.();
    await this.running;
    this.running = undefined;
  }

  async settle() {
    this.isComposing = false;
    await this.receive();
    do {
      this.ask();
      await this.receive();
    } while (this.session.hasWork());
    return this;
  }
}

for (let seed = 1; seed <= HISTORIES; seed += 1) {
  let state = seed;
  const below = (limit) => {
    state = (state * 48_271) % 2_147_483_647;
    return state % limit;
  };
  const node = new ModelNode();
  const tabs = await Promise.all([0, 1, 2].map(() => new Tab(node).settle()));
  // Every character is typed only once, and half of them need two code units.
  const expected = new Set();
  let typed = 0;
  const fresh = () => String.fromCodePoint((below(2) ? 0x4e00 : 0x1f300) + (typed += 1));
  for (let step = 0; step < STEPS; step += 1) {
    const [place, action] = [below(tabs.length), below(10)];
    const tab = tabs[place];
    if (action < 4) {
      const insert = Array.from({ length: below(4) }, fresh);
      insert.forEach((char) => expected.add(char));
      tab.type(below([...tab.value].length + 1), below(3), insert.join('')).forEach((char) => expected.delete(char));
      tab.isComposing = below(4) === 0;
    } else if (action < 7) {
      tab.ask(['lost request', 'lost answer'][below(6)]);
    } else if (action < 9) {
      await tab.receive();
    } else {
      tabs[place] = new Tab(node, tab.session.unsent());
      if (!tabs[place].session.base) await tabs[place].settle();
    }
    assert.equal(tab.value, tab.session.texts.text.shown(), `seed ${seed}`);
  }
  for (const tab of [...tabs, ...tabs]) await tab.settle();
  assert.deepEqual([...node.text()].sort(), [...expected].sort(), `seed ${seed}`);
  tabs.forEach((tab) => assert.equal(tab.value, node.text(), `seed ${seed}`));
}

// The text of somebody who stops being an editor becomes a suggestion. It does not turn into an edit again.
const node = new ModelNode();
const tab = await new Tab(node).settle();
tab.type(0, 0, 'Benches');
for (const edit of [false, false, true]) {
  node.may = { edit, comment: true };
  await tab.settle();
}
assert.deepEqual([node.text(), tab.value], ['', 'Benches']);
tab.session.suggest();
await tab.settle();
assert.deepEqual([tab.value, ...node.suggestions.values()], ['', [{ at: 0, delete: 0, insert: 'Benches' }]]);

// A node that has lost an edit does not take away the text. The writer can start over, and keeps it for copying.
const restored = new ModelNode();
const ahead = await new Tab(restored).settle();
ahead.type(0, 0, 'Lost');
await ahead.settle();
Object.assign(restored, { letters: [], edits: [] });
await ahead.settle();
assert.deepEqual([ahead.session.isBehind, ahead.value], [true, 'Lost']);
ahead.type(4, 0, ' words');
ahead.ask();
await ahead.receive();
assert.deepEqual([ahead.session.isBehind, ahead.value], [true, 'Lost words']);
ahead.session.startOver();
await ahead.settle();
assert.deepEqual([ahead.session.isBehind, ahead.value, ahead.rescued], [false, '', 'Lost words']);

// Text that a submitted draft does not take is handed over.
await tab.settle();
tab.type(0, 0, 'Too late');
node.may = { edit: false, comment: false };
await tab.settle();
await tab.settle();
assert.deepEqual([tab.rescued, tab.session.unsent()], ['Too late', undefined]);
