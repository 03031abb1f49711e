/**
 * The functions and DAGs of a scenario, as the registry takes them.
 */
import type { FunctionDefinition } from '@stormglass/core';
import type { ScenarioDag, ScenarioFunction } from './scenario.ts';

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
}: ScenarioFunction): FunctionDefinition => ({
  name,
  version: 0,
  language: 'javascript',
  source: '',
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
  edges: [...edges],
  ...(onFailure && { onFailure }),
  ...(limits && { limits: [...limits] }),
  ...(onMismatch && { onMismatch }),
  ...(runName && { runName }),
  version: 0,
});
