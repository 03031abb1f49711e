/**
 * The entries of a simulation's history in a short notation, for histories of a few lines.
 */
import { toVersionVector } from '@stormglass/contract';
import {
  type Capsule,
  type CapsuleOrAbsent,
  callAddress,
  clockOf,
  type ConsistencyLevel,
  joinCopies,
  NO_DEPENDENCIES,
  type RegisterWrite,
  valueOf,
  versionOf,
} from '@stormglass/core';
import { violationsIn } from '../checks/check-workload.ts';
import type { HistoryEntry } from '../history/history.ts';
import { FAULT_FREE_SCENARIO, type Scenario } from '../schedule/scenario.ts';

/** The one key of these histories. */
const key = 'k';
const atUs = 0;

type Clock = Readonly<Record<string, number>>;
type Entries = readonly (HistoryEntry | Entries)[];

/** A register with one dotted write, which replaces `context`. The value `null` makes it a tombstone. */
export const dotted = (
  value: string | null,
  dot: `${string} ${number}`,
  context: Clock = {},
  more: Partial<RegisterWrite> = {},
): Capsule => {
  const [writer = '', count] = dot.split(' ');
  const counter = Number(count);
  const write = { writer, counter, timestamp: counter, value, dependencies: NO_DEPENDENCIES };
  return {
    kind: 'register',
    writes: [{ ...write, context: clockOf(Object.entries(context)), ...more }],
  };
};

/** A register with one LWW write. */
export const stamped = (value: string | null, timestamp: number, more = {}): Capsule =>
  dotted(value, `client ${timestamp}`, {}, { counter: undefined, ...more });

/** A counter with each writer's sum. Without sums it is the delete that begins `epoch`. */
export const counter = (sums: Clock, clock: Clock, epoch = 0): Capsule => ({
  kind: 'counter',
  epoch,
  clock: clockOf(Object.entries(clock)),
  dependencies: NO_DEPENDENCIES,
  shares: new Map(Object.entries(sums).map(([writer, up]) => [writer, { up, down: 0 }])),
});

export const joined = (...capsules: readonly Capsule[]): Capsule =>
  capsules.reduce((all, capsule) => joinCopies(all, capsule));

/** @param site `invocation.node`, always of the first attempt */
function siteOf(site: string) {
  const [invocation = '', node = 'f'] = site.split('.');
  return { atUs, invocation, attempt: 1, node };
}

/** The DAG has the nodes `f` and `g`, which both lead to `h`. */
export const begins = (invocation: string, level: ConsistencyLevel = 'causal'): HistoryEntry => ({
  kind: 'attempt',
  atUs,
  invocation,
  attempt: 1,
  dag: 'fan-in',
  level,
  placement: {},
});

export const answered = (invocation: string, failure?: string): HistoryEntry => ({
  kind: 'answer',
  atUs,
  invocation,
  attempts: 1,
  results: [],
  failure,
});

/** A function's write, which leaves its session with this capsule. */
export function writes(site: string, capsule: Capsule): HistoryEntry {
  const value = valueOf(capsule);
  const write =
    value === undefined
      ? ({ type: 'delete' } as const)
      : capsule.kind === 'register'
        ? ({ type: 'put', value } as const)
        : ({ type: 'merge', operand: { kind: 'counter', add: 1 } } as const);
  return { kind: 'write-result', ...siteOf(site), key, capsule, write };
}

/** A whole invocation with one write. */
export const commits = (invocation: string, capsule: Capsule, failure?: string): Entries => [
  begins(invocation),
  writes(invocation, capsule),
  answered(invocation, failure),
];

/** A cache's answer to a function's get. */
export const served = (site: string, capsule: CapsuleOrAbsent): HistoryEntry => ({
  kind: 'get-result',
  ...siteOf(site),
  key,
  capsule,
  isTogether: false,
});

/** A function's get, with the value that its code is given. */
export const reads = (site: string, capsule: CapsuleOrAbsent, given?: string): Entries => [
  served(site, capsule),
  {
    kind: 'seen',
    atUs,
    call: callAddress({ ...siteOf(site), executor: 'w1/e1' }),
    operation: 'get',
    keys: [key],
    values: [given],
  },
];

/** A client begins a get or a scan, or with a capsule the write of its value. */
export const asks = (request: number, written?: Capsule): HistoryEntry => ({
  kind: 'asked',
  atUs,
  request,
  write: written && { key, value: valueOf(written) ?? null },
});

export const arrives = (capsule: Capsule): HistoryEntry => ({ kind: 'sent', atUs, key, capsule });

export const acknowledged = (
  request: number,
  capsule: Capsule,
  more: { readonly failure?: string; readonly ifTag?: string } = {},
): HistoryEntry => ({
  kind: 'put',
  atUs,
  request,
  client: 0,
  key,
  version: more.failure === undefined ? toVersionVector(versionOf(capsule)) : {},
  ...more,
});

/** A client's whole put or delete. */
export const puts: (...answer: Parameters<typeof acknowledged>) => Entries = (
  request,
  capsule,
  more,
) => [asks(request, capsule), arrives(capsule), acknowledged(request, capsule, more)];

/** The answer to a client's get. */
export const got = (request: number, capsule?: Capsule): HistoryEntry => ({
  kind: 'found',
  atUs,
  request,
  client: 0,
  key,
  capsules: new Map(capsule && [[key, capsule]]),
});

export const gets = (request: number, capsule?: Capsule): Entries => [
  asks(request),
  got(request, capsule),
];

export const scans = (request: number, capsule?: Capsule): Entries => [
  asks(request),
  { ...got(request, capsule), key: undefined } as HistoryEntry,
];

/** The second start of the cluster, at which storage holds this capsule. */
export const restarts = (capsule?: Capsule): HistoryEntry => ({
  kind: 'start',
  atUs,
  start: 2,
  held: new Map(capsule && [[key, capsule]]),
});

export const rests = (capsule: CapsuleOrAbsent): HistoryEntry => ({
  kind: 'held',
  atUs,
  place: 'storage',
  key,
  capsule,
});

const FAN_IN = {
  name: 'fan-in',
  nodes: ['f', 'g', 'h'].map((id) => ({ id, function: id })),
  edges: ['f', 'g'].map((from) => ({ from, to: 'h', parameter: from })),
};

/** The kinds of the violations that a sweep would report. */
export function alarmsIn(entries: Entries, scenario: Partial<Scenario> = {}): readonly string[] {
  const history = (entries as readonly unknown[]).flat(Infinity) as HistoryEntry[];
  const violations = violationsIn(history, { ...FAULT_FREE_SCENARIO, dags: [FAN_IN], ...scenario });
  return [...new Set(violations.map(({ kind }) => kind))];
}
