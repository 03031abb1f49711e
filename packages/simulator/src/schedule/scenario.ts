/**
 * The input of a simulation: machines, functions, DAGs, client steps and faults. Everything but the
 * scripts is plain data.
 */
import type { EventKind } from '@stormglass/contract';
import type { QueueBudgets } from '@stormglass/control';
import type {
  ConsistencyLevel,
  DagEdge,
  DagName,
  DagNode,
  FunctionName,
  InvocationId,
  Key,
  NodeId,
  OnFailure,
  RunLimit,
  StorageId,
  WorkerId,
} from '@stormglass/core';
import type { AnswerBudgets, DeltaSizes, RegistrationPace } from '@stormglass/runtime';
import type { Range } from '../world/draws.ts';
import type { Script } from '../world/script.ts';
import { EXACT_CLOCK, type ClockError } from '../world/sim-clock.ts';
import type { NetworkOptions } from '../world/sim-network.ts';
import type { MachineFault, MachinesPlan } from './machines-plan.ts';
import type { PlannedFault } from './planned-fault.ts';
import type { QueryStep } from './query-steps.ts';
import type { ServiceStep } from './service-steps.ts';
import type { ClockStep } from './clock-step.ts';

export interface ScenarioWorker {
  readonly id: WorkerId;
  readonly executors: number;
  readonly clock: ClockError;
  /** The cache's budget; defaults to the production limit. */
  readonly cacheBytesMax?: number | undefined;
  /** The pool policy added the worker and may remove it. */
  readonly isExtra?: boolean | undefined;
}

export interface ScenarioFunction {
  readonly name: FunctionName;
  readonly parameters: readonly string[];
  /** The parameters without a default; by default none. */
  readonly required?: readonly string[] | undefined;
  /** Default true. If false, the script must make no request but `fetch`. */
  readonly usesCloud?: boolean | undefined;
  /** The labels that its machine must have. */
  readonly needs?: readonly string[] | undefined;
  /** Its runs come through the controller's services, and keep the usual timeout on machines too. */
  readonly isOfServices?: boolean | undefined;
  readonly limits?: readonly RunLimit[] | undefined;
  readonly onMismatch?: 'stop' | 'send' | undefined;
  readonly idempotencyKeys?: 'own' | 'drawn' | undefined;
  /** The text in which the platform looks for writes; by default empty. It never runs. */
  readonly source?: string | undefined;
  /** How the keys that it may write begin, as an analysis of its code would find. By default any key. */
  readonly writtenPrefixes?: readonly string[] | undefined;
  readonly script: Script;
}

export interface ScenarioDag {
  readonly name: DagName;
  readonly nodes: readonly DagNode[];
  readonly edges: readonly DagEdge[];
  readonly onFailure?: OnFailure | undefined;
  readonly limits?: readonly RunLimit[] | undefined;
  readonly onMismatch?: 'stop' | 'send' | undefined;
  readonly runName?: string | undefined;
}

/** A JSON value, or the key it is read from. */
export type ScenarioArgument = { readonly value: unknown } | { readonly ref: Key };

export interface InvokeStep {
  readonly do: 'invoke';
  /** Unique in the scenario. */
  readonly invocation: InvocationId;
  readonly dag: DagName;
  /** Node → parameter → argument. */
  readonly arguments?: ReadonlyMap<NodeId, ReadonlyMap<string, ScenarioArgument>> | undefined;
  readonly level: ConsistencyLevel;
  /** Whether it continues the session of this client's previous invocation. */
  readonly continuesSession?: boolean | undefined;
  /** If set, the client retries unanswered requests under this key. */
  readonly idempotencyKey?: string | undefined;
  /** Its chunks leave as they come. */
  readonly streams?: boolean | undefined;
}

export interface WriteStep {
  readonly key: Key;
  /** Whether each write has an idempotency key, so that storage takes it as a commit. None is sent again. */
  readonly isIdempotent?: boolean | undefined;
}

/** A run in the scenario's limited space, with an idempotency key. */
export interface SpaceStep {
  readonly do: 'invoke-in-space';
  /** Unique in the scenario. */
  readonly invocation: InvocationId;
  readonly level: ConsistencyLevel;
  /** How long its function takes. */
  readonly workMs: number;
}

/** One client does its steps one after the other, each when the one before is answered. */
export type ClientStep =
  | InvokeStep
  | SpaceStep
  | ServiceStep
  | QueryStep
  | ClockStep
  | ({ readonly do: 'put'; readonly value: unknown } & WriteStep)
  | ({ readonly do: 'delete' } & WriteStep)
  /** Reads the key's tag, and puts all values atomically on the condition that it still has that tag. */
  | ({ readonly do: 'race'; readonly values: readonly unknown[] } & WriteStep)
  /** Fixes the number of the key's replicas; `null` leaves it to the policy. */
  | { readonly do: 'replicate'; readonly key: Key; readonly count: number | null }
  | { readonly do: 'get'; readonly key: Key }
  /** Reads all keys with their values, in pages of `limit` keys. */
  | { readonly do: 'scan'; readonly limit: number }
  /** Watches the key for this time, and then until the watch shows what a get finds. */
  | { readonly do: 'watch-key'; readonly key: Key; readonly durationMs: number }
  /** With `isFromStart`, the time counts from the client's first step. */
  | { readonly do: 'wait'; readonly durationMs: number; readonly isFromStart?: true }
  /** Waits for the next event of this kind, from `node` if set. */
  | { readonly do: 'await-event'; readonly kind: EventKind; readonly node?: NodeId | undefined }
  /** A machine is a worker, a storage node, or `control` (scheduler and gateway). */
  | { readonly do: 'hold' | 'cut' | 'heal'; readonly from: string; readonly to: string }
  | { readonly do: 'crash-worker'; readonly worker: WorkerId; readonly restartAfterMs: number }
  | { readonly do: 'crash-storage'; readonly storage: StorageId; readonly restartAfterMs: number };

/** A budget that is absent has its production value. */
export interface SmallBudgets {
  readonly queue?: QueueBudgets | undefined;
  /** How many invocations the queue takes a scheduler to have room for. With few, runs stay queued. */
  readonly capacity?: number | undefined;
  /** How many runs the history keeps while the clients play. */
  readonly historyRuns?: number | undefined;
}

export interface Scenario {
  readonly workers: readonly ScenarioWorker[];
  readonly storages: readonly StorageId[];
  readonly functions: readonly ScenarioFunction[];
  readonly dags: readonly ScenarioDag[];
  readonly clients: readonly (readonly ClientStep[])[];
  readonly network: NetworkOptions;
  /** How long a save or a load takes. */
  readonly diskUs: Range;
  /** How long a function takes to start. */
  readonly functionStartUs: Range;
  /** How long the supervisor takes to see that a worker died. */
  readonly crashDetectionUs: Range;
  readonly faults: readonly PlannedFault[];
  /** How long a cache keeps the state of an unfinished attempt; defaults to the production value. */
  readonly attemptLeaseMs?: number | undefined;
  /** How often caches register; defaults to the production value. */
  readonly pace?: RegistrationPace | undefined;
  /**
   * Keys handled per turn; defaults to the production value. With 1, small programs take the code paths
   * of calls that use thousands of keys.
   */
  readonly writesPerPartMax?: number | undefined;
  /** Defaults to the production values. With small ones, a few members are pushed and saved as deltas. */
  readonly deltaSizes?: DeltaSizes | undefined;
  /**
   * Defaults to {@link ALL_ANSWERS_STAY}. With small ones answers become facts, and at the end each
   * successful call with an idempotency key is repeated.
   */
  readonly answerBudgets?: AnswerBudgets | undefined;
  /**
   * Makes it {@link isSingleServer a single server}. With `true` its storage nodes commit in one batch, and
   * with `false` in two phases, as on a nearly full disk.
   */
  readonly sharesMachine?: boolean | undefined;
  /** Makes it a single server that starts the services of `packages/control`, which service steps need. */
  readonly hasServices?: boolean | undefined;
  /** The budgets of the controller's services. */
  readonly budgets?: SmallBudgets | undefined;
  /** Until then the roles of a single server behave as during a rolling upgrade. */
  readonly upgradeEndsAtMs?: number | undefined;
  /** `HOT_KEY_WRITES`; by default no key is hot. */
  readonly hotKeyWrites?: number | undefined;
  /** Gives it a limited space. With `roomBytes`, only so much of its quota is left for keys. */
  readonly space?: { readonly roomBytes?: number | undefined } | undefined;
  /**
   * How long a jump of the clock has to last. With it, the roles get their time as in production. Without it,
   * each has the bare wall clock of its machine, which tests the timestamps' own rules.
   */
  readonly clockWaitMs?: number | undefined;
  /**
   * Makes it a cluster on an engine. Each machine then has `workers`, they share `storages`, `diskUs` is the
   * time of a statement, and `faults` is empty.
   */
  readonly machines?: MachinesPlan | undefined;
}

/** The label of a scenario's labelled hosts. */
export const LABEL = 'gpu';

/** The machine of the scheduler and the gateway. */
export const CONTROL_MACHINE = 'control';
/** For a crash: control and all storage nodes at the same time. */
export const SERVER_MACHINE = 'server';

/**
 * Two workers with one executor each, two storage nodes, and a world in which nothing goes wrong.
 */
export const FAULT_FREE_SCENARIO: Scenario = {
  workers: [
    { id: 'w1', executors: 1, clock: EXACT_CLOCK },
    { id: 'w2', executors: 1, clock: EXACT_CLOCK },
  ],
  storages: ['s1', 's2'],
  functions: [],
  dags: [],
  clients: [],
  network: {
    delayUs: { min: 20, max: 400 },
    slowShare: 0,
    slowUs: { min: 0, max: 0 },
    isLocalInline: true,
    duplicateShare: 0,
  },
  diskUs: { min: 50, max: 500 },
  functionStartUs: { min: 0, max: 100 },
  crashDetectionUs: { min: 500, max: 5_000 },
  faults: [],
};

/** Delays without chance, so that only the schedule decides what happens. */
export const FIXED_DELAYS = {
  network: { ...FAULT_FREE_SCENARIO.network, delayUs: { min: 100, max: 100 } },
  diskUs: { min: 50, max: 50 },
  functionStartUs: { min: 0, max: 0 },
  crashDetectionUs: { min: 100, max: 100 },
} satisfies Partial<Scenario>;

/** A seed and a scenario, which together determine a run. */
export interface SeededSchedule {
  readonly seed: string;
  readonly scenario: Scenario;
}

/**
 * Whether the roles of a scenario without machines are one process, as with `npm start`. Only that can be
 * compacted, or lose its scheduler. Otherwise each role has a machine of its own.
 */
export const isSingleServer = ({ sharesMachine, hasServices, faults }: Scenario): boolean =>
  sharesMachine !== undefined ||
  hasServices === true ||
  faults.some(
    (fault) =>
      fault.kind === 'compaction' ||
      (fault.kind === 'crash' && [CONTROL_MACHINE, SERVER_MACHINE].includes(fault.machine)),
  );

export const faultsOf = ({
  faults,
  machines,
}: Scenario): readonly (PlannedFault | MachineFault)[] => machines?.faults ?? faults;

/** The edges of the named DAG; none if the scenario does not declare it. */
export const dagEdges = ({ dags }: Scenario, dag: DagName | undefined): readonly DagEdge[] =>
  dags.find(({ name }) => name === dag)?.edges ?? [];

/** The node and all nodes that finish before it starts. */
export function nodeAndAncestors(node: NodeId, edges: readonly DagEdge[]): ReadonlySet<NodeId> {
  const found = new Set([node]);
  for (const reached of found) {
    for (const { from, to } of edges) if (to === reached) found.add(from);
  }
  return found;
}

/**
 * The budgets under which no answer counts as large. Production draws that line at 1 KB, but the size of a
 * record depends on the codec, and a seed must mean the same run with either.
 */
export const ALL_ANSWERS_STAY: AnswerBudgets = {
  smallBytes: Number.MAX_SAFE_INTEGER,
  mainBytes: Number.MAX_SAFE_INTEGER,
  spaceBytes: Number.MAX_SAFE_INTEGER,
  allSpacesBytes: Number.MAX_SAFE_INTEGER,
};
