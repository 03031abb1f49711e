/**
 * The steps that leave notes as calls of the controller's services.
 */
import { type Result, succeed } from '@stormglass/core';
import type { Services } from '../machines/sim-services.ts';
import { type NoteStep, type StartStep, watchKeysOf } from '../schedule/note-steps.ts';
import { copier, starter } from '../workload/note-functions.ts';

function start({ invocations }: Services, step: StartStep): Promise<Result<unknown>> {
  const { name, runs, fails, afterMs = null } = step;
  const values = Object.entries({ name, runs, fails, afterMs }).map(
    ([parameter, value]) => [parameter, { value: JSON.stringify(value) }] as const,
  );
  const request = {
    target: { kind: 'function', name: starter.name },
    arguments: new Map([[starter.name, new Map(values)]]),
    consistency: step.level,
    trace: false,
  } as const;
  return invocations.submit(succeed(request), undefined, step.isAsync);
}

export function sendNoteStep(services: Services, step: NoteStep): Promise<Result<unknown>> {
  if (step.do === 'start') return start(services, step);
  const { name } = step;
  const [key] = watchKeysOf(name);
  if (step.do === 'touch')
    return services.cluster.gateway.write({
      key,
      value: step.version === null ? null : `${step.version}`,
    });
  return services.triggers.put({
    name,
    function: copier.name,
    key: { prefix: `${key}/` },
    arguments: { name, workMs: step.workMs },
    consistency: step.level,
  });
}
