// Runs one of the commands of docs/reference/cli.md. They only speak HTTP, except `races`, whose search the
// launcher runs.
import { createApiKey, deleteApiKey, listApiKeys } from './api-keys.mjs';
import { cancel, retry } from './change-runs.mjs';
import { helpOf, isCommand, listOfGroup, readCall, usageOf } from './command-call.mjs';
import { EXIT_CODES, failureOf } from '../base/command-failure.mjs';
import { hold, holds, unhold } from './holds.mjs';
import { addHosts, listHosts, removeHosts } from './hosts.mjs';
import { forget } from './forget.mjs';
import { init, newProject } from './init.mjs';
import { invoke } from './invoke.mjs';
import { get, put } from './keys.mjs';
import { logs } from './logs.mjs';
import { move } from './move.mjs';
import { endWithReader, print, remark, report } from '../base/output.mjs';
import { deleteIndex, listIndexes, query } from './queries.mjs';
import { reach } from './reach.mjs';
import { resume } from './resume.mjs';
import { runs } from './runs.mjs';
import { deleteSecret, listSecrets, setSecret } from './secrets.mjs';
import { findEnvironment } from '../folder/settings.mjs';
import { createToken, deleteToken, listTokens } from './tokens.mjs';

/**
 * The commands that read a whole folder are loaded on use, so that their libraries delay no other command.
 *
 * @type {Record<import('./command-call.mjs').CommandName,
 *   (call: import('./command-call.mjs').CommandCall, search: import('./races.mjs').SearchRaces) => unknown>}
 */
const RUNNERS = {
  new: newProject,
  init,
  deploy: async (call) => (await import('./deploy.mjs')).deploy(call),
  rollback: async (call) => (await import('./deploy.mjs')).rollback(call),
  invoke,
  races: async (call, search) => (await import('./races.mjs')).races(call, search),
  replay: async (call) => (await import('./replay.mjs')).replay(call),
  reach,
  resume,
  runs,
  retry,
  cancel,
  move,
  hold,
  unhold,
  holds,
  logs,
  get,
  put,
  query,
  'index list': listIndexes,
  'index delete': deleteIndex,
  forget,
  export: async (call) => (await import('./bundles.mjs')).exportSpace(call),
  import: async (call) => (await import('./bundles.mjs')).importBundle(call),
  'secret set': setSecret,
  'secret list': listSecrets,
  'secret delete': deleteSecret,
  'host add': addHosts,
  'host list': listHosts,
  'host remove': removeHosts,
  'token create': createToken,
  'token list': listTokens,
  'token delete': deleteToken,
  'api-key create': createApiKey,
  'api-key list': listApiKeys,
  'api-key delete': deleteApiKey,
};

/**
 * @param {string} name of a command, or of a group such as `secret`
 * @param {readonly string[]} args
 * @param {import('./races.mjs').SearchRaces} searchRaces
 * @returns {Promise<number>} the exit code
 */
export async function runCommand(name, args, searchRaces) {
  endWithReader();
  if (!isCommand(name)) {
    const isAsked = args.includes('--help') || args.includes('-h');
    await (isAsked ? print : remark)(`Usage: stormglass ${name} ACTION …\n\n${listOfGroup(name)}`);
    return isAsked ? 0 : EXIT_CODES.wrongInput;
  }
  try {
    const call = readCall(name, args, process.env, findEnvironment);
    const exitCode = await (call === 'help'
      ? print(helpOf(name))
      : RUNNERS[name](call, searchRaces));
    return typeof exitCode === 'number' ? exitCode : 0;
  } catch (error) {
    const failure = failureOf(error);
    await report(failure, args.includes('--json'));
    if (failure.problem.type === 'wrong-usage')
      await remark(`${usageOf(name)}\n\`stormglass ${name} --help\` tells more.`);
    return failure.exitCode;
  }
}
