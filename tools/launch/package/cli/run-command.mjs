// Runs one of the commands of docs/cli.md. They only speak HTTP, and need nothing installed.
import { exportSpace, importBundle } from './bundles.mjs';
import { helpOf, readCall, usageOf } from './command-call.mjs';
import { failureOf } from './command-failure.mjs';
import { deploy, rollback } from './deploy.mjs';
import { init } from './init.mjs';
import { invoke } from './invoke.mjs';
import { get, put } from './keys.mjs';
import { logs } from './logs.mjs';
import { endWithReader, print, remark, report } from './output.mjs';

const RUNNERS = {
  init,
  deploy,
  rollback,
  invoke,
  logs,
  get,
  put,
  export: exportSpace,
  import: importBundle,
};

/**
 * @param {import('./command-call.mjs').CommandName} name
 * @param {readonly string[]} args
 * @returns {Promise<number>} the exit code
 */
export async function runCommand(name, args) {
  endWithReader();
  try {
    const call = readCall(name, args, process.env);
    await (call === 'help' ? print(helpOf(name)) : RUNNERS[name](call));
    return 0;
  } catch (error) {
    const failure = failureOf(error);
    await report(failure, args.includes('--json'));
    if (failure.problem.type === 'wrong-usage')
      await remark(`${usageOf(name)}\n\`stormglass ${name} --help\` tells more.`);
    return failure.exitCode;
  }
}
