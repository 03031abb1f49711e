/**
 * The calls and reads of a run's nodes, from its events. A DAG's traffic counts them and the filter `node`
 * tests them, so a figure and its list of runs agree.
 */
import type { EventKind } from '@stormglass/contract';
import { type InvocationId, isNestedPath, outerPathsOf, topNodeOf } from '@stormglass/core';
import type { BlockStore } from '../store/block-store.ts';
import { type RecordedRead, staleAmong } from '../marks/stale-reads.ts';
import {
  blocksOfRuns,
  eventsOfRunsIn,
  keyTextOf,
  type LocatedRun,
  type StoredEvent,
} from '../store/stored-events.ts';

export interface NodeActivity {
  /** Calls of functions, in all attempts: the node's own, its nested ones, and their retries. */
  calls: number;
  errors: number;
  /** The node's own, without those of its nested calls. */
  readonly durationsUs: number[];
  readonly reads: RecordedRead[];
  /** By path, whether its newest start counts as a call. That of a list, a loop or a sub-DAG does not. */
  readonly starts: Map<string, boolean>;
}

interface Start {
  readonly path: string;
  readonly function: string;
  /** `function` is the name of a sub-DAG, or of an invoked DAG. */
  readonly isDag: boolean;
  hasFailed: boolean;
}

export interface RunActivity {
  readonly run: LocatedRun['run'];
  readonly nodes: Map<string, NodeActivity>;
  /** One entry for each start of a node or a nested call. */
  readonly starts: Start[];
  /** One entry for each trigger of a taken edge. */
  readonly edges: { readonly from: string; readonly to: string }[];
  /** One entry for each taken edge that a trigger names by its index. */
  readonly branches: { readonly from: string; readonly to: string; readonly index: number }[];
  /** For each put and each merge, the key as JSON text. */
  readonly puts: string[];
  readonly merges: string[];
  /** By path: since when a wait is open, in microseconds since 1970, and how long it was. */
  readonly waits: Map<string, { readonly sinceUs: number; durationUs?: number }>;
  /** For each refused commit, the key as JSON text. */
  readonly refusals: string[];
  /** For each attempt that waited for a lock, the key as JSON text. */
  readonly lockWaits: { readonly keyText: string; readonly isOnlyRead: boolean }[];
  /** The calls of `fetch`. */
  requests: number;
  /** The history has the run's last event. */
  hasEnd: boolean;
  /** The trace leaves out some reads. */
  isTruncated: boolean;
}

const KINDS: ReadonlySet<string> = new Set<EventKind>([
  'cache.read',
  'cache.write',
  'commit.refused',
  'events.omitted',
  'fetch.finished',
  'function.finished',
  'function.started',
  'function.triggered',
  'invocation.finished',
  'invocation.resumed',
  'invocation.started',
  'invocation.suspended',
]);

// Parsing would cost ten times as much. Inside a JSON string every quote is escaped, so these find fields.
const NODE = /"node":"([^"]*)"/u;
const WORKER = /"worker":"([^"]*)"/u;
const FUNCTION = /"function":"([^"]*)"/u;
/** Follows the arguments, of which one may have the same name. */
const DAG = /"dag":"[\w-]+"(?:,"items":\d+)?(?:,"given":true)?\}$/u;
const EDGE = /"from":"([^"]*)","to":"([^"]*)"/u;
const DURATION = /"durationUs":([\d.]+)/u;
const TAKEN_EDGES = /"edges":\[([\d,]+)\]/u;
const OMITTED_CALLS = /"calls":(\d+)/u;
const FAILED = '"status":"failed"';
const NOT_TAKEN = '"taken":false';
const PUT = '"operation":"put"';
const MERGE = '"operation":"merge"';
const HIT = '"outcome":"hit"';
const MISS = '"outcome":"miss"';
const OWN_WRITE = '"rule":"session/own-write"';
const LOCK = '"lock":{';
const VALIDATED = '"validated":true';

const isItemOf = (path: string, outer: string): boolean => path.charAt(outer.length) === '[';

function nodeOf({ nodes }: RunActivity, id: string): NodeActivity {
  const node = nodes.get(id) ?? {
    calls: 0,
    errors: 0,
    durationsUs: [],
    reads: [],
    starts: new Map(),
  };
  nodes.set(id, node);
  return node;
}

/** A function that uses `cloud.invoke` has nested calls too, and still counts as a call. */
function addStart({ starts }: RunActivity, node: NodeActivity, path: string): void {
  const [outer = ''] = outerPathsOf(path);
  const isPart = (): boolean =>
    starts.findLast((start) => start.path === outer)?.isDag === true || isItemOf(path, outer);
  if (node.starts.get(outer) === true && isPart()) node.starts.set(outer, false);
  else node.calls += 1;
  node.starts.set(path, true);
}

function addTrigger({ edges, branches }: RunActivity, { text }: StoredEvent): void {
  const [, from = '', to = ''] = EDGE.exec(text) ?? [];
  if (text.includes(NOT_TAKEN) || isNestedPath(from)) return;
  edges.push({ from, to });
  for (const index of TAKEN_EDGES.exec(text)?.[1]?.split(',') ?? [])
    branches.push({ from, to, index: Number(index) });
}

function addWaits({ waits }: RunActivity, { record, timeUs }: StoredEvent): void {
  const event = record();
  if (event.kind === 'invocation.suspended')
    for (const { node } of event.waits) if (!waits.has(node)) waits.set(node, { sinceUs: timeUs });
  const ended = event.kind === 'invocation.resumed' ? waits.get(event.node) : undefined;
  if (ended !== undefined) ended.durationUs = Math.max(0, timeUs - ended.sinceUs);
}

function addContention({ refusals, lockWaits }: RunActivity, event: StoredEvent): void {
  if (event.kind === 'commit.refused') refusals.push(keyTextOf(event));
  const started = event.text.includes(LOCK) ? event.record() : undefined;
  if (started?.kind !== 'invocation.started' || started.lock === undefined) return;
  const { key, isOnlyRead = false } = started.lock;
  lockWaits.push({ keyText: JSON.stringify(key), isOnlyRead });
}

function addEvent(activity: RunActivity, event: StoredEvent): void {
  const { kind, text } = event;
  if (kind === 'events.omitted') activity.isTruncated = true;
  if (kind === 'invocation.finished') activity.hasEnd = true;
  if (kind === 'fetch.finished') activity.requests += 1;
  if (kind === 'cache.write' && text.includes(PUT)) activity.puts.push(keyTextOf(event));
  if (kind === 'cache.write' && text.includes(MERGE)) activity.merges.push(keyTextOf(event));
  if (kind === 'function.triggered') {
    addTrigger(activity, event);
    return;
  }
  if (kind === 'invocation.suspended' || kind === 'invocation.resumed') {
    addWaits(activity, event);
    return;
  }
  if (kind === 'commit.refused' || kind === 'invocation.started') {
    addContention(activity, event);
    return;
  }
  const path = NODE.exec(text)?.[1];
  if (path === undefined) return;
  const node = nodeOf(activity, topNodeOf(path));
  if (kind === 'function.started') {
    addStart(activity, node, path);
    activity.starts.push({
      path,
      function: FUNCTION.exec(text)?.[1] ?? '',
      isDag: DAG.test(text),
      hasFailed: false,
    });
  }
  if (kind === 'invocation.finished' || (kind === 'function.finished' && text.includes(FAILED))) {
    const start = activity.starts.findLast((candidate) => candidate.path === path);
    if (start !== undefined) start.hasFailed = true;
  }
  if (kind === 'events.omitted') node.calls += Number(OMITTED_CALLS.exec(text)?.[1] ?? 0);
  if (kind === 'cache.read') node.reads.push({ event, sinceMs: activity.run.startedAtMs });
  if (kind === 'function.finished') {
    const durationUs = activity.waits.get(path)?.durationUs ?? DURATION.exec(text)?.[1] ?? 0;
    if (!isNestedPath(path)) node.durationsUs.push(Number(durationUs));
    // The failure of a list is mostly that of an item, which is counted already.
    if (text.includes(FAILED) && (node.starts.get(path) !== false || node.errors === 0))
      node.errors += 1;
  }
  // A node that takes its worker down reports no end of its own.
  if (kind === 'invocation.finished') node.errors = Math.max(node.errors, 1);
}

/** In the order of `runs`. Each block is searched once for all of them. */
export function activitiesOf(
  store: BlockStore,
  runs: readonly LocatedRun[],
): readonly RunActivity[] {
  const activities = new Map<InvocationId, RunActivity>(
    runs.map(({ run }) => [
      run.id,
      {
        run,
        nodes: new Map(),
        starts: [],
        edges: [],
        branches: [],
        puts: [],
        merges: [],
        waits: new Map(),
        refusals: [],
        lockWaits: [],
        requests: 0,
        hasEnd: false,
        isTruncated: false,
      },
    ]),
  );
  for (const block of blocksOfRuns(store, runs).toSorted((a, b) => a - b)) {
    for (const event of eventsOfRunsIn(store, block, activities, KINDS)) {
      const activity = activities.get(event.invocation ?? '');
      if (activity !== undefined) addEvent(activity, event);
    }
  }
  return [...activities.values()];
}

/** The starts that called a function, which that of a list, a loop or a sub-DAG does not. */
export const callsOf = ({ nodes, starts }: RunActivity): readonly Start[] =>
  starts.filter(({ path }) => nodes.get(topNodeOf(path))?.starts.get(path) !== false);

/** The starts that ran a DAG inside the run, without those of a list or a loop over that DAG. */
export function dagCallsOf({ starts }: RunActivity): readonly Start[] {
  const lists = new Set(starts.map(({ path }) => /^(.*)\[\d+\]$/u.exec(path)?.[1]));
  return starts.filter(({ path, isDag }) => isDag && !lists.has(path));
}

export const workerOf = ({ event }: RecordedRead): string => WORKER.exec(event.text)?.[1] ?? '';

/** `undefined` unless the read went to the store, or would have without its cache. */
export function tripOf({
  event: { text },
}: RecordedRead): { readonly isSpared: boolean; readonly durationUs: number } | undefined {
  const isSpared = text.includes(HIT);
  if (!(isSpared || text.includes(MISS)) || text.includes(OWN_WRITE) || text.includes(VALIDATED))
    return undefined;
  return { isSpared, durationUs: Number(DURATION.exec(text)?.[1] ?? 0) };
}

/** The kinds exclude each other. A read from another cache is a miss. */
export type ReadKind = 'hit' | 'miss' | 'stale';

/**
 * Judges the reads of these nodes together, and returns a function that tells the kind of a read. The reads
 * of other nodes are hits or misses.
 */
export function judgeReads(
  store: BlockStore,
  nodes: readonly NodeActivity[],
): (read: RecordedRead) => ReadKind {
  const reads = nodes.flatMap((node) => node.reads);
  const stale = new Set(staleAmong(store, reads));
  return ({ event }) => {
    if (stale.has(event)) return 'stale';
    return event.text.includes(HIT) ? 'hit' : 'miss';
  };
}
