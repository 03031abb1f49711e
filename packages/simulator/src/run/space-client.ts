/**
 * The requests that clients make to the limited space of a scenario.
 */
import { assert, must, SPACE_LIMITS, type SpaceId, valueOf } from '@stormglass/core';
import type { Gateway, InvocationAnswer, SpaceGateway } from '@stormglass/runtime';
import type { SpaceEntry } from '../history/service-entries.ts';
import { definitionOf } from '../schedule/definitions.ts';
import type { Scenario, SpaceStep } from '../schedule/scenario.ts';
import { COUNTER, perform } from '../workload/drawn-plan.ts';

/** The part of a gateway that the space's clients need. */
export interface SpaceAccess extends Pick<Gateway, 'usageByNode' | 'whenRegistryIsCurrent'> {
  readonly in: (space: SpaceId) => Pick<SpaceGateway, 'register' | 'invokeOnce' | 'scan'>;
}

const SPACE: SpaceId = 'guests';

/** A function that is never called fills the space up to `roomBytes`, with the length of its artifact. */
export async function registerSpace(role: SpaceAccess, { space }: Scenario): Promise<void> {
  const definitions = [definitionOf(perform)];
  if (space?.roomBytes !== undefined) {
    const code = ' '.repeat(SPACE_LIMITS.bytes - space.roomBytes);
    const artifact = { code, map: '', packageBytes: {} };
    definitions.push({ ...definitionOf(perform), name: 'ballast', artifact });
  }
  for (const definition of definitions) {
    const { failure } = await role.in(SPACE).register({ type: 'put-function', definition });
    assert(failure === undefined, `Refused: ${failure?.detail}`);
  }
}

/** Each run puts a key with the name of its step, and counts it under the name of `main`'s counter. */
export async function invokeInSpace(
  role: SpaceAccess,
  step: SpaceStep,
  invocation: string,
): Promise<InvocationAnswer> {
  const plan = [
    { put: step.invocation, value: 'here' },
    { add: COUNTER },
    { workMs: step.workMs },
    { get: COUNTER },
  ];
  // As the server does, since a new controller may still be loading the registry.
  await role.whenRegistryIsCurrent();
  const answer = await role.in(SPACE).invokeOnce({
    invocation,
    target: { function: perform.name },
    arguments: new Map([[perform.name, new Map([['plan', { value: JSON.stringify(plan) }]])]]),
    consistency: step.level,
    identity: { key: step.invocation, digests: new Map() },
    trace: false,
  });
  assert(answer.ok, `The key ${step.invocation} belongs to one step`);
  return answer.value;
}

export async function readSpace(role: SpaceAccess): Promise<Pick<SpaceEntry, 'values' | 'usage'>> {
  const { entries } = await role.in(SPACE).scan({ prefix: '', limit: SPACE_LIMITS.keys });
  const nodes = await role.usageByNode(SPACE);
  const sumOf = (field: 'keys' | 'bytes'): number =>
    nodes.reduce((sum, node) => sum + node[field], 0);
  const values = entries.map(
    ([key, capsule]) => [key, must(valueOf(capsule), 'a scan has no deleted key')] as const,
  );
  return { values, usage: { keys: sumOf('keys'), bytes: sumOf('bytes') } };
}
