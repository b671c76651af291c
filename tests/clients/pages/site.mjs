// The site that `tests/it/extensions/pages/site.rs` has started for this journey: its operator's commands, and its mails.
// Other journeys use the same site at the same time.

import { execFile } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { readFileSync, watch } from 'node:fs';
import { promisify } from 'node:util';
import { join, openWindow } from './browser.mjs';

export const { SITE_URL: site, SITE_BINARY: binary } = process.env;

const MAILS = 'mails';
const MAIL_TIMEOUT_MS = 30_000;

/** Runs a command as the operator, and returns its output. The command must succeed. */
export async function aegis(...words) {
  const { stdout } = await promisify(execFile)(binary, words, { maxBuffer: Infinity });
  return stdout.trim();
}

/** Creates a private space, and returns the name by which commands know it. */
export async function createSpace() {
  const space = `coop-${randomBytes(4).toString('hex')}`;
  await aegis('space', 'create', space);
  return space;
}

/** The operator invites somebody. Returns the generated id, and the link. */
export async function invite(space, name, ...options) {
  const invited = JSON.parse(await aegis('registrar', 'invite', '--space', space, '--name', name, '--output', 'json', ...options));
  return { id: invited.agent_id, link: invited.link };
}

/** Somebody joins in a window of their own. `windowOptions` go to `openWindow`. */
export async function addMember(space, name, { role = 'member', ...windowOptions } = {}) {
  const [{ id, link }, page] = await Promise.all([invite(space, name, '--role', role), openWindow(windowOptions)]);
  await join(page, link);
  return { id, name, page };
}

/** Registers a member who uses the command line, which is cheaper than a window. `run` runs a command as that member. */
export async function addAgent(space, name) {
  const local = randomBytes(8).toString('hex');
  const key = `${local}.pem`;
  await aegis('keygen', key);
  const registered = await aegis('agent', 'register', local, '--space', space, '--name', name, '--key', key, '--output', 'json');
  const id = JSON.parse(registered).agent_id;
  const env = { ...process.env, AEGIS_AGENT: id, AEGIS_KEY_FILE: key, AEGIS_SPACE: space };
  return { id, name, run: async (...words) => (await promisify(execFile)(binary, words, { env })).stdout.trim() };
}

function decoded(text, encoding) {
  if (encoding === 'base64') return Buffer.from(text, 'base64').toString();
  if (encoding !== 'quoted-printable') return text;
  return decodeURIComponent(text.replaceAll('=\n', '').replaceAll('%', '%25').replace(/=([0-9A-F]{2})/g, '%$1'));
}

/** Splits a mail into its headers, with their names in lower case, and its text. */
function parsed(raw) {
  const [head, ...body] = raw.split('\n\n');
  const words = /=\?utf-8\?b\?([^?]*)\?=(?:\s+(?==\?))?/gi;
  const lines = head.replace(/\n(?=[ \t])/g, '').split('\n');
  const headers = Object.fromEntries(lines.map((line) => {
    const [, name, value] = line.match(/^([^:]+): *(.*)$/);
    return [name.toLowerCase(), value.replace(words, (_, word) => decoded(word, 'base64'))];
  }));
  const text = decoded(body.join('\n\n'), headers['content-transfer-encoding']);
  return { raw, headers, subject: headers.subject, text, links: text.match(/https:\/\/\S+/g) ?? [] };
}

/** The mails that an address has got so far. */
export function mailsTo(address) {
  // The last line is empty, or is still being written.
  const lines = readFileSync(MAILS, 'utf8').split('\n').slice(0, -1);
  return lines.map((line) => parsed(JSON.parse(line))).filter(({ headers }) => headers.to.includes(address));
}

/** Waits for a mail whose subject or text matches the pattern. */
export const mailTo = (address, pattern) => new Promise((resolve, reject) => {
  const signal = AbortSignal.timeout(MAIL_TIMEOUT_MS);
  const look = () => {
    const mail = mailsTo(address).find(({ subject, text }) => pattern.test(`${subject}\n${text}`));
    if (!mail) return;
    watcher.close();
    resolve(mail);
  };
  const watcher = watch(MAILS, { signal }, look);
  signal.onabort = () => reject(new Error(`no mail to ${address} matches ${pattern}: ${JSON.stringify(mailsTo(address))}`));
  look();
});
