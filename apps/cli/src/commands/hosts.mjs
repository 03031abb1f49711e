// `stormglass host`: the hosts that functions may call. The server replaces its list whole.
import { refused } from '../base/command-failure.mjs';
import { print, printRows, remark } from '../base/output.mjs';

/** @typedef {import('./command-call.mjs').CommandCall} CommandCall */

const PATH = '/outbound-hosts';

/**
 * @param {string} text the server's answer
 * @returns {string[]}
 */
const hostsIn = (text) => JSON.parse(text).hosts;

/**
 * @param {string} text the server's answer
 * @returns {string[]}
 */
const harmlessIn = (text) => JSON.parse(text).harmless;

/**
 * An entry as the server lists it, so that `host remove` takes what `host add` took.
 *
 * @param {string} given
 */
function spellingOf(given) {
  const [, wildcard = '', host = '', port = ''] =
    /^(\*\.)?(.*?)(:\d+)?$/su.exec(given.trim()) ?? [];
  if (host.includes('/') || !URL.canParse(`http://${host}`)) return given;
  return wildcard + new URL(`http://${host}`).hostname.replace(/\.$/u, '') + port;
}

/**
 * A sentence for each of these hosts that the server does not allow.
 *
 * @param {CommandCall} call
 * @param {readonly string[]} declared
 */
export async function remarksOnHosts({ server }, declared) {
  if (declared.length === 0) return [];
  const listed = hostsIn(await server.send('GET', PATH));
  const isListed = (/** @type {string} */ host) =>
    listed.some((one) => one === host || (one.startsWith('*') && host.endsWith(one.slice(1))));
  return declared
    .map(spellingOf)
    .filter((host) => !isListed(host))
    .map((host) => `The host ${host} is not allowed. Use \`stormglass host add ${host}\`.`);
}

/** @param {CommandCall} call */
export async function addHosts({ server, operands, options }) {
  const listed = await server.send('GET', PATH);
  const hosts = [...hostsIn(listed), ...operands];
  const harmless = options.harmless ? [...harmlessIn(listed), ...operands] : undefined;
  const text = await server.send('PUT', PATH, JSON.stringify({ hosts, harmless }));
  const flag = options.harmless
    ? ' Requests there count as harmless, and never put a run in To do.'
    : '';
  return options.json ? print(text) : remark(`Functions may call ${operands.join(', ')}.${flag}`);
}

/** @param {CommandCall} call */
export async function listHosts({ server, options }) {
  const text = await server.send('GET', PATH);
  if (options.json) return print(text);
  const harmless = harmlessIn(text);
  return printRows(
    hostsIn(text).map((host) => (harmless.includes(host) ? [host, 'harmless'] : [host])),
    'Functions may call no host.',
  );
}

/** @param {CommandCall} call */
export async function removeHosts({ server, operands, options }) {
  const listed = hostsIn(await server.send('GET', PATH));
  const removed = operands.map(spellingOf);
  const missing = removed.find((host) => !listed.includes(host));
  if (missing !== undefined) {
    const detail = `${missing} is not on the list, which \`stormglass host list\` shows. Nothing was removed.`;
    throw refused({ type: 'not-found', detail });
  }
  const hosts = listed.filter((host) => !removed.includes(host));
  const text = await server.send('PUT', PATH, JSON.stringify({ hosts }));
  return options.json ? print(text) : remark(`Removed ${removed.join(', ')}.`);
}
