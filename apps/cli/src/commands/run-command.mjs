// Runs one of the commands of docs/reference/cli.md. They only speak HTTP, and need nothing installed, except
// `races`, whose search the launcher runs.
import { createApiKey, deleteApiKey, listApiKeys } from './api-keys.mjs';
import { exportSpace, importBundle } from './bundles.mjs';
import { cancel, retry } from './change-runs.mjs';
import { helpOf, isCommand, listOfGroup, readCall, usageOf } from './command-call.mjs';
import { EXIT_CODES, failureOf } from '../base/command-failure.mjs';
import { deploy, rollback } from './deploy.mjs';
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
import { races } from './races.mjs';
import { reach } from './reach.mjs';
import { replay } from './replay.mjs';
import { resume } from './resume.mjs';
import { runs } from './runs.mjs';
import { deleteSecret, listSecrets, setSecret } from './secrets.mjs';
import { createToken, deleteToken, listTokens } from './tokens.mjs';

const RUNNERS = {
  new: newProject,
  init,
  deploy,
  rollback,
  invoke,
  races,
  replay,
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
  export: exportSpace,
  import: importBundle,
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
    const call = readCall(name, args, process.env);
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
