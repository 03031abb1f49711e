/**
 * The cluster state stored in the database: the settings, the members, and which member holds each store. The
 * state is one JSON string, which changes only by compare-and-set on its epoch.
 */
import { type MachineId, must, type StorageId } from '@stormglass/core';
import * as z from 'zod';
import { migrateReport } from '@stormglass/migrations';
import {
  CONTROLLER,
  type EngineChange,
  type EngineView,
  type MemberBeat,
  type MemberId,
  type StoreName,
} from '../ports/engine.ts';
import type { MachinePeer } from '../ports/machine-network.ts';
import { PROTOCOL_VERSION } from '../protocol/protocol-version.ts';
import { STORAGE_VERSION } from '../storage/records/storage-version.ts';
import { timeReport } from '../time/timekeeper.ts';

/**
 * The field values that upgrade a state to this release. After that, machines of the last release cannot
 * take part.
 */
export const OF_THIS_RELEASE = {
  version: STORAGE_VERSION,
  protocol: PROTOCOL_VERSION,
  upgradeAtMs: undefined,
} as const;

const member = z.object({
  id: z.string(),
  incarnation: z.number(),
  address: z.string(),
  release: z.string(),
  /** How long this member may go without a heartbeat before the others may evict it. */
  leaseMs: z.number(),
  /** A random value. If a join gets no reply, the process uses this to recognize its own entry. */
  nonce: z.string(),
  state: z.enum(['joining', 'ready', 'draining']),
  joinedEpoch: z.number(),
  /**
   * True while the member's host is not ready for storage nodes.
   */
  isStarting: z.boolean().optional(),
});
export type Member = Readonly<z.infer<typeof member>>;

const tenure = z.object({
  /** Absent while nobody holds the store. */
  machine: z.string().optional(),
  term: z.number(),
  /** The epoch in which the term began. */
  sinceEpoch: z.number(),
});
export type Tenure = Readonly<z.infer<typeof tenure>>;

const storedState = z.object({
  /**
   * The format version of the database's data. 1 stands for any format that is not above
   * `STORAGE_VERSION_UNMARKED`.
   */
  version: z.int().min(1).max(STORAGE_VERSION),
  /** The protocol version that the members speak. */
  protocol: z.number(),
  /**
   * When `protocol` will be raised, by the database's clock. Present while all members support a newer
   * protocol.
   */
  upgradeAtMs: z.number().optional(),
  storageNodes: z.number(),
  tokenDigest: z.string(),
  /** Empty until the first machine joins. */
  linkKey: z.string(),
  /** An import has begun and not finished. */
  isImporting: z.boolean(),
  generation: z.number(),
  /** The generation that the last compaction began. Writes from earlier generations are ignored. */
  compactedTo: z.number().optional(),
  /** Present while a compaction is in progress. */
  compaction: z
    .object({
      step: z.enum(['pausing', 'settling', 'starting']),
      /** The epoch in which the step began. */
      sinceEpoch: z.number(),
      /**
       * The deadline, by the database's clock. The compaction is abandoned then, unless it has reached
       * `starting`.
       */
      untilMs: z.number(),
    })
    .optional(),
  originMs: z.number(),
  /** The member that is bootstrapping `generation`. */
  founder: z.string().optional(),
  /** The values from the generation's bootstrap. Present exactly while some member is ready or draining. */
  founding: z.object({ era: z.string(), shared: z.string() }).optional(),
  /** The members, sorted by machine number. */
  members: z.array(member).readonly(),
  /**
   * The latest incarnation of each machine number that was ever used. It is also the term of that machine's
   * own store.
   */
  incarnations: z.record(z.string(), z.number()),
  /** The machine numbers that cannot be reused yet, each with the epoch in which its last owner ended. */
  settling: z.record(z.string(), z.number()),
  /** The storage nodes and the controller. */
  stores: z.record(z.string(), tenure),
});

export type ClusterState = Readonly<z.infer<typeof storedState>> & { readonly epoch: number };

export const memberIdOf = ({ id, incarnation }: Omit<MachinePeer, 'address'>): MemberId =>
  `${id}.${incarnation}`;

export const storageIdsOf = ({ storageNodes }: { readonly storageNodes: number }): StorageId[] =>
  Array.from({ length: storageNodes }, (_, index) => `s${index + 1}`);

export const tenureOf = (state: ClusterState, store: StoreName): Tenure =>
  must(state.stores[store], 'the state lists every storage node and the controller');

/** Whether the member has a scheduler and caches, and may hold stores. */
export const isServing = ({ state }: Member): boolean => state !== 'joining';

export const memberOf = (state: ClusterState, id: MachineId): Member | undefined =>
  state.members.find((candidate) => candidate.id === id);

/** The members of `before` that `after` lacks. */
export const missingFrom = (after: ClusterState, before: ClusterState | undefined): Member[] =>
  (before?.members ?? []).filter(
    ({ id, incarnation }) => memberOf(after, id)?.incarnation !== incarnation,
  );

/** The state of a cluster without members: either a new cluster, or a cluster that an import is filling. */
export function memberlessState(of: {
  readonly storageNodes: number;
  /** The last generation of the data; the first machine bootstraps the next. */
  readonly generation: number;
  /** The term that every storage node and the controller is in. */
  readonly term: number;
  readonly isImporting: boolean;
}): ClusterState {
  const { storageNodes, generation, term, isImporting } = of;
  const names = [...storageIdsOf(of), CONTROLLER];
  return {
    epoch: 0,
    ...OF_THIS_RELEASE,
    storageNodes,
    tokenDigest: '',
    linkKey: '',
    isImporting,
    generation,
    originMs: 0,
    members: [],
    incarnations: {},
    settling: {},
    stores: Object.fromEntries(names.map((name) => [name, { term, sinceEpoch: 0 }])),
  };
}

export const stateText = ({ epoch: _epoch, ...stored }: ClusterState): string =>
  JSON.stringify(stored);

export type StateReading =
  | { readonly status: 'empty' }
  | { readonly status: 'read'; readonly state: ClusterState }
  /** `detail` names the cause and the remedy. */
  | { readonly status: 'unreadable'; readonly detail: string };

export function readClusterState(view: Pick<EngineView, 'epoch' | 'state'>): StateReading {
  if (view.state === '') return { status: 'empty' };
  const value = jsonOf(view.state);
  const stored = storedState.safeParse(value);
  if (stored.success) return { status: 'read', state: { ...stored.data, epoch: view.epoch } };
  const version = z.object({ version: z.number() }).safeParse(value).data?.version ?? 0;
  const detail =
    version > STORAGE_VERSION
      ? `A newer release has written to the database: its data has format ${version}, and ` +
        `this release reads up to ${STORAGE_VERSION}. Nothing was changed. Run the newer ` +
        'release here too, or restore the database from a backup that was taken before the ' +
        'upgrade.'
      : "The cluster's state in the database is damaged. Restore the database from a backup, " +
        'or point ENGINE to an empty database.';
  return { status: 'unreadable', detail };
}

/**
 * Builds the database change that turns `before` into `after`. `beats` must include the last heartbeat of
 * each member that is removed.
 */
export function changeOf(
  before: ClusterState,
  after: ClusterState,
  beats: readonly MemberBeat[],
): EngineChange {
  const ended = new Set(missingFrom(after, before).map(memberIdOf));
  const joined = missingFrom(before, after);
  const moved = Object.entries(after.stores)
    .filter(([store, { term }]) => term !== before.stores[store]?.term)
    .map(([store, { term }]) => ({ store, term }));
  return {
    epoch: before.epoch,
    state: stateText(after),
    ended: beats.filter((beat) => ended.has(beat.member)),
    joined: joined.map(memberIdOf),
    moved: [...moved, ...joined.map(({ id, incarnation }) => ({ store: id, term: incarnation }))],
  };
}

const report = z.object({
  running: z.number(),
  busy: z.number(),
  /**
   * The latest epoch for which the nodes that the member held then have finished all the work that they had
   * accepted.
   */
  settledEpoch: z.number(),
  /**
   * The labels are in the report, not in the member's entry, because an older machine would drop them when it
   * writes the state.
   */
  labels: z.array(z.string()).readonly().optional(),
  /** The member's Python version, if it can run Python functions. */
  python: z.string().optional(),
  /**
   * The latest epoch whose compaction step the member has completed, for the nodes that it held in that
   * epoch.
   */
  compactedEpoch: z.number().optional(),
  /** The storage nodes whose takeover is still in progress after a second. */
  takingOver: z.array(z.string()).readonly().optional(),
  /** The members to which this member has no link. */
  unlinked: z.array(z.string()),
  /** True if the member's saves or reads fail or hang, although its heartbeats succeed. */
  isStalled: z.boolean().optional(),
  /**
   * True if the member has just tried a save, because another member is stalled, and the database accepted
   * it.
   */
  canSave: z.boolean().optional(),
  /**
   * Set in the member's final heartbeat if it found that the database lost writes. This ends the whole
   * generation.
   */
  hasFoundLoss: z.boolean().optional(),
  /** The newest protocol version that the member supports. */
  protocol: z.number(),
  /** Absent until the member has the cluster's time. */
  time: timeReport.optional(),
  /** The epoch in which the member took the reading in `time`. */
  timeEpoch: z.number().optional(),
});
/** A member's report about itself, sent with each heartbeat. */
export type Report = z.infer<typeof report>;
export type Reports = ReadonlyMap<MemberId, Report>;

/** Parses the members' reports, omitting members that have not sent a heartbeat yet. */
export function reportsOf(beats: readonly MemberBeat[]): Reports {
  const reports = new Map<MemberId, Report>();
  for (const beat of beats) {
    const { data } = report.safeParse(migrateReport(jsonOf(beat.report)));
    if (data !== undefined) reports.set(beat.member, data);
  }
  return reports;
}

function jsonOf(text: string): unknown {
  try {
    return JSON.parse(text);
  } catch {
    return undefined;
  }
}
