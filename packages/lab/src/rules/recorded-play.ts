/**
 * Recorded runs in the form of a play, so that the Lab's rules judge them and its stories tell them. Values
 * are those of the previews, and each access and each commit is a step.
 */
import {
  droppedWritesOf,
  type EventRecord,
  factsOfQueried,
  type InvocationTrace,
  isRepeatedMerge,
  prefixOfScan,
} from '@stormglass/contract';
import {
  type Experiment,
  experiment as experimentSchema,
  type LabAccess,
  type LabKey,
  type LabList,
  type LabRunState,
  type PlayResult,
} from '@stormglass/contract/lab';
import { PlayedInterleaving } from './played-interleaving.ts';

type Of<Kind> = Extract<EventRecord, { kind: Kind }>;

export interface Recording {
  /** The runs are named by their ids. The main run does not take part. */
  readonly experiment: Experiment;
  readonly play: PlayResult;
  readonly interleaving: PlayedInterleaving;
}

/** A cut preview is not valid JSON, and stays text. `PREVIEWS=off` leaves none. */
function valueIn(preview = '…'): unknown {
  try {
    return JSON.parse(preview);
  } catch {
    return preview;
  }
}

function stateOf({ siblings: count = 1, preview, values }: Of<'cache.read' | 'storage.merged'>) {
  const siblings =
    count === 0 ? [] : (values ?? [{ preview }]).map((value) => valueIn(value.preview));
  return { value: siblings[0], siblings };
}

/** The accesses of the attempt that counted, and the merges of each commit as one group. */
function stepsOf({ events }: InvocationTrace): EventRecord[][] {
  const dropped = droppedWritesOf(events);
  const own = events.filter((event) => event.of === undefined && !dropped.has(event));
  const attempt = own.findLast((one) => one.kind === 'invocation.started')?.attempt;
  const steps: EventRecord[][] = [];
  for (const event of own) {
    const last = steps.at(-1);
    if (event.kind === 'storage.merged' && !isRepeatedMerge(event)) {
      if (last?.[0]?.kind === event.kind) last.push(event);
      else steps.push([event]);
    }
    const isAccess =
      event.kind === 'cache.read' ||
      event.kind === 'cache.write' ||
      event.kind === 'keys.listed' ||
      event.kind === 'keys.queried';
    if (isAccess && event.attempt === attempt) steps.push([event]);
  }
  return steps;
}

function runStateOf({ invocation, consistency, events }: InvocationTrace): LabRunState {
  const ends = events
    .filter((event) => event.kind === 'function.finished')
    .filter((event) => event.invocation === invocation && event.result !== undefined);
  return {
    name: invocation,
    status: 'succeeded',
    level: consistency,
    attempts: events.findLast((event) => event.kind === 'invocation.started')?.attempt ?? 1,
    placement: {},
    results: Object.fromEntries(ends.map(({ node = '', result }) => [node, valueIn(result)])),
  };
}

function experimentOf(traces: readonly InvocationTrace[]): Experiment {
  const dag = { name: '', nodes: [], edges: [] };
  const empty = { stormglass: 1, dag: { name: 'none', nodes: [{ id: 'a', function: 'a' }] } };
  return {
    ...experimentSchema.parse({ ...empty, functions: [] }),
    dag,
    dags: traces.flatMap(({ dag: name, nodes, edges }) =>
      name === undefined ? [] : { name, nodes, edges },
    ),
    runs: traces.map((trace) => ({
      name: trace.invocation,
      dag: trace.dag,
      function: trace.function,
      arguments: {},
    })),
  };
}

function accessesOf(steps: readonly EventRecord[][], records: readonly EventRecord[]) {
  const accesses: LabAccess[] = [];
  const lists: LabList[] = [];
  for (const [index, [event]] of steps.entries()) {
    if (event === undefined || !('worker' in event && 'attempt' in event && 'node' in event))
      continue;
    const { invocation: run, attempt, node = '', worker } = event;
    const head = { step: index + 1, run, attempt, node, worker, seq: records.indexOf(event) + 1 };
    if (event.kind === 'cache.read') {
      const { key, version, allSiblings = false } = event;
      const operation = allSiblings ? 'all' : 'get';
      accesses.push({ ...head, operation, key, version, ...stateOf(event) });
    } else if (event.kind === 'cache.write') {
      const { key, version, operation, added, preview } = event;
      const value = operation === 'delete' ? undefined : (added ?? valueIn(preview));
      const commit = steps.findIndex(
        (merges, at) =>
          at > index &&
          merges.some((merge) => merge.kind === 'storage.merged' && merge.invocation === run),
      );
      const flushedStep = commit === -1 ? Infinity : commit + 1;
      accesses.push({ ...head, operation, key, version, value, siblings: [], flushedStep });
    } else if (event.kind === 'keys.listed') {
      const { prefix: key, keys: value, after, count, limit } = event;
      // Without its limit or some of its keys, a list tells nothing beyond the last key of the event.
      const known = count === value.length ? limit : undefined;
      const page = { after, limit: known ?? Math.max(1, value.length), position: accesses.length };
      lists.push({ ...head, ...page, operation: 'list', key, value, siblings: [], version: {} });
    } else if (event.kind === 'keys.queried') {
      const query = factsOfQueried(event);
      const page = { query, limit: event.limit ?? 0, position: accesses.length };
      const found = { key: prefixOfScan(event), value: event.keys, siblings: [], version: {} };
      if (query !== undefined) lists.push({ ...head, ...page, ...found, operation: 'list' });
    }
  }
  return { accesses, lists };
}

/** @param traces whole traces of runs that succeeded, from one start of the server */
export function recordingOf(traces: readonly InvocationTrace[]): Recording {
  const groups = traces.flatMap(stepsOf).toSorted((a, b) => (a[0]?.at ?? 0) - (b[0]?.at ?? 0));
  const records = groups.flat();
  const merges = records.filter((record) => record.kind === 'storage.merged');
  const stored = new Map<string, LabKey>();
  for (const { key, before } of merges.toReversed()) {
    if (before === undefined) stored.delete(key);
    else
      stored.set(key, { key, kind: 'register', value: undefined, siblings: [], version: before });
  }
  const whole = { runs: traces.map(runStateOf), ...accessesOf(groups, records), isOver: true };
  const observe = () => ({ ...whole, keys: [...stored.values()] });
  const experiment = experimentOf(traces);
  const interleaving = new PlayedInterleaving(experiment, observe());
  let recordsTo = 0;
  const steps = groups.map((group) => {
    for (const merge of group.filter((event) => event.kind === 'storage.merged')) {
      const { key, lattice: kind = 'register', after: version } = merge;
      if (merge.siblings === 0) stored.delete(key);
      else stored.set(key, { key, kind, version, ...stateOf(merge) });
    }
    const recordsFrom = recordsTo;
    recordsTo += group.length;
    const move = { kind: 'wait' } as const;
    const step = { line: 'wait', move, status: 'played', recordsFrom, recordsTo } as const;
    interleaving.add(step, observe());
    return step;
  });
  const none = { choices: [], held: [], initial: [], signatures: [], stuck: [], unanswered: [] };
  const costs = { messages: 0, carriedBytes: 0 };
  return {
    experiment,
    interleaving,
    play: { ...interleaving.end, ...none, copies: [], costs, steps, records },
  };
}
