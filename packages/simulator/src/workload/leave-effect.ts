/**
 * The function of accepted invocations and schedules.
 */
import type { ScenarioDag, ScenarioFunction } from '../schedule/scenario.ts';
import { dueNameOf, EFFECT_FUNCTION, effectKeysOf } from '../schedule/service-steps.ts';
import { merge, nowUs, put, work } from '../world/script.ts';

/** Its result tells two runs of one invocation apart, which may have the same id and attempt. */
export const leaveEffect: ScenarioFunction = {
  name: EFFECT_FUNCTION,
  parameters: ['name', 'workMs', 'scheduledAt'],
  *script(name, workMs, scheduledAt) {
    const own = typeof scheduledAt === 'string' ? dueNameOf(String(name), scheduledAt) : name;
    const [count, left, right] = effectKeysOf(String(own));
    const mark = yield* nowUs();
    yield* put(left, mark);
    yield* work(Number(workMs));
    yield* merge(count, { kind: 'counter', add: 1 });
    yield* put(right, mark);
    return mark;
  },
};

/** The value of the wait becomes a part of the name under which `after` leaves its effects. */
export const effectsAroundWait: ScenarioDag = {
  name: 'effectsAroundWait',
  nodes: [
    { id: 'before', function: EFFECT_FUNCTION },
    { id: 'ok', wait: {} },
    { id: 'after', function: EFFECT_FUNCTION },
  ],
  edges: [
    { from: 'before', to: 'ok', parameter: 'question' },
    { from: 'ok', to: 'after', parameter: 'scheduledAt' },
  ],
};
