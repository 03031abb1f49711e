// `stormglass token`.
import { wrongUsage } from '../base/command-failure.mjs';
import { print, printRows, remark } from '../base/output.mjs';

/**
 * @typedef {import('./command-call.mjs').CommandCall} CommandCall
 * @typedef {{ name: string, role: string, expiresAt?: string, lastUsedAt?: string }} Token
 */

const PATH = '/tokens';

/** @param {string} text a date, or a time in ISO 8601 */
function isoTimeOf(text) {
  const ms = /^\d{4}-\d\d-\d\d/u.test(text) ? Date.parse(text) : Number.NaN;
  if (!Number.isNaN(ms)) return new Date(ms).toISOString();
  throw wrongUsage('--expires-at takes a date or a time, such as 2030-01-31 or 2030-01-31T18:00Z.');
}

/** @param {CommandCall} call */
export async function createToken({ server, operands: [name], options }) {
  const { role, 'expires-at': until } = options;
  if (role === undefined || !['read', 'operate', 'deploy'].includes(role))
    throw wrongUsage('Use --role read, --role operate or --role deploy.');
  const body = JSON.stringify({ name, role, expiresAt: until && isoTimeOf(until) });
  const text = await server.withoutSpace().send('POST', PATH, body);
  if (options.json) return print(text);
  await remark(`The token ${name} has the role ${role}. Its secret is shown only now:`);
  return print(JSON.parse(text).secret);
}

/** @param {CommandCall} call */
export async function listTokens({ server, options }) {
  const text = await server.withoutSpace().send('GET', PATH);
  if (options.json) return print(text);
  /** @type {Token[]} */
  const tokens = JSON.parse(text).tokens;
  const rows = tokens.map(({ name, role, lastUsedAt, expiresAt }) => [
    name,
    role,
    lastUsedAt === undefined ? 'never used' : `used ${lastUsedAt}`,
    expiresAt === undefined ? 'no expiry' : `until ${expiresAt}`,
  ]);
  return printRows(rows, 'There are no named tokens.');
}

/** @param {CommandCall} call */
export async function deleteToken({ server, operands: [name = ''], options }) {
  await server.withoutSpace().send('DELETE', `${PATH}/${encodeURIComponent(name)}`);
  return options.json ? print(JSON.stringify({ deleted: name })) : remark(`Ended ${name}.`);
}
