/**
 * The functions and DAGs of a scenario, as the registry takes them.
 */
import type { DagEdge, FunctionDefinition } from '@stormglass/core';
import type { Scenario, ScenarioDag, ScenarioFunction } from './scenario.ts';

const FUNCTION_TIMEOUT_MS = 10_000;
/** A pause that outlasts the timeout of a function. */
export const PROCESS_PAUSE_MS = FUNCTION_TIMEOUT_MS + 2_000;
const FUNCTION_MEMORY_MB = 64;

export const definitionOf = ({
  name,
  parameters,
  required = [],
  usesCloud = true,
  needs,
  limits,
  onMismatch,
  idempotencyKeys,
  source = '',
}: ScenarioFunction): FunctionDefinition => ({
  name,
  version: 0,
  language: 'javascript',
  source,
  javascript: '',
  parameters: parameters.map((parameter) => ({
    name: parameter,
    required: required.includes(parameter),
  })),
  ...(usesCloud ? { cloudPosition: parameters.length } : {}),
  ...(needs && { needs }),
  ...(limits && { limits: [...limits] }),
  ...(onMismatch && { onMismatch }),
  ...(idempotencyKeys && { idempotencyKeys }),
  timeoutMs: FUNCTION_TIMEOUT_MS,
  memoryMb: FUNCTION_MEMORY_MB,
});

/** Scenarios let any one edge be enough, which a DAG has to state. */
function withStatedEdges(edges: ScenarioDag['edges']): DagEdge[] {
  if (edges.every(({ when }) => when === undefined)) return [...edges];
  return edges.map((edge) => {
    const incoming = edges.filter(({ to }) => to === edge.to);
    // For the only ordering edge beside required ones, `false` would mean that it is optional.
    const ordering = incoming.filter((one) => one.parameter === undefined && one.required !== true);
    const isOnlyOrder = edge.parameter === undefined && ordering.length === 1;
    return incoming.length < 2 || isOnlyOrder ? edge : { required: false, ...edge };
  });
}

export const dagOf = ({
  name,
  nodes,
  edges,
  onFailure,
  limits,
  onMismatch,
  runName,
}: ScenarioDag) => ({
  name,
  nodes: [...nodes],
  edges: withStatedEdges(edges),
  ...(onFailure && { onFailure }),
  ...(limits && { limits: [...limits] }),
  ...(onMismatch && { onMismatch }),
  ...(runName && { runName }),
  version: 0,
});

/** The analysis of the scenario's scripts. */
export const writtenPrefixesIn =
  ({ functions }: Pick<Scenario, 'functions'>) =>
  ({ name }: FunctionDefinition): readonly string[] =>
    functions.find((declared) => declared.name === name)?.writtenPrefixes ?? [''];
