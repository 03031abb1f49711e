/**
 * Loads a run and its retries with their traces.
 */
import type { InvocationTrace } from '@stormglass/contract';
import {
  type Family,
  lacksCheckpoint,
  type RunRecord,
  type TracedRun,
  withCountedAttempts,
  withMovedNodes,
} from '@stormglass/control';
import { loadSources } from './run-program.ts';
import { missingOfTrace } from './run-text.ts';
import type { ServerContext } from './server-context.ts';

/** The traces of so many runs on each side of a run are read. */
const RELATIVES_MAX = 50;

const NO_CHECKPOINT = 'Its trace lacks the events of a checkpoint.';

/** Code without these words has no way to `fetch`. */
const MAY_FETCH = /fetch|import|require|\bfrom\s*['"]|globalThis/u;

export async function tracedRunOf(
  { catalog, cluster, runs }: ServerContext,
  run: RunRecord,
  withKeys: boolean,
): Promise<TracedRun> {
  const { events, kinds, epochMs, before = [] } = await runs.trace(run, withKeys);
  const all: InvocationTrace['events'] = JSON.parse(events.join(''));
  const program = await loadSources(catalog, run);
  // A retry has no events of the nodes that its earlier run has ended.
  const hasGiven = all.some((event) => 'given' in event && event.given === true);
  const nodes = hasGiven ? 0 : (program.dag?.nodes.length ?? 1);
  const isOfThisStart = (epochMs ?? 0) >= cluster.startedAtMs;
  const hasBegun = run.attempts > 0 || kinds.length > 0 || !run.isTraced;
  const own = withCountedAttempts(all.filter(({ of }) => of === undefined));
  const missing =
    missingOfTrace(run, { kinds, nodes, isOfThisStart }) ??
    (lacksCheckpoint(run, own.events) ? NO_CHECKPOINT : undefined);
  return {
    ...{ run, program, before },
    ...own,
    others: all.filter(({ of }) => of !== undefined),
    missing: hasBegun ? missing : undefined,
    silentFunctions: new Set(
      program.functions.flatMap(({ name, source }) => (MAY_FETCH.test(source) ? [] : name)),
    ),
    timeOf: ({ at }) =>
      epochMs === undefined ? undefined : new Date(epochMs + at / 1_000).toISOString(),
  };
}

/** Follows one kind of link. `isWhole` is false if it leads to a run that the history lacks. */
async function relativesOf(
  { runs }: ServerContext,
  start: RunRecord,
  linkOf: (run: RunRecord) => string | undefined,
) {
  const found: RunRecord[] = [];
  for (let id = linkOf(start); id !== undefined;) {
    const run = found.length < RELATIVES_MAX ? await runs.find(id) : undefined;
    if (run === undefined) return { found, isWhole: false };
    found.push(run);
    id = linkOf(run);
  }
  return { found, isWhole: true };
}

async function dryRunsOf(context: ServerContext, { id, related, isDryRun }: RunRecord) {
  // A dry run has only borrowed the keys of its `firstRun`.
  const links = await context.runs.sendingDryRuns.of(
    isDryRun === true ? id : (related?.firstRun ?? id),
  );
  const dryRuns: TracedRun[] = [];
  for (const link of links) {
    const run = await context.runs.find(link.id);
    if (run === undefined) continue;
    const traced = await tracedRunOf(context, run, false);
    dryRuns.push({ ...traced, events: withMovedNodes(traced.events, new Map(link.keyNames)) });
  }
  return { dryRuns, lacksDryRun: dryRuns.length < links.length };
}

/** @param withKeys also loads what other runs did to their keys */
export async function loadFamily(
  context: ServerContext,
  run: RunRecord,
  withKeys: boolean,
): Promise<Family> {
  const earlier = await relativesOf(context, run, ({ related }) => related?.retryOf);
  const later = await relativesOf(context, run, ({ retriedBy }) => retriedBy);
  const runs: TracedRun[] = [];
  for (const relative of [...earlier.found.toReversed(), run, ...later.found])
    runs.push(await tracedRunOf(context, relative, withKeys));
  const lacks = { lacksEarlier: !earlier.isWhole, lacksLater: !later.isWhole };
  return { runs, ...lacks, ...(await dryRunsOf(context, run)) };
}
