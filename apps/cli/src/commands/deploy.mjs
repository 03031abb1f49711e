// `stormglass deploy` sends a folder as one bundle, and `stormglass rollback` takes the last one back.
//
// `--watch` polls the files that the last deployment looked at. Unlike the system's notifications, that also
// sees a save by rename, a new folder, an import from outside the folder, and a container's mount.
import { machine } from 'node:os';
import { dirname, resolve } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import {
  CommandFailure,
  EXIT_CODES,
  failureOf,
  isPassing,
  unreadable,
  wrongUsage,
} from '../base/command-failure.mjs';
import { LISTS, SETTINGS_FILE } from '../folder/folder-layout.mjs';
import { movesOfDeploy, renamedOf } from './move.mjs';
import { FolderReader } from '../folder/folder-reader.mjs';
import { USUAL_TARGET } from '../folder/markers.mjs';
import { namesMeantBy } from '../folder/passed-over.mjs';
import { endOnSignal, print, remark, report } from '../base/output.mjs';
import { FolderBundle } from '../folder/read-folder.mjs';
import { uploadBlobs } from './blobs.mjs';
import { DRY_RUN, post, printOutcomes, remarksOn, tell } from './send-bundle.mjs';
import { checkEnvironment } from './environments.mjs';
import { folderIdOf, packageNameOf } from '../folder/project-name.mjs';
import { hostsOf, isExclusive, projectOf } from '../folder/settings.mjs';
import { withFields } from '../base/user-text.mjs';
import { remarksOnHosts } from './hosts.mjs';

const POLL_MS = 100;
/** An editor saves in several steps, and git changes many files. */
const QUIET_MS = 30;
const RETRY_MS = 500;
const PACKAGES_NAMED_MAX = 3;
const FILES_NAMED_MAX = 20;

/**
 * @typedef {import('./command-call.mjs').CommandCall} CommandCall
 */

/**
 * A server or a space that has no blobs refuses the bundle next, and names the function then.
 *
 * @param {CommandCall} call
 * @param {FolderBundle} bundle
 */
async function sendBlobs({ server, options }, { blobs }) {
  if (options['dry-run']) return;
  await uploadBlobs(server, blobs).catch((/** @type {unknown} */ error) => {
    if (failureOf(error).problem.type !== 'unsupported-language') throw error;
  });
}

/**
 * The folder's id, or '' if its project has a name of its own. A project that is named after its folder may
 * share that name with an unrelated one.
 *
 * @param {string} folder
 * @param {string | undefined} project
 */
const folderIdIfAmbiguous = (folder, project) =>
  [undefined, packageNameOf(folder)].includes(project) ? folderIdOf(folder) : '';

/**
 * @param {CommandCall} call
 * @param {string} bundle JSON text
 * @param {FolderReader} reader
 * @param {boolean} [isTrial] a dry run that the user has not asked for
 */
function postDeploy(call, bundle, reader, isTrial = false) {
  const { operands, options } = call;
  const folder = operands[0] ?? '.';
  const project = projectOf(reader);
  const exclusive = isExclusive(reader) || undefined;
  const choices = {
    onConflict: 'replace',
    enableTriggers: true,
    deploy: true,
    prune: options.prune,
    move: options.move ? { renamed: renamedOf(options) } : undefined,
    project,
    exclusive,
    takeOver: options['take-over'],
    folder: folderIdIfAmbiguous(folder, project),
  };
  return post(call, '/bundles', withFields(bundle, choices), isTrial ? { dryRun: 'true' } : {});
}

/**
 * The server would take a definition that was passed over for one to delete.
 *
 * @param {CommandCall} call
 * @param {FolderReader} reader
 * @param {FolderBundle} bundle
 */
async function checkPrune(call, reader, { missedDefinitions, text }) {
  if (missedDefinitions.length === 0) return;
  const { deleted = [] } = await postDeploy(call, text, reader, true);
  const [first, ...more] = missedDefinitions
    .map((definition) => ({ ...definition, names: namesMeantBy(reader, definition.file, deleted) }))
    .filter(({ names }) => names.length > 0);
  if (first === undefined) return;
  const others =
    more.length === 0 ? '' : ` The same goes for ${more.map(({ file }) => file).join(', ')}.`;
  throw unreadable(
    `This would be skipped: ${first.reason}.${others} --prune could delete what it defines ` +
      `(${first.names.join(', ')}), so nothing was deployed. Correct that, or move it away.`,
    { file: first.file },
  );
}

/**
 * @param {CommandCall} call
 * @param {string} name
 * @returns {Promise<{ language?: string, files?: object, blobs?: object }>} empty if the
 *   server has none
 */
async function savedFunction({ server }, name) {
  try {
    return await server.get(`/functions/${encodeURIComponent(name)}`);
  } catch (error) {
    if (failureOf(error).exitCode !== EXIT_CODES.refused) throw error;
    return {};
  }
}

/**
 * Whether the server has a Python function of this name, whose file is then no helper.
 *
 * @param {CommandCall} call
 * @param {string} name
 */
const hasInPython = async (call, name) => (await savedFunction(call, name)).language === 'python';

/**
 * @param {readonly string[]} names
 * @param {number} namedMax
 */
function someOf(names, namedMax) {
  const more = names.length - namedMax;
  return `${names.slice(0, namedMax).join(', ')}${more > 0 ? ` and ${more} more` : ''}`;
}

/**
 * Names the data that leaves this computer for the first time, only because it lies in a function's folder.
 *
 * @param {CommandCall} call
 * @param {FolderBundle} bundle
 */
async function tellOfNewData(call, { unnamedData }) {
  for (const [name, paths] of unnamedData) {
    if (paths.length === 0) continue;
    const { files = {}, blobs = {} } = await savedFunction(call, name);
    const added = paths
      .filter((path) => !Object.hasOwn(files, path) && !Object.hasOwn(blobs, path))
      .toSorted((a, b) => a.split('/').length - b.split('/').length);
    if (added.length > 0)
      await remark(
        `functions/${name} now also gets ${someOf(added, FILES_NAMED_MAX)}. ` +
          'Name what should stay on this computer in .gitignore, or in "exclude" of stormglass.json.',
      );
  }
}

/**
 * Deploys the bundle, without the Python files that turn out to be helpers.
 *
 * @param {CommandCall} call
 * @param {FolderReader} reader
 * @param {FolderBundle} bundle
 * @returns {ReturnType<typeof post>}
 */
async function send(call, reader, bundle) {
  try {
    if (call.options.prune) await checkPrune(call, reader, bundle);
    return await postDeploy(call, bundle.text, reader);
  } catch (error) {
    const { exitCode, problem } = failureOf(error);
    const { function: name = '' } = problem;
    const mayGo = exitCode === EXIT_CODES.refused && bundle.mayBeHelper(name);
    if (!mayGo || (await hasInPython(call, name)) || !bundle.leaveOut(problem)) throw error;
    return send(call, reader, bundle);
  }
}

/** @param {FolderBundle} bundle */
const remarksOnFolder = ({ passedOver, remarks }) => [
  ...passedOver.map(({ file, reason }) => `${file} is not deployed: ${reason}.`),
  ...remarks,
];

/** @param {FolderBundle['unverified'][number]} unverified */
function remarkOnUnverified({ packages, reason }) {
  const named = someOf(packages, PACKAGES_NAMED_MAX);
  return `The server takes ${named} from its registry by name and version, without an integrity check. ${reason}`;
}

/**
 * The markers of requirements and lock files are about the server's Python, so only they cost a request.
 *
 * @param {CommandCall} call
 * @param {FolderReader} reader
 */
async function readBundle({ server, options }, reader) {
  const bundle = new FolderBundle(reader, options.env);
  if (!bundle.hasMarkers) return bundle;
  /** @type {{ python?: string }} */
  const { python: version = USUAL_TARGET.version } = await server.get('/cluster');
  // macOS has its own name for this processor.
  const own = machine().replace('arm64', 'aarch64');
  const target = { version, machine: server.isLocal ? own : USUAL_TARGET.machine };
  return new FolderBundle(reader, options.env, target);
}

/**
 * The folder's functions and DAGs, and the names of those that a deploy would change. The server stores the
 * large files that they need, and nothing else.
 *
 * @param {CommandCall} call
 * @returns {Promise<{ draft: { functions?: { name: string }[], dags?: { name: string }[] }, changed:
 * string[] }>}
 */
export async function draftOfFolder(call) {
  const reader = new FolderReader(resolve('.'));
  const bundle = await readBundle(call, reader);
  for (const [name, failure] of bundle.unread) if (await hasInPython(call, name)) throw failure;
  await sendBlobs(call, bundle);
  const trial = {
    ...call,
    operands: [],
    options: { ...call.options, 'dry-run': true, 'take-over': true },
  };
  const { created, updated } = await send(trial, reader, bundle).catch((error) => {
    const { exitCode, problem } = failureOf(error);
    throw exitCode === EXIT_CODES.refused
      ? new CommandFailure(exitCode, bundle.locate(problem))
      : error;
  });
  const { functions, dags } = JSON.parse(bundle.text);
  const changed = [...created, ...updated].filter((name) => /^(?:functions|dags)\//u.test(name));
  return { draft: { functions, dags }, changed };
}

/**
 * With `--move`, the moves tell what becomes of the suspended runs.
 *
 * @param {Awaited<ReturnType<typeof post>>} answer
 */
const withoutSuspended = (answer) => ({
  ...answer,
  waitingRuns: (answer.waitingRuns ?? []).map((run) => ({ ...run, suspended: 0 })),
});

/**
 * @param {CommandCall} call
 * @param {FolderReader} reader
 * @param {readonly string[]} [earlierRemarks] the remarks of the deploy before, while the folder is watched
 * @returns {Promise<readonly string[]>} the remarks of this one
 */
async function deployOnce(call, reader, earlierRemarks) {
  const { options } = call;
  const bundle = await readBundle(call, reader);
  bundle.checkDeclarations({ withPackages: true });
  const ofEnvironment = [
    ...checkEnvironment(call, reader),
    ...(await remarksOnHosts(call, hostsOf(reader))),
  ];
  for (const [name, failure] of bundle.unread) if (await hasInPython(call, name)) throw failure;
  await tellOfNewData(call, bundle);
  await sendBlobs(call, bundle);
  /** @param {readonly string[]} sentences */
  const remarkNew = async (sentences) => {
    for (const sentence of sentences)
      if (earlierRemarks?.includes(sentence) !== true) await remark(sentence);
  };
  const answer = await send(call, reader, bundle).catch(async (error) => {
    const { exitCode, problem } = failureOf(error);
    if (exitCode !== EXIT_CODES.refused) throw error;
    // A file that was passed over may be what the refusal misses.
    if (!options.watch) await remarkNew(remarksOnFolder(bundle));
    throw new CommandFailure(exitCode, bundle.locate(problem));
  });
  const isMoving = options.move === true && !options['dry-run'];
  const { remarks: ofMoves = [], ...moves } = isMoving ? movesOfDeploy(answer) : {};
  const { passedOver, unverified } = bundle;
  if (options.json) {
    const own = Object.entries({
      passedOver,
      unverified,
      remarks: [...ofEnvironment, ...bundle.remarks],
    }).filter(([, list]) => list.length > 0);
    await print(
      JSON.stringify({ ...answer, moves: undefined, ...Object.fromEntries(own), ...moves }),
    );
    return [];
  }
  await printOutcomes(call, answer, earlierRemarks === undefined);
  const remarks = [
    ...ofEnvironment,
    ...remarksOnFolder(bundle),
    ...unverified.map(remarkOnUnverified),
    ...remarksOn(call, isMoving ? withoutSuspended(answer) : answer, (place) =>
      bundle.pathOf(place.function, place.file),
    ),
    ...ofMoves,
    ...(options.move && !isMoving && answer.waitingRuns?.some(({ suspended }) => suspended > 0)
      ? [
          '--move would then move the waiting runs that are compatible. That can be checked ' +
            'only after the new versions are saved.',
        ]
      : []),
  ];
  await remarkNew(remarks);
  if (options['dry-run']) await remark(DRY_RUN);
  return remarks;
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
  /** @type {readonly string[] | undefined} */
  let earlierRemarks;
  for (let waitsFor = ''; ;) {
    const reader = new FolderReader(folder);
    const outcome = await deployOnce(call, reader, earlierRemarks).catch(failureOf);
    const failure = outcome instanceof CommandFailure ? outcome : undefined;
    // No save fixes the command line.
    if (failure?.problem.type === 'wrong-usage' && earlierRemarks === undefined) throw failure;
    const retries = failure !== undefined && isPassing(failure);
    if (failure !== undefined && failure.problem.type !== waitsFor) {
      await report(failure, call.options.json === true);
      if (retries) await remark('Trying again until it works.');
    }
    waitsFor = retries ? failure.problem.type : '';
    if (!(outcome instanceof CommandFailure)) earlierRemarks = outcome;
    await whenChanged(reader, retries ? RETRY_MS : Infinity);
  }
}

/** @param {CommandCall} call */
export async function deploy(call) {
  const [folder = '.'] = call.operands;
  if (renamedOf(call.options) !== undefined && !call.options.move)
    throw wrongUsage("'--rename' needs '--move'.");
  const reader = new FolderReader(folder);
  // Watching a mistyped name would wait for ever.
  const watches = call.options.watch === true && reader.kindOf('.') === 'folder';
  await (watches ? watch(call, folder) : deployOnce(call, reader));
}

/**
 * The folder of functions that a path is in; `undefined` outside any.
 *
 * @param {string} path
 */
function functionsFolderAt(path) {
  for (let folder = resolve(path); ; folder = dirname(folder)) {
    const reader = new FolderReader(folder);
    const isOfFunctions = [SETTINGS_FILE, ...LISTS].some((one) => reader.kindOf(one) !== 'none');
    if (isOfFunctions) return reader;
    if (folder === dirname(folder)) return undefined;
  }
}

/** @param {CommandCall} call */
export async function rollback(call) {
  const [folder = '.'] = call.operands;
  if (new FolderReader(folder).kindOf('.') !== 'folder')
    throw unreadable(`${folder} is not a folder.`);
  const reader = functionsFolderAt(folder);
  const project = reader && projectOf(reader);
  const query = {
    ...(reader && { project: project ?? '' }),
    ...(reader &&
      !call.options['take-over'] && { folder: folderIdIfAmbiguous(reader.folder, project) }),
  };
  await tell(call, await post(call, '/bundles/rollback', '{}', query));
}
