/**
 * The function of accepted invocations and schedules.
 */
import type { ScenarioFunction } from '../schedule/scenario.ts';
import { dueNameOf, EFFECT_FUNCTION, effectKeysOf } from '../schedule/service-steps.ts';
import { merge, nowUs, put, work } from '../world/script.ts';

/** Its result tells two runs of one invocation apart, which may have the same id and attempt. */
export const leaveEffect: ScenarioFunction = {
  name: EFFECT_FUNCTION,
  isOfServices: true,
  parameters: ['name', 'workMs', 'scheduledAt', 'fails'],
  *script(name, workMs, scheduledAt, fails) {
    const own = typeof scheduledAt === 'string' ? dueNameOf(String(name), scheduledAt) : name;
    const [count, left, right] = effectKeysOf(String(own));
    const mark = yield* nowUs();
    yield* put(left, mark);
    yield* work(Number(workMs));
    yield* merge(count, { kind: 'counter', add: 1 });
    yield* put(right, mark);
    if (fails === true) throw new Error('Planned.');
    return mark;
  },
};
