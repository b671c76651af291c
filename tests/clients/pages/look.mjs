// An owner gives a private space its own look. Members see it, and strangers do not.

import assert from 'node:assert/strict';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { get } from 'node:https';
import { examine, finish, openWindow } from './browser.mjs';
import { addMember, aegis, createSpace, site } from './site.mjs';

const TITLE = 'Genossenschaft Süd みどり荘 <b>';
const FOOTER = 'شارع النخيل ١٢ · <a href="/">office@example.org</a>';

/** Paints a picture that is too noisy to compress well, like a photo. */
async function picture(page, type, width, height) {
  const address = await page.evaluate((size) => {
    const canvas = Object.assign(document.createElement('canvas'), { width: size.width, height: size.height });
    const context = canvas.getContext('2d');
    for (let n = 0; n < 5_000; n += 1) {
      context.fillStyle = `hsl(${n % 90} 70% ${20 + (n % 50)}%)`;
      context.fillRect((n * 7_919) % size.width, (n * 104_729) % size.height, size.width / 30, size.height / 30);
    }
    return canvas.toDataURL(size.type);
  }, { type, width, height });
  return { name: 'picture', mimeType: type, buffer: Buffer.from(address.split(',')[1], 'base64') };
}

/** Presses a button, and waits until the page has loaded again. */
const save = (page, name) => Promise.all([page.waitForEvent('load'), page.getByRole('button', { name }).click()]);
const colourOf = (page, name) => page.evaluate((it) => getComputedStyle(document.body).getPropertyValue(it), name);
const logoSize = (page) => page.locator('header img').evaluate(async (logo) => {
  await logo.decode();
  return [logo.naturalWidth, logo.naturalHeight];
});

const space = await createSpace();
const [{ page: owner }, { page: member }, stranger] = await Promise.all([
  addMember(space, 'Ayşe Öztürk', { role: 'owner' }), addMember(space, '王芳'), openWindow(),
]);
// A page that refreshes itself would get the new style, which the policy that it was loaded with does not allow.
await member.goto('about:blank');
const approved = await colourOf(owner, '--teal');

await owner.goto(`${site}/members`);
await owner.getByRole('link', { name: 'Change the look' }).click();
await owner.getByLabel('Title').fill(TITLE);
await owner.getByLabel('Footer').fill(FOOTER);
await owner.getByLabel('Colour', { exact: true }).fill('#ff66cc');
await owner.getByRole('button', { name: 'Save', exact: true }).click();
await owner.getByText('not accepted: text in this colour is too pale').waitFor();
await examine(owner, 'look-too-pale');
await save(owner, 'Use the darker colour');
const colour = await owner.getByLabel('Colour', { exact: true }).inputValue();
assert.equal(await colourOf(owner, '--brand'), colour);
assert.equal(await colourOf(owner, '--teal'), approved);

const chooser = owner.getByLabel('Choose a picture');
await chooser.setInputFiles({ name: 'logo.png', mimeType: 'image/png', buffer: Buffer.from('<svg xmlns="http://www.w3.org/2000/svg"/>') });
await owner.getByText('This file is not a PNG, JPEG or WebP picture').waitFor();
const photo = await picture(owner, 'image/jpeg', 4032, 3024);
await chooser.setInputFiles(photo);
await save(owner, 'Save the logo');
assert.deepEqual(await logoSize(owner), [213, 160]);
await examine(owner, 'look');

await member.goto(`${site}/look`);
await member.getByText('Only owners').waitFor();
await member.goto(`${site}/members`);
assert.equal(await member.locator('header .name').innerText(), TITLE);
assert.ok((await member.locator('footer').innerText()).includes(FOOTER));
assert.equal(await member.getByRole('link', { name: 'Change the look' }).count(), 0);
await examine(member, 'members-with-look');

const logo = site + await member.locator('header img').getAttribute('src');
assert.equal((await stranger.request.get(logo)).status(), 404);
await stranger.goto(`${site}/?space=${space}`);
assert.doesNotMatch(await stranger.content(), new RegExp(`Genossenschaft|${colour}|/logo/`));

// The command line takes files as real encoders write them, and keeps the parts that it does not change.
const file = `${space}.logo`;
writeFileSync(file, photo.buffer);
await assert.rejects(aegis('space', 'look', space, '--logo', file), /scale it down/);
for (const [type, width] of [['image/png', 60], ['image/jpeg', 61], ['image/webp', 62]]) {
  writeFileSync(file, (await picture(owner, type, width, 30)).buffer);
  await aegis('space', 'look', space, '--logo', file);
  await owner.reload();
  assert.deepEqual(await logoSize(owner), [width, 30]);
}
const host = `${space}.example.org`;
await aegis('space', 'look', space, '--remove', 'footer', '--host-name', host);
const shown = await aegis('space', 'look', space);
assert.deepEqual(shown.split('\n').map((line) => line.slice(11)), [TITLE, colour, '-', '62 × 30 pixels', host]);

// The command has read from the first node, so this node knows the host name.
const node = process.env.AEGIS_ENDPOINT.split(',')[0].replace('http:', 'https:');
const [answer] = await once(get(`${node}/decisions`, { headers: { host }, rejectUnauthorized: false, agent: false }), 'response');
assert.equal(answer.resume().headers.location, `${site}/decisions`);

await save(owner, 'Remove the logo');
assert.equal(await owner.locator('header img').count(), 0);
await owner.getByText('Change the name for commands').click();
await owner.getByLabel('Name for commands').fill(`${space}-sued`);
await save(owner, 'Rename');
assert.match(await aegis('space', 'look', `${space}-sued`), /Genossenschaft/);
await finish();
