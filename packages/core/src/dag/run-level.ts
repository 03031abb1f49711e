/**
 * Chooses the level of a run, and keeps a callee from running below the level that it states
 * (docs/reference/levels.md#which-level-a-run-has).
 */
import { type ConsistencyLevel, DEFAULT_LEVEL, isAtLeast } from '../base/consistency-level.ts';
import { fail, type Failure, type Result, succeed } from '../base/failure.ts';
import type { DagName, FunctionName } from '../base/ids.ts';
import type { Dag, FunctionDefinition } from './dag.ts';
import { dagsCalledBy, functionsCalledBy, withSubDags } from './sub-dags.ts';

type LevelledDag = Pick<Dag, 'name' | 'nodes' | 'consistency'>;
type LevelledFunction = Pick<FunctionDefinition, 'name' | 'consistency' | 'levelOrigin'>;

export interface LevelLookup {
  readonly function: (name: FunctionName) => LevelledFunction | undefined;
  readonly dag: (name: DagName) => LevelledDag | undefined;
  /** Replaces {@link DEFAULT_LEVEL} while a cluster has machines with another default. */
  readonly defaultLevel?: ConsistencyLevel | undefined;
}

/** The reason why a run at `level` may not call this function or DAG. */
export function checkCalleeLevel(
  level: ConsistencyLevel,
  kind: 'function' | 'dag',
  { name, consistency }: Pick<LevelledDag, 'name' | 'consistency'>,
): Failure | undefined {
  if (consistency === undefined || isAtLeast(level, consistency)) return undefined;
  const detail =
    `The ${kind === 'dag' ? 'DAG' : kind} ${name} states the level ${consistency}, and would run at ` +
    `${level}, the level of its caller. Set "consistency": "${consistency}" in the caller's request, ` +
    `trigger or DAG, or lower the level of ${name}.`;
  return { type: 'not-serializable', detail, [kind]: name };
}

const functionsIn = (dags: Iterable<LevelledDag>, find: LevelLookup): LevelledFunction[] =>
  [...new Set([...dags].flatMap(functionsCalledBy))].flatMap((name) => find.function(name) ?? []);

/** The level that the DAG's functions state. Those of a sub-DAG with its own level do not count. */
function levelOfFunctions(
  dag: LevelledDag,
  find: LevelLookup,
): Result<ConsistencyLevel | undefined> {
  const unstated = withSubDags(dagsCalledBy(dag), (name) => {
    const inner = find.dag(name);
    return inner?.consistency === undefined ? inner : undefined;
  });
  const functions = functionsIn([dag, ...unstated.values()], find);
  const stating = functions.find(({ consistency }) => consistency !== undefined);
  const level = stating?.consistency;
  const other = functions.find(({ consistency = DEFAULT_LEVEL }) => consistency !== level);
  if (stating === undefined || other === undefined) return succeed(level);
  const detail =
    `The DAG ${dag.name} states no level, and its functions do not agree on one: ${stating.name} states ` +
    `${level}, and ${other.name} ${other.consistency ?? 'none'}. Set "consistency" in the DAG.`;
  return fail({ type: 'invalid-request', detail, dag: dag.name });
}

function checkCallees(level: ConsistencyLevel, dag: LevelledDag, find: LevelLookup) {
  const subDags = [...withSubDags(dagsCalledBy(dag), find.dag).values()];
  return [
    ...subDags.map((inner) => checkCalleeLevel(level, 'dag', inner)),
    ...functionsIn([dag, ...subDags], find).map((one) => checkCalleeLevel(level, 'function', one)),
  ].find((failure) => failure !== undefined);
}

/** The reason why a DAG cannot be saved: its level is unclear, or below that of a callee. */
export function checkDagLevel(dag: LevelledDag, find: LevelLookup): Failure | undefined {
  const stated =
    dag.consistency === undefined ? levelOfFunctions(dag, find) : succeed(dag.consistency);
  return stated.ok ? checkCallees(stated.value ?? DEFAULT_LEVEL, dag, find) : stated.failure;
}

/** The level of a DAG's run: that of its request or trigger, of the DAG, of its functions, or the default. */
export function levelOfDagRun(
  requested: ConsistencyLevel | undefined,
  dag: LevelledDag,
  find: LevelLookup,
): Result<ConsistencyLevel> {
  const named = requested ?? dag.consistency;
  const stated = named === undefined ? levelOfFunctions(dag, find) : succeed(named);
  const level = stated.ok ? stated.value : migratedLevelOf(dag, find);
  if (level === undefined) return stated.ok ? succeed(find.defaultLevel ?? DEFAULT_LEVEL) : stated;
  const refusal = checkCallees(level, dag, find);
  return refusal === undefined ? succeed(level) : fail(refusal);
}

/** A stored DAG that nobody has had the chance to give a level runs at the level that its flushes need. */
const migratedLevelOf = (dag: LevelledDag, find: LevelLookup): ConsistencyLevel | undefined =>
  functionsIn([dag, ...withSubDags(dagsCalledBy(dag), find.dag).values()], find).find(
    ({ levelOrigin }) => levelOrigin === 'migration',
  )?.consistency;

/** The level of a function's run: that of its request or trigger, of the function, or the default. */
export const levelOfFunctionRun = (
  requested: ConsistencyLevel | undefined,
  definition: Pick<LevelledFunction, 'consistency'> | undefined,
  defaultLevel = DEFAULT_LEVEL,
): ConsistencyLevel => requested ?? definition?.consistency ?? defaultLevel;
