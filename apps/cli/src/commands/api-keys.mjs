// `stormglass api-key`.
import { listOf } from './command-call.mjs';
import { refused, wrongUsage } from '../base/command-failure.mjs';
import { print, printRows, remark } from '../base/output.mjs';

/**
 * @typedef {import('./command-call.mjs').CommandCall} CommandCall
 * @typedef {{ id: string, name?: string, triggers: string[], functions: string[], createdAt: string }} ApiKey
 */

const PATH = '/api-keys';

/** @param {ApiKey} key */
const openedBy = ({ triggers, functions }) =>
  [
    ...triggers.map((name) => `triggers/${name}`),
    ...functions.map((name) => `functions/${name}`),
  ].join(', ') || 'nothing';

/** @param {CommandCall} call */
export async function createApiKey({ server, operands: [name], options }) {
  const [triggers, functions] = [listOf(options.trigger), listOf(options.function)];
  // What a key opens cannot be changed later.
  if (triggers === undefined && functions === undefined)
    throw wrongUsage('Name what the API key opens, with --trigger or --function.');
  const text = await server.send('POST', PATH, JSON.stringify({ name, triggers, functions }));
  if (options.json) return print(text);
  const key = JSON.parse(text);
  await remark(
    `The API key ${key.id} opens ${openedBy(key)} at ${key.url}. Its secret is shown only now:`,
  );
  return print(key.secret);
}

/** @param {CommandCall} call */
export async function listApiKeys({ server, options }) {
  const text = await server.send('GET', PATH);
  if (options.json) return print(text);
  /** @type {ApiKey[]} */
  const keys = JSON.parse(text).apiKeys;
  const rows = keys.map((key) => [key.id, key.name ?? '-', key.createdAt, openedBy(key)]);
  return printRows(rows, 'There are no API keys.');
}

/** @param {CommandCall} call */
export async function deleteApiKey({ server, operands: [given = ''], options }) {
  /** @type {{ apiKeys: ApiKey[] }} */
  const { apiKeys } = await server.get(PATH);
  const isId = apiKeys.some(({ id }) => id === given);
  const named = isId ? [] : apiKeys.filter(({ name }) => name === given).map(({ id }) => id);
  if (named.length > 1) {
    const detail = `Several API keys are called ${given}. Give one of their ids: ${named.join(', ')}.`;
    throw refused({ type: 'invalid-request', detail });
  }
  const [id = given] = named;
  await server.send('DELETE', `${PATH}/${encodeURIComponent(id)}`);
  return options.json ? print(JSON.stringify({ deleted: id })) : remark(`Revoked ${id}.`);
}
