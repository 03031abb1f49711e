// `stormglass runs`: lists runs, or shows one with its waits and its family.
import { failureOf, refused, wrongUsage } from '../base/command-failure.mjs';
import { print, printRows, remark } from '../base/output.mjs';
import {
  findRuns,
  ignoreUnknownRun,
  pathOfRun,
  fetchRelatives,
  STATUSES,
  statusesOf,
} from './run-list.mjs';

/**
 * @typedef {import('./command-call.mjs').CommandCall} CommandCall
 * @typedef {import('./run-list.mjs').Run} Run
 */

/** For a person. A program gets all runs, since it would not notice that some are missing. */
const SHOWN_ON_TERMINAL = 50;
const ROWS_AT_ONCE = 200;
const NOTE_LENGTH_MAX = 100;

/** @param {Run} run */
const targetOf = (run) => (run.dag === undefined ? `functions/${run.function}` : `dags/${run.dag}`);

/** @param {string} text */
const oneLine = (text) => text.replaceAll(/\s+/gu, ' ');

/** @param {Run} run */
function waitsText({ status, waits = [], onHold }) {
  // A run whose wait has ended under a hold has no open wait either.
  if (onHold === true && waits.length === 0) return 'on hold';
  if (status !== 'suspended') return undefined;
  if (waits.length === 0) return 'waits for its start';
  return `waits at ${waits.map(({ node }) => node).join(', ')}`;
}

/** @param {Run} run */
function rowOf(run) {
  const { invocation, startedAt, status, retryOf, retriedBy, handledBy, error } = run;
  const notes = [
    run.name !== undefined && `name ${oneLine(run.name)}`,
    run.isDraft && 'draft',
    run.isDryRun && 'dry run',
    retryOf && `retry of ${retryOf}`,
    retriedBy && `retried by ${retriedBy}`,
    run.supersededBy && `superseded by ${run.supersededBy}`,
    handledBy && `handled by ${handledBy}`,
  ];
  const state = oneLine((status === 'failed' ? error?.detail : waitsText(run)) ?? '');
  const short = state.length > NOTE_LENGTH_MAX ? `${state.slice(0, NOTE_LENGTH_MAX)}…` : state;
  return [
    invocation,
    startedAt,
    status,
    targetOf(run),
    [...notes, short].filter(Boolean).join('; '),
  ];
}

/**
 * @param {CommandCall} call
 * @param {Run} run
 */
async function showRun({ server, options }, run) {
  const earlier = await fetchRelatives(server, run, 'retryOf');
  const family = [...earlier.toReversed(), run, ...(await fetchRelatives(server, run))];
  if (options.json) {
    const members = family.map(({ invocation, status, startedAt }) => ({
      invocation,
      status,
      startedAt,
    }));
    return print(JSON.stringify({ ...run, family: members }));
  }
  const versions = Object.entries(run.functionVersions ?? {}).map((one) => one.join(' v'));
  const { heldBy, retry } = run;
  const output = run.results ?? run.result;
  const fields = [
    ['run', run.invocation],
    ['name', run.name && oneLine(run.name)],
    ['of', [targetOf(run), run.dagVersion && `v${run.dagVersion}`, run.deleted && '(deleted)']],
    ['functions', versions.join(', ')],
    [
      'status',
      [
        run.status,
        run.waits?.length === 0 && run.onHold !== true && '(waits for its start)',
        run.onHold === true && '(on hold)',
      ],
    ],
    [
      'held by',
      heldBy && [
        `limits[${heldBy.limit}]`,
        heldBy.key !== undefined && `for ${JSON.stringify(heldBy.key)}`,
      ],
    ],
    [
      'paused',
      retry && `until ${retry.at} after ${retry.error.type}: ${oneLine(retry.error.detail)}`,
    ],
    [
      'started',
      [
        run.startedAt,
        run.trigger && `by triggers/${run.trigger}`,
        run.startedBy && `by ${run.startedBy}`,
      ],
    ],
    ['took', run.durationMs !== undefined && `${Math.round(run.durationMs)} ms`],
    ['arguments', JSON.stringify(run.arguments)],
    ['result', JSON.stringify(output)],
    ['error', run.error && `${run.error.type}: ${oneLine(run.error.detail)}`],
    ...(run.needsPerson ?? []).map(({ type, message, dismissed }) => [
      'concern',
      `${type}${dismissed ? ' (dismissed)' : ''}: ${oneLine(message)}`,
    ]),
    ...(run.waits ?? []).map(({ node, until, prompt, question }) => [
      'waits at',
      [`${node} until ${until}`, prompt && `  ${oneLine(prompt)}`, JSON.stringify(question)],
    ]),
    ['handles', run.handles],
    ...((run.retryOf ?? run.retriedBy) ? family : []).map((relative, at) => [
      at === 0 ? 'family' : '',
      [relative.invocation, relative.startedAt, relative.status, relative === run && '(this run)'],
    ]),
    ['handled by', family.at(-1)?.handledBy],
  ];
  const rows = fields.map((field) => field.map((cell) => [cell].flat().filter(Boolean).join(' ')));
  return printRows(
    rows.filter(([, text]) => text !== ''),
    '',
  );
}

/** @param {CommandCall} call */
export function limitOf({ options: { limit, all } }) {
  if (limit === undefined) return process.stdout.isTTY && !all ? SHOWN_ON_TERMINAL : Infinity;
  if (all) throw wrongUsage("'--all' and '--limit' cannot be used together.");
  if (!/^[1-9]\d*$/u.test(limit))
    throw wrongUsage(`'--limit' takes a number from 1, not '${limit}'.`);
  return Number(limit);
}

/**
 * @param {CommandCall} call
 * @param {AsyncIterable<Run>} found
 * @param {number} limit
 */
async function list({ options }, found, limit) {
  /** @type {Run[]} */
  const unprinted = [];
  const flush = async () => {
    const part = unprinted.splice(0);
    if (part.length === 0) return;
    await (options.json
      ? print(part.map((run) => JSON.stringify(run)).join('\n'))
      : printRows(part.map(rowOf), ''));
  };
  let count = 0;
  for await (const run of found) {
    count += 1;
    if (count > limit) break;
    if (unprinted.push(run) === ROWS_AT_ONCE) await flush();
  }
  await flush();
  if (count === 0) await remark('No run matches.');
  if (count > limit) await remark(`These are the newest ${limit}. --all lists the others too.`);
}

/** @param {CommandCall} call */
export async function runs(call) {
  const {
    server,
    operands: [name],
    options,
  } = call;
  const status = statusesOf(options.status, STATUSES);
  const limit = limitOf(call);
  const mayBeId = name !== undefined && options.name === undefined && /^[\w-]+$/u.test(name);
  /** @type {Run | undefined} */
  const run = mayBeId ? await server.get(pathOfRun(name)).catch(ignoreUnknownRun) : undefined;
  if (run !== undefined) return showRun(call, run);
  const found = findRuns(server, name, {
    ...(status !== undefined && { status }),
    ...(options.name !== undefined && { name: options.name }),
  });
  return list(call, found, limit).catch((/** @type {unknown} */ error) => {
    const { problem } = failureOf(error);
    if (!mayBeId || problem.type !== 'dag-not-found') throw error;
    const detail = `No function, DAG or run in the history is called ${name}. Check the name and --space.`;
    throw refused({ ...problem, detail });
  });
}
