/**
 * Checks an experiment and derives everything that its sessions share.
 */
import {
  type Experiment,
  type FixedDraw,
  handlerRunsOf,
  type LabDag,
  type LabFunction,
  type LabRun,
  MAIN_RUN,
  onFailureOfRun,
  whyUnplayable,
} from '@stormglass/contract/lab';
import {
  type ConsistencyLevel,
  type Dag,
  describeDagProblem,
  type FunctionDefinition,
  isKey,
  type Key,
  must,
  type NodeId,
  type OnFailure,
  checkHandler,
  requestsPortOf,
  topologicalOrder,
  hasDefault,
  hasWaits,
  isFlow,
  signaturesOf,
  validateDag,
  type WorkerId,
} from '@stormglass/core';
import {
  type Argument,
  type ArgumentMap,
  HashRing,
  type InvocationRequest,
  type Ownership,
} from '@stormglass/runtime';
import { type InitialData, initialDataOf } from './initial-data.ts';
import type { LabCode } from './lab-session.ts';

export interface RunPlan {
  readonly name: string;
  readonly dag: Dag;
  readonly level: ConsistencyLevel;
  readonly request: Pick<InvocationRequest, 'target' | 'arguments' | 'store'>;
  readonly placement: ReadonlyMap<NodeId, WorkerId>;
  readonly retryPlacements: readonly ReadonlyMap<NodeId, WorkerId>[];
  readonly continues: string | undefined;
  readonly hasWaits: boolean;
  /** Absent for a run of `onFailure` itself, which `handles` the run that it continues. */
  readonly onFailure: OnFailure | undefined;
  readonly handles: string | undefined;
  /** Its handler has the port `requests`. */
  readonly logsRequests: boolean;
  /** The JSON text of the arguments, in the shape of a request. */
  readonly argumentsText: string;
}

export interface Definitions {
  readonly functions: ReadonlyMap<string, FunctionDefinition>;
  readonly dags: ReadonlyMap<string, Dag>;
}

export interface Program extends Definitions {
  readonly workers: readonly WorkerId[];
  readonly ring: Ownership;
  /** Key → the number of its nodes, if that is above 1. */
  readonly replicas: ReadonlyMap<Key, number>;
  readonly runs: readonly RunPlan[];
  readonly data: InitialData;
  readonly indexes: NonNullable<Experiment['indexes']>;
  readonly stamps: Experiment['stamps'];
  /** Whether a call may be skipped, retried or nested. */
  readonly hasFlows: boolean;
  readonly mayCancel: boolean;
  readonly hasLateNotices: boolean;
  readonly splitsUpdates: boolean;
  readonly seed: string;
  readonly fixedDraws: readonly FixedDraw[];
  readonly answers: ReadonlyMap<string, unknown>;
  readonly resumes: ReadonlyMap<string, unknown>;
  readonly responses: NonNullable<Experiment['responses']>;
}

/** A run lacks an argument that its function requires. */
export class MissingArgumentError extends Error {}

function demand(isMet: boolean, problem: string): asserts isMet {
  if (!isMet) throw new Error(problem);
}

function demandDistinct(names: readonly string[], noun: string): void {
  const repeated = names.find((name, index) => names.indexOf(name) !== index);
  demand(repeated === undefined, `Two ${noun} are named ${repeated}.`);
}

/** The setups of one search share their functions and their ring, which take long to make. */
const definedFunctions = new WeakMap<LabFunction, FunctionDefinition>();
const rings = new WeakMap<readonly string[], HashRing>();

function definitionOf(source: LabFunction, code: LabCode): FunctionDefinition {
  const known = definedFunctions.get(source);
  if (known !== undefined) return known;
  const defined = code.defineFunction({ ...source, version: source.version ?? 1 });
  if (!defined.ok) {
    const { detail, file, line } = defined.failure;
    const position = line === undefined ? '' : ` (line ${line} of ${file ?? 'its source'})`;
    throw new Error(`The function ${source.name} cannot run${position}: ${detail}`);
  }
  definedFunctions.set(source, defined.value);
  return defined.value;
}

/** Throws an error that names the first problem. */
export function programOf(experiment: Experiment, code: LabCode): Program {
  const refusal = whyUnplayable(experiment.functions, [experiment.dag, ...experiment.dags]);
  if (refusal !== undefined) throw new Error(refusal);
  const { workers, storages, dag, placement, seed } = experiment;
  const functions = new Map(
    experiment.functions.map((source) => [source.name, definitionOf(source, code)]),
  );

  const dags = new Map([...experiment.dags, dag].map((one) => [one.name, dagOf(one)]));
  for (const subDag of dags.values()) checkDag(subDag, { functions, dags });
  const handlers = handlerRunsOf(experiment);
  const runs: LabRun[] = [
    { name: MAIN_RUN, dag: dag.name, arguments: experiment.arguments, placement },
    ...experiment.runs,
    ...handlers,
  ];
  demandDistinct(
    runs.map(({ name }) => name),
    'runs',
  );
  demandDistinct([...workers, ...storages], 'machines');
  for (const worker of [
    ...Object.keys(experiment.caches),
    ...(experiment.retryPlacements ?? []).flatMap((retry) => Object.values(retry)),
    ...runs.flatMap((run) => Object.values(run.placement ?? {})),
  ]) {
    demand(
      workers.includes(worker),
      `There is no worker ${worker}. The workers are ${workers.join(', ')}.`,
    );
  }
  for (const [index, { name, continues }] of runs.entries()) {
    const isKnown =
      continues === undefined || runs.slice(0, index).some((run) => run.name === continues);
    demand(isKnown, `The run ${name} continues ${continues}, which is not listed before it.`);
  }
  return {
    functions,
    dags,
    workers,
    seed,
    fixedDraws: experiment.random ?? [],
    answers: new Map(Object.entries(experiment.answers ?? {})),
    resumes: new Map(Object.entries(experiment.resumes ?? {})),
    responses: experiment.responses ?? [],
    stamps: experiment.stamps,
    hasFlows:
      dags.values().some(isFlow) ||
      experiment.functions.some((fn) => JSON.stringify(fn).includes('invoke')),
    mayCancel: experiment.functions.some((fn) => JSON.stringify(fn).includes('cancel')),
    hasLateNotices: experiment.setup?.hasLateNotices ?? false,
    splitsUpdates: experiment.setup?.splitsUpdates ?? false,
    ...storageOf(experiment),
    runs: runs.map((run, index) => planRun(run, index, experiment, { functions, dags }, handlers)),
    indexes: experiment.indexes ?? [],
    data: initialDataOf({ ...experiment, caches: cachesOf(experiment) }),
  };
}

function storageOf({
  storages,
  replicas: wanted = [],
}: Experiment): Pick<Program, 'ring' | 'replicas'> {
  const ring = rings.get(storages) ?? new HashRing(storages);
  rings.set(storages, ring);
  for (const { key, count } of wanted) {
    demand(
      count <= storages.length,
      `${count} replicas of ${key} need ${count} storage nodes. Add to ${storages.join(', ')}.`,
    );
  }
  const replicas = new Map(wanted.flatMap(({ key, count }) => (count > 1 ? [[key, count]] : [])));
  if (replicas.size === 0) return { ring, replicas };
  const ownerOf: Ownership['ownerOf'] = (keyspace, key) =>
    keyspace === 'user' && replicas.has(key)
      ? must(storages[0], 'a storage node')
      : ring.ownerOf(keyspace, key);
  return { ring: { nodes: storages, ownerOf }, replicas };
}

function cachesOf({ caches, setup, workers }: Experiment): Experiment['caches'] {
  if (setup === undefined || Object.keys(caches).length > 0) return caches;
  return Object.fromEntries(
    Object.entries(setup.caches).filter(([worker]) => workers.includes(worker)),
  );
}

const dagOf = ({ name, version = 1, nodes, edges, timeoutMs, onFailure }: LabDag): Dag => ({
  name,
  version,
  nodes,
  edges,
  timeoutMs,
  onFailure,
});

function checkDag({ name, nodes, edges }: Dag, { functions, dags }: Definitions): void {
  demand(nodes.length > 0, `The DAG ${name} has no nodes.`);
  const [problem] = validateDag(
    { name, nodes, edges },
    (id) => functions.get(id),
    (id) => dags.get(id),
  );
  if (problem !== undefined)
    throw new Error(`The DAG ${name} cannot run: ${describeDagProblem(problem)}`);
}

function dagOfRun(run: LabRun, { functions, dags }: Definitions): Dag {
  const name = run.dag ?? run.function;
  demand(name !== undefined, `The run ${run.name} names neither a DAG nor a function.`);
  const alone = { name, version: 1, nodes: [{ id: name, function: name }], edges: [] };
  const dag = run.dag === undefined ? functions.get(name) && alone : dags.get(name);
  demand(
    dag !== undefined,
    `The run ${run.name} needs ${name}, which the experiment does not have.`,
  );
  return dag;
}

function planRun(
  run: LabRun,
  index: number,
  experiment: Experiment,
  definitions: Definitions,
  handlers: readonly LabRun[],
): RunPlan {
  const dag = dagOfRun(run, definitions);
  const isHandler = handlers.includes(run);
  const onFailure = isHandler ? undefined : onFailureOfRun(experiment, run);
  if (handlers.some(({ continues }) => continues === run.name)) {
    const refusal = checkHandler(onFailure, signaturesIn(definitions));
    demand(refusal === undefined, `${dag.name} cannot run: ${refusal?.detail}`);
  }
  for (const node of Object.keys({ ...run.arguments, ...run.placement })) {
    demand(
      dag.nodes.some(
        ({ id, each }) => id === node || (each !== undefined && node.startsWith(`${id}#`)),
      ),
      `The run ${run.name} has no node ${node}.`,
    );
  }
  return {
    name: run.name,
    dag,
    level: run.level ?? experiment.level,
    continues: run.continues,
    onFailure,
    handles: isHandler ? run.continues : undefined,
    logsRequests: requestsPortOf(onFailure, signaturesIn(definitions)) !== undefined,
    argumentsText: argumentsTextOf(run, dag, experiment),
    hasWaits: hasWaits(dag, (name) => definitions.dags.get(name)),
    placement: place(dag, run, experiment, index),
    retryPlacements: (run.name === MAIN_RUN ? (experiment.retryPlacements ?? []) : []).map(
      (placement) => place(dag, { ...run, placement }, experiment, index),
    ),
    request: {
      target: run.dag === undefined ? { function: dag.name } : { dag: dag.name },
      arguments: isHandler ? new Map() : bindArguments(dag, run, definitions),
      store: run.name === MAIN_RUN ? experiment.store : undefined,
    },
  };
}

/** A node follows an upstream node that has no follower yet. Every other branch takes the next worker. */
function place(
  dag: Dag,
  run: LabRun,
  { workers, setup }: Experiment,
  firstBranch: number,
): Map<NodeId, WorkerId> {
  const chosen = Object.entries(setup?.placements[run.name] ?? {});
  const fixed = new Map([
    ...chosen.filter(([, worker]) => workers.includes(worker)),
    ...Object.entries(run.placement ?? {}),
  ]);
  const placement = new Map<NodeId, WorkerId>();
  const followed = new Set<NodeId>();
  let branch = firstBranch;
  for (const node of topologicalOrder(dag)) {
    const upstream = dag.edges.find(({ from, to }) => to === node && !followed.has(from))?.from;
    const worker =
      upstream === undefined ? workers[branch % workers.length] : placement.get(upstream);
    if (upstream === undefined) branch += 1;
    else followed.add(upstream);
    placement.set(node, fixed.get(node) ?? must(worker, 'a worker'));
  }
  for (const [id, worker] of Object.entries(run.placement ?? {})) placement.set(id, worker);
  return placement;
}

const signaturesIn = ({ functions, dags }: Definitions) =>
  signaturesOf(
    (name) => functions.get(name),
    (name) => dags.get(name),
  );

/** A function that is opened alone is the only node of a DAG with its name and its `onFailure`. */
function argumentsTextOf(run: LabRun, { name, nodes }: Dag, { functions }: Experiment): string {
  const isWrapped =
    nodes.every((node) => node.id === name && node.function === name) &&
    functions.some((fn) => fn.name === name && fn.onFailure !== undefined);
  const byNode = Object.entries(run.arguments).filter(([, own]) => Object.keys(own).length > 0);
  const isAlone = run.dag === undefined || isWrapped;
  return JSON.stringify(isAlone ? (byNode[0]?.[1] ?? {}) : Object.fromEntries(byNode));
}

function bindArguments(dag: Dag, run: LabRun, definitions: Definitions): ArgumentMap {
  const signatureOf = signaturesIn(definitions);
  const byNode = new Map(Object.entries(run.arguments));
  return new Map(
    dag.nodes.map((node) => {
      const { parameters } = must(signatureOf(node), 'the signature of a valid node');
      const fromEdges = new Set(
        dag.edges.filter(({ to }) => to === node.id).map(({ parameter }) => parameter),
      );
      const bound = new Map<string, Argument>();
      for (const [name, value] of Object.entries(byNode.get(node.id) ?? {})) {
        if (value === undefined) continue;
        demand(
          parameters.some((known) => known.name === name),
          `${node.id} has no parameter ${name}.`,
        );
        demand(!fromEdges.has(name), `${name} of ${node.id} already gets its value from an edge.`);
        bound.set(name, argumentOf(value, `${node.id}.${name}`));
      }
      for (const { name, required } of parameters) {
        if (required && !bound.has(name) && !fromEdges.has(name) && !hasDefault(node, name))
          throw new MissingArgumentError(`${node.id} needs a value for ${name}.`);
      }
      return [node.id, bound];
    }),
  );
}

function argumentOf(value: unknown, parameter: string): Argument {
  const hasRef = typeof value === 'object' && value !== null && '$ref' in value;
  if (!hasRef || Object.keys(value).length > 1) return { value: JSON.stringify(value) };
  const ref = value.$ref;
  demand(typeof ref === 'string' && isKey(ref), `"$ref" of ${parameter} must be a key.`);
  return { ref };
}
