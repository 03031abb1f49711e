// The filter that `runs`, `retry --all` and `cancel --all` share, and the runs that match it.
import { failureOf, wrongUsage } from '../base/command-failure.mjs';
import { listOf } from './command-call.mjs';
import { splitTarget, withTargets } from './target.mjs';

/**
 * @typedef {import('../base/server.mjs').Server} Server
 * @typedef {object} Run
 * @property {string} invocation
 * @property {string} status
 * @property {string} startedAt
 * @property {string} [name]
 * @property {string} [dag]
 * @property {string} [function]
 * @property {string} [trigger]
 * @property {string} [startedBy]
 * @property {string} [retryOf]
 * @property {string} [retriedBy]
 * @property {string} [supersededBy]
 * @property {boolean} [mayBeSuperseded]
 * @property {string} [handledBy]
 * @property {string} [handles]
 * @property {boolean} [isDraft]
 * @property {boolean} [isDryRun]
 * @property {boolean} [isAccepted]
 * @property {boolean} [deleted]
 * @property {{ limit: number, key?: unknown }} [heldBy]
 * @property {boolean} [onHold]
 * @property {{ type: string, message: string, dismissed?: boolean }[]} [needsPerson]
 * @property {{ at: string, error: { type: string, detail: string } }} [retry] the last fault of the platform
 * @property {number} [durationMs]
 * @property {number} [dagVersion]
 * @property {Record<string, number>} [functionVersions]
 * @property {unknown} [arguments]
 * @property {unknown} [result]
 * @property {unknown} [results]
 * @property {import('../base/command-failure.mjs').Problem} [error]
 * @property {{ node: string, until: string, prompt?: string, question?: unknown }[]} [waits]
 */

export const STATUSES = ['running', 'suspended', 'succeeded', 'failed', 'cancelled'];
const PAGE_SIZE = 200;

/** @param {string} id */
export const pathOfRun = (id) => `/invocations/${encodeURIComponent(id)}`;

/**
 * For `catch`: `undefined` for a run that the server does not know.
 *
 * @param {unknown} error
 */
export function ignoreUnknownRun(error) {
  if (failureOf(error).problem.type !== 'invocation-not-found') throw error;
  return undefined;
}

/**
 * The values of `--status`, as the server takes them.
 *
 * @param {readonly string[] | undefined} given
 * @param {readonly string[]} allowed
 */
export function statusesOf(given, allowed) {
  const statuses = listOf(given);
  const wrong = statuses?.find((status) => !allowed.includes(status));
  if (wrong !== undefined)
    throw wrongUsage(`'--status' takes ${allowed.join(', ')} here, not '${wrong}'.`);
  return statuses?.join(',');
}

/**
 * @param {Server} server
 * @param {Record<string, string>} filter
 * @returns {AsyncGenerator<Run, undefined>} newest first
 */
async function* pagesOf(server, filter) {
  const query = new URLSearchParams({ limit: String(PAGE_SIZE), ...filter });
  for (;;) {
    /** @type {{ invocations: Run[], cursor?: string }} */
    const { invocations, cursor } = await server.get(`/invocations?${query.toString()}`);
    yield* invocations;
    if (cursor === undefined) return;
    query.set('cursor', cursor);
  }
}

/**
 * @param {readonly AsyncGenerator<Run, undefined>[]} lists each newest first
 * @returns {AsyncGenerator<Run, undefined>}
 */
async function* merged(lists) {
  const heads = await Promise.all(lists.map(async (list) => ({ list, ...(await list.next()) })));
  for (;;) {
    const [first] = heads
      .filter(({ value }) => value !== undefined)
      .toSorted(
        (a, b) => Date.parse(b.value?.startedAt ?? '') - Date.parse(a.value?.startedAt ?? ''),
      );
    if (first?.value === undefined) return;
    yield first.value;
    Object.assign(first, await first.list.next());
  }
}

/**
 * The runs that match, newest first. Fails for a name that neither a definition nor a run has.
 *
 * @param {Server} server
 * @param {string | undefined} target the function and the DAG of this name, also deleted ones
 * @param {Record<string, string>} filter
 * @returns {AsyncGenerator<Run, undefined>}
 */
export async function* findRuns(server, target, filter) {
  if (target === undefined) return yield* pagesOf(server, filter);
  const { kinds, name } = splitTarget(target);
  /** @param {Record<string, string>} more */
  const listOfName = (more) =>
    merged(kinds.map((kind) => pagesOf(server, { ...more, [kind]: name })));
  let isEmpty = true;
  for await (const run of listOfName(filter)) {
    isEmpty = false;
    yield run;
  }
  // An empty answer must not hide a mistyped name.
  if (isEmpty && (await listOfName({ limit: '1' }).next()).done === true)
    await withTargets(target, ({ path }) => server.get(path));
  return undefined;
}

/**
 * The runs that have retried this one, each after the one before, as far as the history has them.
 *
 * @param {Server} server
 * @param {Run} run
 * @param {'retriedBy' | 'retryOf'} [link] `retryOf` leads to the earlier ones instead
 */
export async function fetchRelatives(server, run, link = 'retriedBy') {
  /** @type {Run[]} */
  const found = [];
  for (let id = run[link]; id !== undefined; id = found.at(-1)?.[link]) {
    /** @type {Run | undefined} */
    const next = await server.get(pathOfRun(id)).catch(ignoreUnknownRun);
    if (next === undefined) break;
    found.push(next);
  }
  return found;
}
