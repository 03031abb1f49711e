// `stormglass retry` and `stormglass cancel`: for the runs that are named, or for all that match a filter.
import { EXIT_CODES, failureOf, refused, wrongUsage } from '../base/command-failure.mjs';
import { print, remark } from '../base/output.mjs';
import { fetchMismatch, tableOf } from './mismatch.mjs';
import { renamedOf } from './move.mjs';
import { findRuns, pathOfRun, fetchRelatives, statusesOf } from './run-list.mjs';
import { remarkWarnings } from './run-warnings.mjs';
import { counted, DRY_RUN } from './send-bundle.mjs';

/**
 * @typedef {import('./command-call.mjs').CommandCall} CommandCall
 * @typedef {import('./run-list.mjs').Run} Run
 * @typedef {import('../base/command-failure.mjs').Problem} Problem
 * @typedef {object} Outcome
 * @property {'retried' | 'cancelled' | 'unchanged' | 'skipped' | 'refused'} outcome
 * @property {string} [detail]
 * @property {string} [retriedBy]
 * @property {string} [status] of the retry, or else of the run
 * @property {Problem | undefined} [error] makes the command fail
 * @property {import('./mismatch.mjs').Mismatch | undefined} [mismatch] at which the retry has stopped
 * @typedef {object} Action
 * @property {'retried' | 'cancelled'} done
 * @property {readonly string[]} statuses those that `--status` may have
 * @property {Record<string, string>} filter of `--all`
 * @property {(call: CommandCall, chosen: readonly (string | Run)[]) => Promise<Take>} prepare
 * @typedef {(call: CommandCall, run: Run) => Promise<Outcome>} Take
 */

const RUNS_AT_ONCE = 8;
/** The server's `wait` ends with the run, and not at a checkpoint. */
const POLL_MS = 250;

/** @param {Run} run */
const isInProgress = ({ status }) => status === 'running' || status === 'suspended';

/** @param {Run} run */
const stateOf = (run) => {
  if (run.status === 'cancelled') return 'was cancelled';
  return `${isInProgress(run) ? 'is' : 'has'} ${run.status}`;
};

/**
 * A run that `--all` has found need not be one to act on, but one that was named must be.
 *
 * @param {CommandCall} call
 * @param {string} detail
 * @param {string} [type]
 * @returns {Outcome}
 */
function passOver({ options }, detail, type = 'invalid-request') {
  if (options.all) return { outcome: 'skipped', detail };
  throw refused({ type, detail });
}

/**
 * @param {CommandCall} call
 * @param {string} id
 * @param {(run: Run) => boolean} continues
 */
async function followWhile({ server }, id, continues) {
  for (;;) {
    /** @type {Run} */
    const run = await server.get(`${pathOfRun(id)}?wait=${POLL_MS}`);
    if (!continues(run)) return run;
  }
}

/** @type {Take} */
async function retryOne(call, run) {
  const { server, options } = call;
  const newest = (await fetchRelatives(server, run)).at(-1) ?? run;
  const { invocation, status, handledBy } = newest;
  if (status !== 'failed' && status !== 'cancelled') {
    if (newest === run && run.retryOf === undefined)
      return passOver(
        call,
        `It ${stateOf(run)}. Only a run that has failed or was cancelled can be retried.`,
      );
    const detail = `${newest === run ? 'It' : `Its retry ${invocation}`} ${stateOf(newest)}.`;
    return {
      outcome: 'unchanged',
      ...(newest !== run && { retriedBy: invocation }),
      status,
      detail,
    };
  }
  if (handledBy !== undefined)
    return passOver(call, `The onFailure run ${handledBy} has undone its work.`, 'already-handled');
  if (newest.supersededBy !== undefined) {
    const detail = `The run ${newest.supersededBy} had the same idempotency key, and already did its work.`;
    if (options.all) return passOver(call, `${detail} Name its id to retry it anyway.`);
    await remark(`${invocation}: warning: ${detail} A retry does that work again.`);
  }
  if (newest.error?.hasCommitted === true)
    return passOver(
      call,
      'It called cloud.commit(), so a retry could repeat committed work.',
      'retry-does-not-fit',
    );
  if (run.isDraft === true || run.isDryRun === true)
    return passOver(
      call,
      `It was ${run.isDraft ? 'the run of a draft' : 'a dry run'}, and a retry would be a real one.`,
    );
  if (run.dag === undefined && options.all && !options.functions)
    return passOver(call, `It ran the function ${run.function}. --functions includes such runs.`);
  if (run.dag === undefined && newest.isAccepted !== true)
    return passOver(
      call,
      'Only an accepted run of a function can be retried, but this run answered its caller ' +
        `directly. Invoke ${run.function} again.`,
    );
  if (newest.error?.cancellationPending === true) {
    const detail = 'It was cancelled, and failed before the cancellation took effect.';
    if (options.all) return passOver(call, `${detail} Name its id to retry it anyway.`);
    // Otherwise the retry's own log says so.
    if (options.async || options['dry-run'])
      await remark(`${invocation}: warning: ${detail} A retry continues its work anyway.`);
  }
  const renamed = renamedOf(options);
  if (options['dry-run']) return { outcome: 'retried' };
  const [collection, name = ''] =
    run.dag === undefined ? ['functions', run.function] : ['dags', run.dag];
  const path = `/${collection}/${encodeURIComponent(name)}/invocations`;
  const onMismatch = options.send ? 'send' : undefined;
  // A redelivery, or the retry of another delivery, may have succeeded since the run was read.
  const unlessSuperseded = newest.supersededBy === undefined ? newest.mayBeSuperseded : undefined;
  const rerun = { invocation: run.invocation, renamed, unlessSuperseded };
  const body = JSON.stringify({ rerun, onMismatch });
  // Accepted, so that the retry continues if this command ends.
  const answer = await server
    .send('POST', path, body, { prefer: 'respond-async' })
    .catch((error) => {
      const { type, detail } = failureOf(error).problem;
      if (unlessSuperseded !== true || type !== 'already-handled') throw error;
      return passOver(call, detail, type);
    });
  if (typeof answer !== 'string') return answer;
  /** @type {{ invocation: string }} */
  const { invocation: retriedBy } = JSON.parse(answer);
  if (options.async) return { outcome: 'retried', retriedBy, detail: `Its retry is ${retriedBy}.` };
  const next = await followWhile(call, retriedBy, (one) => one.status === 'running');
  await remarkWarnings(server, retriedBy, `${retriedBy}: `);
  const detail = `Its retry ${retriedBy} ${stateOf(next)}${next.error ? `: ${next.error.detail}` : '.'}`;
  const mismatch = await fetchMismatch(server, next);
  return {
    outcome: 'retried',
    retriedBy,
    status: next.status,
    detail,
    error: next.error,
    mismatch,
  };
}

/**
 * @param {CommandCall} call
 * @param {Run} run after its cancellation
 * @returns {Promise<Outcome>}
 */
async function endOfCancelled(call, run) {
  const ended = isInProgress(run) ? await followWhile(call, run.invocation, isInProgress) : run;
  const { status, handledBy } = ended;
  if (status !== 'cancelled') return passOver(call, `It ${stateOf(ended)} meanwhile.`);
  return {
    outcome: 'cancelled',
    status,
    ...(handledBy && { detail: `The onFailure run ${handledBy} cleans up.` }),
  };
}

/** @type {Take} */
async function cancelOne(call, run) {
  const { server, options } = call;
  const retry = isInProgress(run) ? undefined : (await fetchRelatives(server, run)).at(-1);
  if (retry !== undefined && isInProgress(retry))
    return passOver(
      call,
      `It ${stateOf(run)}, and its retry ${retry.invocation} continues. Cancel the retry.`,
    );
  if (run.status === 'cancelled')
    return { outcome: 'unchanged', status: run.status, detail: 'It was already cancelled.' };
  if (!isInProgress(run)) return passOver(call, `It ${stateOf(run)} already.`);
  // An earlier cancellation may have started it, and nothing would clean up in its place.
  if (options.all && run.handles !== undefined)
    return passOver(call, `It cleans up after ${run.handles}. Name its id to cancel it.`);
  if (options['dry-run']) return { outcome: 'cancelled' };
  return endOfCancelled(call, JSON.parse(await server.send('DELETE', pathOfRun(run.invocation))));
}

/**
 * Cancels the runs in one step. One by one, each would free its slot of a limit for the next.
 *
 * @type {Action['prepare']}
 */
async function cancelTogether({ server, options }, chosen) {
  const ids = chosen.flatMap((run) => {
    if (typeof run === 'string') return run;
    return run.handles === undefined ? run.invocation : [];
  });
  if (options['dry-run'] || ids.length < 2) return cancelOne;
  const body = JSON.stringify({ ids });
  const answer = await server.send('POST', '/invocations/cancel', body).catch((error) => {
    // Each run then tells for itself why it is refused.
    if (![400, 403].includes(failureOf(error).problem.status ?? 0)) throw error;
    return '{}';
  });
  const cancelled = new Set(JSON.parse(answer).cancelled);
  return (call, run) => (cancelled.has(run.invocation) ? endOfCancelled : cancelOne)(call, run);
}

/**
 * The ids that are named, or the runs that match, oldest first.
 *
 * @param {CommandCall} call
 * @param {Action} action
 * @returns {Promise<readonly (string | Run)[]>}
 */
async function chosenBy({ server, operands, options }, action) {
  const status = statusesOf(options.status, action.statuses);
  if (!options.all) {
    if (status !== undefined) throw wrongUsage("'--status' needs '--all'.");
    if (options.functions) throw wrongUsage("'--functions' needs '--all'.");
    if (operands.length === 0)
      throw wrongUsage('ID is missing. --all selects all runs that match.');
    if (operands.includes('')) throw wrongUsage('ID is empty.');
    return [...new Set(operands)];
  }
  if (operands.length > 1)
    throw wrongUsage("'--all' takes one NAME of a function or DAG, and no ids.");
  // All are found first, or a retry that fails could be found in its turn.
  const found = [];
  const filter = { ...action.filter, ...(status && { status }) };
  for await (const run of findRuns(server, operands[0], filter)) found.push(run);
  return found.toReversed();
}

/**
 * @param {CommandCall} call
 * @param {Take} take
 * @param {string | Run} chosen
 * @returns {Promise<Outcome & { invocation: string }>}
 */
async function outcomeOf(call, take, chosen) {
  const invocation = typeof chosen === 'string' ? chosen : chosen.invocation;
  try {
    /** @type {Run} */
    const run = typeof chosen === 'string' ? await call.server.get(pathOfRun(chosen)) : chosen;
    return { invocation, ...(await take(call, run)) };
  } catch (error) {
    const { exitCode, problem } = failureOf(error);
    if (exitCode !== EXIT_CODES.refused || problem.status === 401) throw error;
    return { invocation, outcome: 'refused', detail: problem.detail, error: problem };
  }
}

/**
 * @param {CommandCall} call
 * @param {Action} action
 * @returns {Promise<number>} the exit code
 */
async function changeRuns(call, action) {
  const { json, 'dry-run': isDryRun } = call.options;
  const chosen = await chosenBy(call, action);
  const take = await action.prepare(call, chosen);
  /** @param {string} outcome */
  const wordOf = (outcome) =>
    isDryRun && outcome === action.done ? `would be ${outcome}` : outcome;
  /** @type {Outcome[]} */
  const outcomes = [];
  const pending = chosen.values();
  /** @type {unknown[]} */
  const stops = [];
  const work = async () => {
    for (const invocation of pending) {
      const result = await outcomeOf(call, take, invocation);
      outcomes.push(result);
      const text = `${result.invocation}  ${wordOf(result.outcome).padEnd(9)}  ${result.detail ?? ''}`;
      await print(
        json
          ? JSON.stringify({ ...result, isDryRun })
          : text.replaceAll(/\s*\n\s*/gu, ' ').trimEnd(),
      );
      if (!json && result.mismatch?.earlier !== undefined) await remark(tableOf(result.mismatch));
      if (stops.length > 0) return;
    }
  };
  // The requests that are in flight when one finds no server still have their outcomes told.
  await Promise.all(
    Array.from({ length: RUNS_AT_ONCE }, () => work().catch((error) => stops.push(error))),
  );
  const counts = [action.done, 'unchanged', 'skipped', 'refused'].flatMap((kind) => {
    const { length } = outcomes.filter(({ outcome }) => outcome === kind);
    return length > 0 || kind === action.done ? `${counted(length, 'run')} ${wordOf(kind)}` : [];
  });
  const failed = outcomes.filter(({ outcome, error }) => outcome === 'retried' && error).length;
  const open = chosen.length - outcomes.length;
  const more = [failed > 0 && `${failed} failed again`, open > 0 && `${open} without an outcome`];
  const summary = `${[...counts, ...more].filter(Boolean).join(', ')}.`;
  await (isDryRun && !json ? print : remark)(summary);
  if (stops.length > 0) throw stops[0];
  if (isDryRun) await remark(DRY_RUN);
  return outcomes.some(({ error }) => error !== undefined) ? EXIT_CODES.refused : 0;
}

/** @param {CommandCall} call */
export const retry = (call) =>
  changeRuns(call, {
    done: 'retried',
    statuses: ['failed', 'cancelled'],
    filter: { status: 'failed', retried: 'false' },
    prepare: async () => retryOne,
  });

/** @param {CommandCall} call */
export const cancel = (call) =>
  changeRuns(call, {
    done: 'cancelled',
    statuses: ['running', 'suspended'],
    filter: { status: 'running,suspended' },
    prepare: cancelTogether,
  });
