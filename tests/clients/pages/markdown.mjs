// Checks that the pages' script accepts rendered descriptions, and that it refuses them after a change.
//
// Standard input has a JSON array: the HTML and the signed text of each description, a text as pages show it, and that text.

import assert from 'node:assert';
import { json } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { browser } from './browser.mjs';

const [cases, shown, alphabet] = await json(process.stdin);
const page = await browser.newPage();
const entry = fileURLToPath(new URL('../../../src/extensions/web/scripts/shown.js', import.meta.url));
const { outputFiles: [bundle] } = await build({ entryPoints: [entry], bundle: true, globalName: 'script', write: false });
await page.addScriptTag({ content: bundle.text });

assert(await page.evaluate((text) => globalThis.script.shownText(text), alphabet) === shown, 'the script replaces other characters');

// These checks know nothing of Markdown. They look at what a reader sees.
await page.evaluate(() => {
  const words = (text) => `${text.match(/[a-z0-9]+/gi) ?? ''}`;
  const links = () => [...document.links];
  /** The text of a link's line, before the link and from its beginning on. */
  const around = (link) => ['setEndBefore', 'setStartBefore'].map((bound) => {
    const range = document.createRange();
    range.selectNodeContents(link.closest('p, h2, h3'));
    range[bound](link);
    return `${range}`;
  });
  const seen = (node) => {
    const text = node.data ?? [...node.childNodes].map(seen).join('');
    return node.matches?.('p, h2, h3, li, pre') ? ` ${node.getAttribute('value') ?? ''} ${text} ` : text;
  };
  globalThis.disguises = {
    'words are lost, split or joined': (description) => words(seen(document.body)) !== words(description),
    'a character changes the direction': () => /\p{Bidi_Control}/u.test(document.body.textContent),
    'an address begins before its link': () => links().some((link) => /\/[\w./]*$/.test(around(link)[0])),
    'a link has another host than it seems': () => links().some((link) => {
      const [, host] = around(link)[1].match(/^https?:\/\/([\w.@-]*\w)/) ?? [];
      return host && !link.getAttribute('href').includes(`//${host}`);
    }),
  };
});

const faults = await page.evaluate((all) => JSON.parse(all).flatMap(([html, description], number) => {
  const { disguises } = globalThis;
  const pick = (nodes) => nodes[number % nodes.length];
  const having = (selector) => pick([...document.body.querySelectorAll(selector)].filter((node) => node.textContent.trim()));
  const text = () => pick([...document.body.querySelectorAll('*')].flatMap((node) => [...node.childNodes])
    .filter((node) => node instanceof Text && /[a-z0-9]/.test(node.data)));
  // Each change finds a node, if the description has a fitting one, and alters it.
  const changes = {
    'a letter is missing': [text, (node) => { node.data = node.data.replace(/[a-z0-9]/, ''); }],
    'a word is added': [text, (node) => { node.data += ' not'; }],
    'an element is hidden': [() => having('*'), (node) => { node.hidden = true; }],
    'a link leads elsewhere': [() => having('a'), (node) => { node.href = 'https://b.example'; }],
    'an item has another number': [() => having('ol > li'), (node) => { node.value += 1; }],
  };
  const isAccepted = () => globalThis.script.showsDescription(document, { title: 'Title', description });
  document.body.innerHTML = html;
  if (!isAccepted()) return [{ number, fault: 'it is refused', description, html }];
  const [disguise] = Object.entries(disguises).find(([, isFound]) => isFound(description)) ?? [];
  if (disguise) return [{ number, fault: disguise, description, html }];
  return Object.entries(changes).flatMap(([fault, [find, alter]]) => {
    document.body.innerHTML = html;
    const node = find();
    if (!node) return [];
    alter(node);
    return isAccepted() ? [{ number, fault, description, html }] : [];
  });
}), JSON.stringify(cases));
await browser.close();
faults.sort((a, b) => a.description.length - b.description.length);
assert.equal(faults.length, 0, `${faults.length} faults:\n${faults.slice(0, 20).map((fault) => JSON.stringify(fault).slice(0, 600)).join('\n')}`);
