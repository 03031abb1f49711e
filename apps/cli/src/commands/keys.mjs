// `stormglass get` and `stormglass put`.
import { wrongUsage } from '../base/command-failure.mjs';
import { print, printValue, remark } from '../base/output.mjs';
import { parseJsonValue, readJsonArgument, withFields } from '../base/user-text.mjs';

/** @typedef {import('./command-call.mjs').CommandCall} CommandCall */

/** @param {string} key in the query, where no proxy changes its slashes and dots */
const pathOf = (key) => `/key?name=${encodeURIComponent(key)}`;

/** @param {CommandCall} call */
export async function get({ server, operands: [key = ''], options }) {
  const text = await server.send('GET', pathOf(key));
  return options.json ? print(text) : printValue(JSON.parse(text).value);
}

/** @param {CommandCall} call */
export async function put({ server, operands: [key = '', json = ''], options }) {
  const { 'ttl-ms': ttl } = options;
  if (ttl !== undefined && !/^\d+$/u.test(ttl))
    throw wrongUsage(`--ttl-ms takes a whole number of milliseconds, not '${ttl}'.`);
  const value = await readJsonArgument(json, parseJsonValue);
  const body = withFields(`{"value":${value}}`, { ttlMs: ttl && Number(ttl) });
  const text = await server.send('PUT', pathOf(key), body);
  return options.json ? print(text) : remark(`Wrote ${key}.`);
}
