/** Two concurrent runs that have merged into one key, as their traces show them. Pure. */
import type {
  EventRecord,
  InvocationTrace,
  KeyDetail,
  RecordOf,
  VersionVector,
} from '@stormglass/contract';
import type { CapsuleKind, InvocationId, Key, WorkerId } from '@stormglass/core';
import { type Share, totalOf } from '../clock-glyph/counter-shares.ts';

/** The key's value at one place and time. */
export interface MergedCopy {
  /** Its JSON text, perhaps cut; `undefined` if the key is absent. */
  readonly preview: string | undefined;
  /** A counter's shares, with the same writers in every copy. Absent unless all copies have them. */
  readonly shares?: readonly Share[] | undefined;
}

export interface MergingRun {
  readonly invocation: InvocationId;
  readonly worker: WorkerId;
  /** The path of the call that has merged. */
  readonly node: string | undefined;
  /** The amount added to a counter, or else the JSON text of what was merged. */
  readonly offered: string;
  /** The writer whose share of a counter it has changed. */
  readonly writer: string;
  /** The copy that the run read after its merge. */
  readonly saw: MergedCopy;
  readonly hasRestarted: boolean;
}

export interface MergedRuns {
  readonly key: Key;
  readonly lattice: CapsuleKind;
  /** In the order of their commits. */
  readonly runs: readonly [MergingRun, MergingRun];
  /** Neither run had the other's contribution when it read. */
  readonly isConcurrent: boolean;
  readonly before: MergedCopy;
  readonly joined: MergedCopy;
  /** The workers whose cache has been seen to hold the join. */
  readonly caughtUp: readonly WorkerId[];
}

/** The state of the key after both runs: in the store, and the version in each cache. */
export interface KeyNow {
  readonly stored: Pick<KeyDetail, 'version' | 'shares'> | undefined;
  readonly cached: ReadonlyMap<WorkerId, VersionVector>;
}

type Trace = Pick<InvocationTrace, 'invocation' | 'events'>;

const covers = (version: VersionVector, other: VersionVector): boolean =>
  Object.entries(other).every(([writer, count]) => (version[writer] ?? 0) >= count);

const isSame = (a: VersionVector, b: VersionVector): boolean => covers(a, b) && covers(b, a);

function ownEvents<Kind extends 'cache.read' | 'cache.write' | 'storage.merged'>(
  trace: Trace,
  kind: Kind,
) {
  const isOwn = (event: EventRecord): event is RecordOf<Kind> =>
    event.kind === kind && 'invocation' in event && event.invocation === trace.invocation;
  return trace.events.filter(isOwn);
}

/** The first key that both runs have merged into. */
export function mergedKeyOf(traces: readonly Trace[]): Key | undefined {
  const [first = [], second = []] = traces.map((trace) =>
    ownEvents(trace, 'cache.write').flatMap(({ operation, key }) =>
      operation === 'merge' ? key : [],
    ),
  );
  return first.find((key) => second.includes(key));
}

/** `undefined` unless the run's last attempt merged into the key once, read it afterwards, and committed. */
function accessesOf(trace: Trace, key: Key) {
  const writes = ownEvents(trace, 'cache.write').filter((event) => event.key === key);
  const write = writes.at(-1);
  const commit = ownEvents(trace, 'storage.merged').findLast((event) => event.key === key);
  if (write?.preview === undefined || commit === undefined) return undefined;
  if (writes.filter(({ attempt }) => attempt === write.attempt).length > 1) return undefined;
  const reads = ownEvents(trace, 'cache.read').filter((event) => event.key === key);
  const saw = reads.find(
    ({ attempt, node, seq }) => attempt === write.attempt && node === write.node && seq > write.seq,
  );
  if (saw === undefined) return undefined;
  // A new key has no version before its first commit.
  return {
    invocation: trace.invocation,
    write,
    reads,
    saw,
    commit: { ...commit, before: commit.before ?? {} },
  };
}

/**
 * Events have no shares. But a writer's share follows from its entry in a version, and it is known for the
 * entries before and after each merge, and for those of the stored key.
 */
function shareFinder(writes: readonly RecordOf<'cache.write'>[], stored: KeyNow['stored']) {
  const known = new Map<string, number>();
  for (const { version, before = {}, preview, added = 0 } of writes)
    for (const writer of Object.keys(version))
      known.set(`${writer} ${before[writer]}`, Number(preview) - added);
  for (const { version, preview } of writes)
    for (const [writer, count] of Object.entries(version))
      known.set(`${writer} ${count}`, Number(preview));
  for (const { writer, amount } of stored?.shares ?? [])
    known.set(`${writer} ${stored?.version[writer]}`, amount);
  const writers = stored?.shares?.map(({ writer }) => writer) ?? [];
  return (version: VersionVector): Share[] =>
    writers.map((writer) => ({
      writer,
      amount:
        version[writer] === undefined ? 0 : (known.get(`${writer} ${version[writer]}`) ?? NaN),
    }));
}

/** Sums of fractions differ in their last digits with the order of the terms. */
const ROUNDING_MAX = 1e-9;

/**
 * `undefined` if the traces do not show the two merges whole, or if another run has committed between them.
 */
export function mergedRunsOf(
  traces: readonly Trace[],
  key: Key,
  now: KeyNow,
): MergedRuns | undefined {
  const [a, b] = traces
    .flatMap((trace) => accessesOf(trace, key) ?? [])
    .toSorted((x, y) => (covers(x.commit.after, y.commit.after) ? 1 : -1));
  const lattice = a?.write.lattice;
  if (a === undefined || b === undefined || lattice === undefined) return undefined;
  if (!isSame(a.commit.after, b.commit.before)) return undefined;
  const first = [...a.reads, ...b.reads].find(({ version }) => isSame(version, a.commit.before));
  const amount = lattice === 'counter' || lattice === 'max' ? a.commit.amountBefore : undefined;
  if (first === undefined && amount === undefined) return undefined;
  const before = {
    version: a.commit.before,
    preview: amount?.toString() ?? (first?.siblings === 0 ? undefined : first?.preview),
  };
  const joined = { version: b.commit.after, preview: b.commit.preview };

  const sharesAt = shareFinder([a.write, b.write], now.stored);
  const addsUp = ({ version, preview = '0' }: typeof before) =>
    Math.abs(totalOf(sharesAt(version)) - Number(preview)) < ROUNDING_MAX;
  const [sawA, sawB] = [
    { version: a.saw.version, preview: a.saw.preview },
    { version: b.saw.version, preview: b.saw.preview },
  ];
  const hasShares =
    lattice === 'counter' &&
    now.stored?.shares !== undefined &&
    [before, sawA, sawB, joined].every(addsUp);
  const copyOf = ({ version, preview }: typeof before): MergedCopy => ({
    preview,
    shares: hasShares ? sharesAt(version) : undefined,
  });
  const runOf = ({ invocation, write }: typeof a, saw: typeof before): MergingRun => ({
    invocation,
    worker: write.worker,
    node: write.node,
    offered: write.added?.toString() ?? write.preview ?? '',
    writer: Object.keys(write.version)[0] ?? '',
    saw: copyOf(saw),
    hasRestarted: write.attempt > 1,
  });
  return {
    key,
    lattice,
    runs: [runOf(a, sawA), runOf(b, sawB)],
    isConcurrent:
      !covers(a.saw.version, b.write.version) && !covers(b.saw.version, a.write.version),
    before: copyOf(before),
    joined: copyOf(joined),
    caughtUp: [...now.cached].flatMap(([worker, version]) =>
      isSame(version, joined.version) ? worker : [],
    ),
  };
}
