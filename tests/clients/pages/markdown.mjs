// Checks that the pages' script accepts rendered descriptions, and that it refuses them after a change.
//
// Standard input has a JSON array with the HTML and the signed text of each description.

import assert from 'node:assert';
import { readFileSync } from 'node:fs';
import { json } from 'node:stream/consumers';
import { browser } from './browser.mjs';

const cases = await json(process.stdin);
const page = await browser.newPage();
const source = (name) => readFileSync(new URL(`../../../src/web/scripts/${name}.js`, import.meta.url), 'utf8');
await page.addScriptTag({ content: ['markdown', 'shown'].map(source).join('').replace(/^(import .*|export )/gm, '') });

const faults = await page.evaluate((all) => JSON.parse(all).flatMap(([html, description], number) => {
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
  const isAccepted = () => globalThis.showsDescription(document, { title: 'Title', description });
  document.body.innerHTML = html;
  if (!isAccepted()) return [{ number, fault: 'it is refused', description, html }];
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
