// `stormglass deploy`: sends a folder as one bundle.
//
// `--watch` polls the files that the last deployment looked at. Unlike the system's notifications, that also
// sees a save by rename, a new folder, an import from outside the folder, and a container's mount.
import { setTimeout as delay } from 'node:timers/promises';
import { CommandFailure, EXIT_CODES, failureOf, isPassing } from './command-failure.mjs';
import { FolderReader } from './folder-reader.mjs';
import { endOnSignal, remark, report } from './output.mjs';
import { FolderBundle } from './read-folder.mjs';
import { sendBundle } from './send-bundle.mjs';

const POLL_MS = 100;
/** An editor saves in several steps, and git changes many files. */
const QUIET_MS = 30;
const RETRY_MS = 500;

/** @typedef {import('./command-call.mjs').CommandCall} CommandCall */

/**
 * @param {CommandCall} call
 * @param {FolderReader} reader
 * @param {boolean} isFirst
 */
async function deployOnce(call, reader, isFirst) {
  const bundle = new FolderBundle(reader, call.options.env);
  try {
    await sendBundle(call, bundle.text, { onConflict: 'replace', enableTriggers: true }, isFirst);
  } catch (error) {
    const { exitCode, problem } = failureOf(error);
    if (exitCode !== EXIT_CODES.refused) throw error;
    throw new CommandFailure(exitCode, bundle.locate(problem));
  }
}

/**
 * @param {FolderReader} reader
 * @param {number} waitMsMax
 */
async function whenChanged(reader, waitMsMax) {
  let state = reader.stateThen;
  for (let ms = 0; state === reader.stateThen && ms < waitMsMax; ms += POLL_MS) {
    await delay(POLL_MS);
    state = reader.stateNow();
  }
  for (let before = reader.stateThen; state !== before; state = reader.stateNow()) {
    before = state;
    await delay(QUIET_MS);
  }
}

/**
 * @param {CommandCall} call
 * @param {string} folder
 */
async function watch(call, folder) {
  endOnSignal();
  await remark(`Deploying to ${call.server.address} at each save, until Ctrl-C.`);
  for (let isFirst = true, waitsFor = ''; ;) {
    const reader = new FolderReader(folder);
    /** @type {CommandFailure | void} */
    const failure = await deployOnce(call, reader, isFirst).catch(failureOf);
    const retries = failure !== undefined && isPassing(failure);
    if (failure !== undefined && failure.problem.type !== waitsFor) {
      await report(failure, call.options.json === true);
      if (retries) await remark('Trying again until it works.');
    }
    waitsFor = retries ? failure.problem.type : '';
    isFirst &&= failure !== undefined;
    await whenChanged(reader, retries ? RETRY_MS : Infinity);
  }
}

/** @param {CommandCall} call */
export function deploy(call) {
  const [folder = '.'] = call.operands;
  const reader = new FolderReader(folder);
  // Watching a mistyped name would wait for ever.
  const watches = call.options.watch === true && reader.kindOf('.') === 'folder';
  return watches ? watch(call, folder) : deployOnce(call, reader, true);
}
