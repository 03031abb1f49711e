/** Where the time of a run went: rows of bars, in the `at` of its events. Pure. */
import { type EventRecord, foldedWaitsOf, type RecordOf } from '@stormglass/contract';
import { type DagNode, outerPathsOf } from '@stormglass/core';

export interface Span {
  readonly from: number;
  readonly to: number;
}

export type Request = RecordOf<'fetch.finished'>;

type Nodes = readonly Pick<DagNode, 'id' | 'each'>[];

export interface Bar extends Span {
  /** A `pause` lies between two tries. In a `wait` the run waits for an answer or a time. */
  readonly kind: 'queue' | 'call' | 'request' | 'pause' | 'wait';
  readonly hasFailed?: boolean;
  readonly request?: Request;
}

export interface TimeRow {
  /** For a call or a wait, its path. */
  readonly id: string;
  readonly kind: 'queue' | 'call' | 'try' | 'request' | 'wait' | 'commit';
  readonly label: string;
  /** A call's duration leaves out the time in which the run was suspended. */
  readonly durationUs: number;
  readonly hasFailed: boolean;
  readonly bars: readonly Bar[];
  readonly children: readonly TimeRow[];
}

export interface RunTime extends Span {
  /** In the order of their starts. */
  readonly rows: readonly TimeRow[];
  readonly suspensions: readonly Span[];
  /** All the time in which the run was not suspended. */
  readonly workUs: number;
}

/** One call of a function, or one segment's part of a list, a loop or a sub-DAG. */
interface Try {
  readonly from: number;
  to?: number;
  hasFailed?: boolean;
  isRetried?: boolean;
  /** When all that it needs had arrived. */
  readonly readyAt: number;
  readonly arguments: RecordOf<'function.started'>['arguments'];
  readonly requests: Request[];
}

/** A shorter part of the work than this is left out where it is none of the user's doing. */
const NOTABLE_SHARE = 0.05;

/** The time that at least one of the spans covers. */
export function coveredUs(spans: readonly Span[]): number {
  let [sum, reached] = [0, -Infinity];
  for (const { from, to } of spans.toSorted((a, b) => a.from - b.from)) {
    sum += Math.max(0, to - Math.max(from, reached));
    reached = Math.max(reached, to);
  }
  return sum;
}

const rowOf = (
  head: Pick<TimeRow, 'id' | 'kind' | 'label'> & Partial<TimeRow>,
  bars: readonly Bar[],
): TimeRow => ({ durationUs: coveredUs(bars), hasFailed: false, children: [], bars, ...head });

/** By path. A call whose end is not in the trace lasts as long as its attempt. */
function triesOf(records: readonly EventRecord[]): ReadonlyMap<string, readonly Try[]> {
  const tries = new Map<string, Try[]>();
  const open = new Map<string, Try>();
  const arrivals = new Map<string, number>();
  let attemptAt = 0;
  for (const record of records) {
    const { kind, at } = record;
    if (kind.startsWith('invocation.') && kind !== 'invocation.resumed') {
      const culprit = kind === 'invocation.finished' ? record.error?.node : undefined;
      for (const [path, openTry] of open)
        Object.assign(openTry, { to: at, hasFailed: path === culprit });
      open.clear();
      attemptAt = at;
    }
    if (kind === 'function.triggered') arrivals.set(record.to, at);
    const path = 'node' in record ? record.node : undefined;
    if (path === undefined) continue;
    if (kind === 'function.started' && record.given !== true) {
      const isFirst = record.retry === undefined && outerPathsOf(path).length === 0;
      const readyAt = isFirst ? Math.max(attemptAt, arrivals.get(path) ?? 0) : at;
      const openTry = { from: at, readyAt, arguments: record.arguments, requests: [] };
      open.set(path, openTry);
      tries.set(path, [...(tries.get(path) ?? []), openTry]);
    }
    const last = tries.get(path)?.at(-1);
    if (last === undefined) continue;
    // A new attempt gets the recorded response, and does not send the request again.
    if (kind === 'fetch.finished' && !record.replayed) last.requests.push(record);
    if (kind === 'function.retried') last.isRetried = true;
    if (kind === 'function.finished' && open.delete(path))
      Object.assign(last, { to: at, hasFailed: record.status === 'failed' });
  }
  return tries;
}

/** By path. */
function waitsOf(records: readonly EventRecord[], endAt: number): ReadonlyMap<string, Span> {
  const waits = new Map<string, Span>();
  for (const record of records) {
    if (record.kind === 'invocation.suspended')
      for (const { node } of record.waits)
        if (!waits.has(node)) waits.set(node, { from: record.at, to: endAt });
    const from = record.kind === 'invocation.resumed' ? waits.get(record.node)?.from : undefined;
    if (record.kind === 'invocation.resumed' && from !== undefined)
      waits.set(record.node, { from, to: record.at });
  }
  return waits;
}

const requestBar = (request: Request): Bar => ({
  kind: 'request',
  from: request.at - request.durationUs,
  to: request.at,
  hasFailed: request.status === undefined || request.status >= 400,
  request,
});

const requestRows = (id: string, requests: readonly Request[]): readonly TimeRow[] =>
  requests
    .map(requestBar)
    .toSorted((a, b) => a.from - b.from)
    .map((bar, at) =>
      rowOf({ id: `${id} request ${at}`, kind: 'request', label: `request ${at + 1}` }, [bar]),
    );

/** The rows below a call that has no nested ones: its tries, or the requests of its only try. */
function partsOf(path: string, tries: readonly Try[], endAt: number): readonly TimeRow[] {
  if (tries.length === 1) return requestRows(path, tries[0]?.requests ?? []);
  return tries.map(({ from, to = endAt, hasFailed = false, isRetried, requests }, at) => {
    const id = `${path} try ${at}`;
    const nextAt = tries[at + 1]?.from ?? endAt;
    const head = { id, kind: 'try', label: `try ${at + 1}`, hasFailed } as const;
    const children = requests.length > 1 ? requestRows(id, requests) : [];
    return rowOf({ ...head, durationUs: to - from, children }, [
      { kind: 'call', from, to, hasFailed },
      ...(requests.length === 1 ? requests.map(requestBar) : []),
      ...(isRetried === true ? [{ kind: 'pause', from: to, to: nextAt } as const] : []),
    ]);
  });
}

/** The bars of a call's own row, in which a pause joins two tries. */
function callBars(tries: readonly Try[], endAt: number, notableUs: number): readonly Bar[] {
  const hasFailed = tries.at(-1)?.hasFailed === true;
  const bars: Bar[] = [];
  for (const [at, { from, to = endAt, readyAt, isRetried }] of tries.entries()) {
    const until = isRetried === true && at === tries.length - 1 ? endAt : to;
    const before = tries[at - 1]?.isRetried === true ? bars.pop() : undefined;
    if (from - readyAt > notableUs) bars.push({ kind: 'queue', from: readyAt, to: from });
    bars.push({ kind: 'call', from: before?.from ?? from, to: until, hasFailed });
  }
  return bars;
}

const startOf = ({ bars }: TimeRow): number => bars[0]?.from ?? 0;

const SHORT_ITEM = /^"?(?<item>[^"{[\\]{1,16})"?$/u;

/** An item of a list goes by its value too, if that is short. */
function itemLabel(label: string, parameter = '', first?: Try): string {
  const item = SHORT_ITEM.exec(first?.arguments?.[parameter] ?? '')?.groups?.['item'];
  return item === undefined ? label : `${label} ${item}`;
}

function callRows(
  records: readonly EventRecord[],
  nodes: Nodes,
  endAt: number,
  notableUs: number,
): TimeRow[] {
  const eachOf = new Map<string | undefined, string | undefined>(
    nodes.map(({ id, each }) => [id, each]),
  );
  const [tries, waits] = [triesOf(records), waitsOf(records, endAt)];
  const paths = new Set([...tries.keys(), ...waits.keys()]);
  const byParent = Map.groupBy(paths, (path) =>
    outerPathsOf(path).find((outerPath) => tries.has(outerPath)),
  );
  const rowsBelow = (parent: string | undefined): TimeRow[] =>
    (byParent.get(parent) ?? [])
      .map((id) => {
        const [own, wait] = [tries.get(id) ?? [], waits.get(id)];
        const name = id.slice(parent?.length ?? 0).replace(/^\//u, '');
        const label = itemLabel(name, eachOf.get(parent), own[0]);
        if (wait !== undefined && !byParent.has(id))
          return rowOf({ id, kind: 'wait', label }, [{ kind: 'wait', ...wait }]);
        const bars = callBars(own, endAt, notableUs);
        const requests = own.flatMap((one) => one.requests);
        const children = byParent.has(id)
          ? [...rowsBelow(id), ...requestRows(id, requests)]
          : partsOf(id, own, endAt);
        const durationUs = coveredUs(bars.filter(({ kind }) => kind === 'call'));
        const hasFailed = own.at(-1)?.hasFailed === true;
        return rowOf({ id, kind: 'call', label, durationUs, hasFailed, children }, bars);
      })
      .toSorted((a, b) => startOf(a) - startOf(b));
  return rowsBelow(undefined);
}

/** The time before each segment's first attempt. A scheduler's clock runs from when it got the run. */
function queueBars(records: readonly EventRecord[], queuedUs: number): Bar[] {
  const end = records.find((record) => record.kind === 'invocation.finished');
  const gotAt = end !== undefined && end.segment === undefined ? end.at - end.durationUs : Infinity;
  const bars: Bar[] = [];
  let from: number | undefined;
  for (const { kind, at } of records) {
    if (kind === 'invocation.resumed') from ??= at;
    if (kind !== 'invocation.started') continue;
    if (bars.length === 0) from = Math.min(at, gotAt) - queuedUs;
    if (from !== undefined) bars.push({ kind: 'queue', from, to: at });
    from = undefined;
  }
  return bars;
}

/**
 * The three nodes of a *For each* were drawn as one box, so they share the row of the one that has the items.
 */
function withBoxesJoined(
  rows: readonly TimeRow[],
  boxes: readonly (readonly string[])[],
): TimeRow[] {
  const groups = Map.groupBy(rows, (row) => boxes.find((nodes) => nodes.includes(row.id)) ?? row);
  return [...groups.values()].flatMap((parts) => {
    const main = parts.findLast(({ children }) => children.length > 0) ?? parts.at(-1);
    if (main === undefined || parts.length === 1) return parts;
    return {
      ...main,
      bars: parts.flatMap(({ bars }) => bars),
      durationUs: parts.reduce((sum, { durationUs }) => sum + durationUs, 0),
      hasFailed: parts.some(({ hasFailed }) => hasFailed),
    };
  });
}

interface RunTimeOptions {
  /** The nodes of each *For each*. */
  readonly boxes?: readonly (readonly string[])[] | undefined;
  readonly nodes?: Nodes | undefined;
  /** The time before a scheduler got the run. */
  readonly queuedUs?: number | undefined;
  /** For a run that has not ended. */
  readonly nowAt?: number | undefined;
}

/** `undefined` unless the trace has a call or a wait. @param records those of one run, in order */
export function runTimeOf(
  records: readonly EventRecord[],
  { nodes = [], boxes = [], queuedUs = 0, nowAt = 0 }: RunTimeOptions = {},
): RunTime | undefined {
  const end = records.find(({ kind }) => kind === 'invocation.finished');
  const to = end?.at ?? Math.max(nowAt, records.at(-1)?.at ?? 0);
  const queue = queueBars(records, queuedUs);
  const from = queue[0]?.from ?? records[0]?.at ?? to;
  const last = records.findLast(({ kind }) => kind.startsWith('invocation.'));
  const suspensions = [
    ...foldedWaitsOf(records),
    ...(last?.kind === 'invocation.suspended' ? [{ from: last.at, to }] : []),
  ];
  const workUs = to - from - coveredUs(suspensions);
  const notableUs = workUs * NOTABLE_SHARE;
  const calls = withBoxesJoined(callRows(records, nodes, to, notableUs), boxes);
  if (calls.length === 0) return undefined;
  const returnedAt = Math.max(...calls.flatMap(({ bars }) => bars.map((bar) => bar.to)));
  const isCommit = end?.kind === 'invocation.finished' && end.status === 'succeeded';
  const ending = rowOf({ id: ' commit', kind: 'commit', label: 'commit and answer' }, [
    { kind: 'queue', from: returnedAt, to },
  ]);
  const queued = rowOf({ id: ' queue', kind: 'queue', label: 'in the queue' }, queue);
  const rows = [
    ...(queued.durationUs > notableUs / 5 ? [queued] : []),
    ...calls,
    ...(isCommit && ending.durationUs > notableUs ? [ending] : []),
  ];
  return { from, to, rows, suspensions, workUs };
}
