// Keeps a deploy from giving a server the variables of another environment.
import { isDeepStrictEqual } from 'node:util';
import { wrongUsage } from '../base/command-failure.mjs';
import { environmentNamed, readSettings } from '../folder/settings.mjs';

/**
 * Throws if the deploy must not continue, and otherwise returns the warnings.
 *
 * @param {Pick<import('./command-call.mjs').CommandCall, 'server' | 'options'>} call
 * @param {import('../folder/folder-reader.mjs').FolderReader} reader
 * @returns {string[]}
 */
export function checkEnvironment({ server, options }, reader) {
  const { environments, env: shared } = readSettings(reader);
  const here = environments.filter(({ url }) => server.isAt(url));
  if (options.env === undefined) {
    if (here.every(({ env }) => Object.keys(env).length === 0)) return [];
    const choices = here.map(({ name }) => `--env ${name}`).join(' or ');
    throw wrongUsage(
      `${server.address} is the server of an environment with variables of its own, so nothing was deployed. Add ${choices}.`,
    );
  }
  // An environment names no space, so it means `main`.
  if ((server.space ?? 'main') !== 'main') return [];
  const own = { ...shared, ...environmentNamed(environments, options.env).env };
  const rivals = here.filter(({ env }) => !isDeepStrictEqual({ ...shared, ...env }, own));
  if (rivals.length === 0) return [];
  const names = rivals.map(({ name }) => name).join(' and ');
  const fault = `${server.address} is also the server of ${names}, with other variables`;
  const advice = 'Give each environment a server of its own';
  if (options['take-over'])
    return [`${fault}. This deploy replaces them with those of ${options.env}. ${advice}.`];
  throw wrongUsage(`${fault}, so nothing was deployed. ${advice}, or deploy with --take-over.`);
}
