/**
 * The steps of clients as calls of the controller's services, which the server's routes would make.
 */
import {
  type Batch,
  type BoundRequest,
  changeAdding,
  isoTimeOf,
  keyValueOf,
  type NamedBody,
} from '@stormglass/control';
import { fail, type Result, succeed } from '@stormglass/core';
import type { Services } from '../machines/sim-services.ts';
import { dagOf, definitionOf } from '../schedule/definitions.ts';
import {
  type AcceptStep,
  type BatchStep,
  type ChangeStep,
  EFFECT_FUNCTION,
  SERVICE_KEYS,
  type ScheduleStep,
} from '../schedule/service-steps.ts';
import { leaveEffect } from '../workload/leave-effect.ts';

const KEYS_OF_BATCH = 3;

export const valuesOf = (values: object) =>
  new Map(Object.entries(values).map(([name, value]) => [name, { value: JSON.stringify(value) }]));

export function submit({ invocations }: Services, step: AcceptStep, isAsync: boolean) {
  const request: BoundRequest = {
    target: { kind: 'function', name: EFFECT_FUNCTION },
    arguments: new Map([[EFFECT_FUNCTION, valuesOf({ name: step.name, workMs: step.workMs })]]),
    consistency: step.level,
    trace: false,
  };
  const identity = step.hasKey ? { key: step.name, digests: new Map() } : undefined;
  return invocations.submit(succeed(request), identity, isAsync);
}

export const scheduleOf = (
  { name, level, workMs, due, fails = false }: ScheduleStep,
  nowMs: number,
): NamedBody => ({
  name,
  function: EFFECT_FUNCTION,
  schedule: 'everyMs' in due ? due : { at: isoTimeOf(nowMs + due.onceInMs) },
  arguments: { name, workMs, fails },
  consistency: level,
  enabled: true,
});

/** Nothing runs these triggers, functions and DAGs. Each has its version as its timeout or its argument. */
const triggerOf = (name: string, version: number, target = EFFECT_FUNCTION): NamedBody => ({
  name,
  function: target,
  schedule: { everyMs: 60_000 },
  arguments: { workMs: version },
  enabled: false,
});

const functionOf = (name: string, version: number) => ({
  ...definitionOf(leaveEffect),
  name,
  source: `${version}`,
  timeoutMs: version,
});

function versionOfTrigger({ triggers }: Services, name: string): number | null {
  const trigger = triggers.get(name);
  return trigger === undefined ? null : Number(triggers.bodyOf(trigger).arguments?.['workMs']);
}

/** An API key never changes, so each version is a key of its own. Oldest first. */
const apiKeysOf = ({ apiKeys }: Services, name: string) =>
  apiKeys
    .all()
    .filter((key) => key.name?.startsWith(`${name} `))
    .map((key) => ({ id: key.id, version: Number(key.name?.slice(name.length)) }))
    .toSorted((a, b) => a.version - b.version);

async function removeApiKeys(services: Services, name: string): Promise<Result<unknown>> {
  let removed: Result<unknown> = fail({ type: 'api-key-not-found', detail: name });
  for (const { id } of apiKeysOf(services, name)) {
    removed = await services.apiKeys.remove(id);
    if (!removed.ok) break;
  }
  return removed;
}

export function change(services: Services, step: ChangeStep): Promise<Result<unknown>> {
  const { triggers, catalog } = services;
  const { name, version } = step;
  if (step.subject === 'API key')
    return version === null
      ? removeApiKeys(services, name)
      : services.apiKeys.create({ name: `${name} ${version}`, functions: [EFFECT_FUNCTION] });
  if (step.subject === 'trigger')
    return version === null ? triggers.remove(name) : triggers.put(triggerOf(name, version));
  return version === null
    ? catalog.remove('function', name)
    : catalog.putFunction(functionOf(name, version));
}

/** The version in this machine's copy; `undefined` while the machine refuses to use the copy. */
export function copyOf(
  services: Services,
  { subject, name }: Pick<ChangeStep, 'subject' | 'name'>,
): number | null | undefined {
  if (subject === 'function') return services.catalog.functions.named(name)?.timeoutMs ?? null;
  if (subject === 'API key')
    return services.apiKeys.isCurrent
      ? (apiKeysOf(services, name).at(-1)?.version ?? null)
      : undefined;
  return services.triggers.isCurrent ? versionOfTrigger(services, name) : undefined;
}

/** The batch of a step, and the versions that its parts have now. */
export async function planBatch(services: Services, { name, version, endsWith }: BatchStep) {
  const { catalog, cluster } = services;
  const keyNames = Array.from({ length: KEYS_OF_BATCH }, (_, at) => `${SERVICE_KEYS}${name}/${at}`);
  const keys = await Promise.all(
    keyNames.map(async (key) => ({
      draft: { key, value: `${version}` },
      before: keyValueOf(key, await cluster.gateway.get(key)),
    })),
  );
  const names = [`${name}Left`, `${name}Right`];
  const functions = names.map((functionName) => ({
    draft: functionOf(functionName, version),
    before: catalog.functions.named(functionName),
  }));
  const nodes = names.map((functionName) => ({ id: functionName, function: functionName }));
  const draft = { ...dagOf({ name, nodes, edges: [] }), timeoutMs: version };
  const dag = { draft, before: catalog.dags.named(name) };
  const triggers =
    endsWith === 'dag'
      ? []
      : names.map((functionName) => triggerOf(functionName, version, functionName));
  const deploy = { functions: [], dags: [], triggers: [] };
  const history = endsWith === 'history' ? await changeAdding(cluster, deploy) : undefined;
  const batch: Batch = { keys, functions, dags: [dag], triggers, history };
  const versions: (readonly [part: string, version: number | null])[] = [
    ...keys.map(
      ({ draft: { key }, before }) => [key, before ? Number(before.value) : null] as const,
    ),
    ...[...functions, dag].map((one) => [one.draft.name, one.before?.timeoutMs ?? null] as const),
    ...triggers.map(
      (trigger) => [`trigger ${trigger.name}`, versionOfTrigger(services, trigger.name)] as const,
    ),
  ];
  return { batch, versions };
}
