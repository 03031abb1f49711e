// `stormglass secret`. A value comes from standard input, so that it is in no shell's history or process list.
import { createInterface } from 'node:readline';
import { failureOf, unreadable } from '../base/command-failure.mjs';
import { listOf } from './command-call.mjs';
import { print, printRows, remark } from '../base/output.mjs';
import { readStandardInput } from '../base/user-text.mjs';

/**
 * @typedef {import('./command-call.mjs').CommandCall} CommandCall
 * @typedef {{ name: string, hosts: string[], readable?: boolean }} Secret
 */

/** @param {string} name */
const pathOf = (name) => `/secrets/${encodeURIComponent(name)}`;

/** @param {Secret} secret */
const useOf = ({ hosts, readable }) =>
  [readable && 'readable', hosts.length > 0 && `goes to ${hosts.join(', ')}`]
    .filter(Boolean)
    .join('; ') || 'goes to no host';

/**
 * Reads one line from the terminal, without showing it.
 *
 * @param {string} name
 * @returns {Promise<string>}
 */
async function askValue(name) {
  const lines = createInterface({ input: process.stdin, terminal: true });
  lines.on('SIGINT', () => lines.close());
  const typed = new Promise((resolve) =>
    lines.once('line', resolve).once('close', () => resolve('')),
  );
  await remark(`Type or paste the value of ${name}, then press Enter. It is not shown.`);
  return typed.finally(() => lines.close());
}

/** @param {CommandCall} call */
export async function setSecret({ server, operands: [name = ''], options }) {
  /** @type {Secret | undefined} */
  const before = await server.get(pathOf(name)).catch((error) => {
    if (failureOf(error).problem.type !== 'secret-not-found') throw error;
  });
  // `echo` and editors end the value with a line break that is no part of it.
  const typed = process.stdin.isTTY
    ? await askValue(name)
    : (await readStandardInput()).replace(/\r?\n$/u, '');
  if (typed.trim() === '') throw unreadable(`Standard input has no value for ${name}.`);
  // Nobody can look at the value later, and a blank spoils every signature.
  const value = /[\r\n]/u.test(typed.trim()) ? typed : typed.trim();
  if (value !== typed) await remark('The spaces and newlines around the value are dropped.');
  else if (value !== value.trim())
    await remark('The value has several lines, and keeps the spaces and newlines around them.');
  const hosts = listOf(options.host) ?? (options['no-hosts'] ? [] : (before?.hosts ?? []));
  const readable = options.readable ?? (options['no-readable'] ? undefined : before?.readable);
  const text = await server.send('PUT', pathOf(name), JSON.stringify({ value, hosts, readable }));
  if (options.json) return print(text);
  return remark(`${before ? 'Replaced' : 'Stored'} ${name}: ${useOf(JSON.parse(text))}.`);
}

/** @param {CommandCall} call */
export async function listSecrets({ server, options }) {
  const text = await server.send('GET', '/secrets');
  if (options.json) return print(text);
  /** @type {Secret[]} */
  const secrets = JSON.parse(text).secrets;
  return printRows(
    secrets.map((secret) => [secret.name, useOf(secret)]),
    'There are no secrets.',
  );
}

/** @param {CommandCall} call */
export async function deleteSecret({ server, operands: [name = ''], options }) {
  await server.send('DELETE', pathOf(name));
  return options.json ? print(JSON.stringify({ deleted: name })) : remark(`Deleted ${name}.`);
}
