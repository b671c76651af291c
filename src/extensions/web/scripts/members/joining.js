// Gives this browser a member's key: with an invitation, with a link from another device, or with a recovery code.

import { Key, readUnverified, sha256 } from '../../../../../clients/js/signing.js';
import { deviceName, persistKeys } from '../browser.js';
import { enableCopying, fillIn, onClick, showIf } from '../controls.js';
import { askAboutKey, pageFor, registration, tellRegistrar, USUAL_REGISTRAR } from '../keys/devices.js';
import { JOINING, OTHER_PERSON, readIdentities, readIdentity } from '../keys/identity.js';
import { dateAndTime } from '../locale.js';
import { replaceCodeKey } from '../keys/ownkey.js';
import { isClockWrong, signIn } from '../keys/pass.js';
import { forgetJoining, rememberName, saveJoining, switchTo } from './people.js';
import { keyFault, surroundingApp } from '../preflight.js';
import { showState } from '../reading.js';
import { keyOfCode, newCode } from '../keys/recovery.js';
import { fillRefusal } from '../refusals.js';
import { askRegistrar } from './registrar.js';
import { askForGenesis, askNode } from '../requests.js';

/** @typedef {import('../keys/identity.js').Identity} Identity */
/** @typedef {Pick<Identity, 'cluster' | 'genesis' | 'registrar'>} Site */
/** @typedef {{ text: string, agent: string, name: string, weight: number, isDevice: boolean, claims: Record<string, any> }} Link */

// A key that waits is tried again after this time.
const LOOK_AGAIN_MS = 30_000;
// With these codes the registrar says that a key neither works nor waits.
const KEY_ENDED = ['request_refused', 'unknown_key'];

const page = /** @type {HTMLElement} */ (document.querySelector('[data-registrar]'));
const opened = new URL(location.href);

/**
 * Runs a step, and shows the state that it returns. If a server does not answer, the reader can repeat the step.
 * @param {() => Promise<string>} step
 */
async function run(step) {
  onClick(page, 'again', () => start(step));
  showState(page, await step().catch((error) => {
    console.error(error);
    return 'unreachable';
  }));
}

/** @param {() => Promise<string>} step */
function start(step) {
  // A second tap must not hit what would move up from below.
  page.style.minHeight = `${page.offsetHeight}px`;
  showState(page, 'working');
  return run(step);
}

/**
 * Reads the part of a link after the `#`. Only the registrar can check its signature.
 * @param {string} fragment
 * @returns {Link | undefined}
 */
function readLink(fragment) {
  const [text = ''] = fragment.split('&');
  try {
    const [header = {}, signed] = readUnverified(text);
    // The link for another device has the member's name and weight after the statement.
    const claims = { ...Object.fromEntries(new URLSearchParams(fragment)), ...signed };
    const agent = claims.agent_id ?? claims.sub;
    const isDevice = header.typ === 'aegis-device+jws';
    return agent && { text, agent, name: claims.name ?? agent, weight: Number(claims.weight ?? 1), isDevice, claims };
  } catch {
    return undefined;
  }
}

/**
 * Leaves this page, so that the browser's history does not keep it.
 * @param {string} address
 */
function goOn(address) {
  location.replace(address);
  return 'joined';
}

/** @param {Identity} identity */
const codePage = ({ registrar }) => pageFor('/keys/code', registrar);

/**
 * Whether somebody who was invited must save a recovery code. People who log in on several devices need only one, but
 * whoever needed a replacement link has lost theirs.
 * @param {Identity} identity
 */
async function needsCode(identity) {
  const listed = identity.isWaiting ? undefined : await askRegistrar(identity, '/devices/list').catch(console.error);
  return !listed?.devices.some((/** @type {import('../keys/devices.js').Device} */ device) => device.is_code);
}

/**
 * Makes a key that has signed in the key of this browser. After an invitation, the recovery code is the last step.
 * @param {Identity} identity
 */
async function welcome(identity) {
  const { agent, cluster, genesis, pair, since, registrar, isInvited } = identity;
  const answer = await askNode(`/read/agents/${encodeURIComponent(agent)}`);
  const { name, type } = answer.ok ? await answer.json() : identity;
  const isKept = await persistKeys();
  const code = isInvited && !isKept && await needsCode(identity) ? newCode() : undefined;
  await switchTo({ agent, cluster, genesis, pair, since, registrar, name, type, code });
  await forgetJoining(identity);
  if (opened.pathname === '/recover' && registrar) {
    await replaceCodeKey(identity);
  }
  return goOn(isInvited ? codePage(identity) : '/');
}

/**
 * Forgets a key that the registrar has refused. It cannot be used again, so the next attempt creates another one.
 * @param {Identity} identity
 * @param {any} refusal
 */
async function refused(identity, refusal) {
  await fillRefusal(page, refusal.problem);
  await forgetJoining(identity);
  return refusal.code === 'used' ? 'used' : 'refused';
}

/**
 * Finds out what has become of a key that was sent to the registrar, and returns the state to show.
 * @param {Identity} identity
 * @returns {Promise<string>}
 */
async function resume(identity) {
  // A key that the cluster knows works even while the registrar does not answer.
  const known = await askAboutKey(identity, deviceName()).catch((error) => error);
  if (!await signIn(identity)) {
    return welcome(identity);
  }
  if (identity.isWaiting && KEY_ENDED.includes(known.code)) {
    return refused(identity, known);
  }
  if (!identity.isWaiting && !known.from) {
    return 'no-invitation';
  }
  await saveJoining({ ...identity, isWaiting: true });
  fillIn(page, 'from', known.from ? dateAndTime(known.from) : '');
  showIf(page, 'from', known.from);
  return 'waiting';
}

/**
 * Like `resume`, but looks again for as long as the key waits.
 * @param {Identity} identity
 */
async function awaitKey(identity) {
  const state = await resume(identity);
  if (state === 'waiting') {
    persistKeys();
    const look = async () => {
      // The network of a phone comes and goes, which is no reason to stop waiting.
      const next = await resume({ ...identity, isWaiting: true }).catch(() => 'waiting');
      showState(page, next);
      if (next === 'waiting') {
        setTimeout(look, LOOK_AGAIN_MS);
      }
    };
    setTimeout(look, LOOK_AGAIN_MS);
  }
  return state;
}

/**
 * @param {Site} site
 * @param {string | null} agent
 */
async function findJoining({ cluster }, agent) {
  const all = await readIdentities(JOINING);
  return all.find((identity) => identity.cluster === cluster && (!agent || identity.agent === agent));
}

/** @param {Site} site */
const peopleOf = async ({ cluster }) => (
  [await readIdentity(), ...await readIdentities(OTHER_PERSON)].filter((one) => one?.cluster === cluster)
);

/**
 * Returns the agent's identity in this browser if it can sign in.
 * @param {Site} site
 * @param {string} agent
 */
async function workingKey(site, agent) {
  const identity = (await peopleOf(site)).find((one) => one?.agent === agent);
  return identity && !await signIn(identity) ? identity : undefined;
}

/**
 * Sends a key to the registrar. The key is saved first, and is used again if an earlier attempt got no clear answer:
 * the registrar may have registered it, and the link then works for no other key.
 * @param {Site} site
 * @param {Link} link
 */
async function join(site, { text, agent, name, weight, isDevice, claims }) {
  const pair = (await findJoining(site, agent))?.pair ?? (await Key.generate()).pair;
  /** @type {Identity} */
  const identity = { ...site, agent, name, pair, type: claims.type, since: Date.now(), link: await sha256(text), isInvited: !isDevice };
  await saveJoining(identity);
  const proof = await registration(await Key.fromPair(pair), identity, weight);
  try {
    const answer = await tellRegistrar(identity, isDevice ? '/devices' : '/join', { [isDevice ? 'statement' : 'invitation']: text, proof });
    identity.isWaiting = isDevice || 'from' in answer;
  } catch (error) {
    const { status = 500, code } = /** @type {any} */ (error);
    // An answer without a code is a proxy's.
    if (!code || status >= 500 || status === 408 || status === 429) {
      throw error;
    }
    // An earlier attempt may have succeeded.
    const state = await awaitKey(identity);
    return state === 'no-invitation' ? refused(identity, error) : state;
  }
  const state = await awaitKey(identity);
  return state === 'no-invitation' ? 'unreachable' : state;
}

/**
 * Shows what a link offers. A member whose key this browser has already goes to the first page.
 * @param {Site} site
 * @param {Link} link
 */
async function openLink(site, link) {
  if (link.claims.aud !== site.cluster) {
    return 'wrong-cluster';
  }
  fillIn(page, 'name', link.name);
  const member = await workingKey(site, link.agent);
  if (member) {
    await switchTo(member);
    return goOn(member.code ? codePage(member) : '/');
  }
  const earlier = await findJoining(site, link.agent);
  if (earlier) {
    const isSameLink = earlier.link === await sha256(link.text);
    const state = await (isSameLink ? awaitKey : resume)({ ...earlier, genesis: site.genesis });
    if (state === 'joined' || (isSameLink && state !== 'no-invitation')) {
      return state;
    }
  }
  if (link.claims.exp * 1000 < Date.now()) {
    return link.isDevice ? 'device-expired' : 'expired';
  }
  onClick(page, 'join', () => {
    // Until now the address had to contain the link, so that the reader could open it in another browser.
    history.replaceState(null, '', opened.pathname + opened.search);
    return start(() => join(site, link));
  });
  const kind = link.isDevice ? 'device' : link.claims.asked_by ? 'replacement' : 'person';
  const isShared = (await peopleOf(site)).some((one) => one?.agent !== link.agent);
  return `ready ${kind} ${isShared ? 'shared' : ''} ${surroundingApp() ? 'in-app' : 'own-browser'}`;
}

/**
 * Lets this browser in with a recovery code.
 * @param {Site} site
 * @param {FormData} form
 */
async function recover(site, form) {
  const key = await keyOfCode(String(form.get('code')));
  if (!key) {
    return 'recover incomplete-code';
  }
  const agent = String(form.get('agent')).trim();
  const asking = { ...site, agent, pair: key.pair, since: Date.now(), type: '' };
  const known = await askAboutKey(asking).catch((error) => error);
  // A registrar that does not know the code is not remembered.
  const identity = { ...asking, ...known.agent ? { agent: known.agent } : { registrar: '' } };
  if (!known.from && (!identity.agent || await signIn(identity))) {
    showIf(page, 'needs-id', true);
    return `recover ${agent || KEY_ENDED.includes(known.code) ? 'wrong-code' : 'no-lookup'}`;
  }
  // Somebody who only tries their code keeps the key that this browser has.
  if (await workingKey(site, identity.agent)) {
    return known.from ? 'code-waits' : 'code-works';
  }
  return known.agent ? awaitKey(identity) : welcome(identity);
}

async function enableJoining() {
  const fault = await keyFault();
  if (fault) {
    return fault;
  }
  const answer = await askForGenesis();
  if (!answer.ok) {
    return 'unreachable';
  }
  if (isClockWrong(answer)) {
    fillIn(page, 'device-time', dateAndTime(Date.now() / 1000));
    fillIn(page, 'true-time', dateAndTime(Date.parse(answer.headers.get('date') ?? '') / 1000));
    return 'clock';
  }
  await rememberName(page);
  const genesis = await answer.text();
  const site = { genesis, cluster: await sha256(genesis), registrar: page.dataset.registrar || USUAL_REGISTRAR };
  if (opened.pathname === '/recover') {
    onClick(page, 'recover', ({ form }) => run(() => recover(site, new FormData(form ?? undefined))));
    return 'recover';
  }
  const link = readLink(opened.hash.slice(1));
  if (link) {
    return openLink(site, link);
  }
  const joining = await findJoining(site, opened.searchParams.get('agent'));
  return joining ? awaitKey({ ...joining, genesis }) : 'no-invitation';
}

// Browsers do not load the page again if somebody opens another link in the same window.
addEventListener('hashchange', () => location.reload());
fillIn(page, 'app', surroundingApp() ?? '');
enableCopying(page, () => opened.href);
run(enableJoining);
