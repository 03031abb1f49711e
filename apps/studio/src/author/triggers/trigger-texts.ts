/** Short texts about a trigger and its runs. Pure. */
import type { InvocationStatus, TriggerDetail } from '@stormglass/contract';
import type { Subject } from '../../base/address/addresses.ts';
import { ageText } from '../../base/text/format-amount.ts';
import { scheduleText } from '../../base/text/schedule-text.ts';

export type TriggerKind = 'http' | 'schedule' | 'key' | 'failure';

export function kindOf({ http, key, failure }: TriggerDetail): TriggerKind {
  if (failure !== undefined) return 'failure';
  if (key !== undefined) return 'key';
  return http === undefined ? 'schedule' : 'http';
}

export const targetOf = (trigger: Pick<TriggerDetail, 'dag' | 'function'>): Subject =>
  trigger.dag === undefined
    ? { kind: 'function', name: trigger.function ?? '' }
    : { kind: 'dag', name: trigger.dag };

export const targetText = ({ kind, name }: Subject): string =>
  kind === 'dag' ? name : `${name}()`;

/** The function or DAG whose failures a trigger takes; `undefined` if it takes all. */
export const watchedOf = ({ failure = {} }: TriggerDetail): Subject | undefined =>
  (failure.dag ?? failure.function) === undefined ? undefined : targetOf(failure);

/** `POST /orders`, `weekdays 07:00`, `keys order:…`, `failures of order` */
export function triggerText(trigger: TriggerDetail, now: Date): string {
  const { http, schedule, key, failure } = trigger;
  const watched = watchedOf(trigger);
  if (failure !== undefined) return watched ? `failures of ${targetText(watched)}` : 'all failures';
  if (key !== undefined) {
    const keys = key.prefix === '' ? 'all keys' : `keys ${key.prefix}…`;
    return key.on === undefined ? keys : `${keys} on ${key.on.join(', ')}`;
  }
  return schedule === undefined ? `${http?.method} ${http?.path}` : scheduleText(schedule, now);
}

function distanceText(at: string, now: Date): string {
  const aheadMs = Date.parse(at) - now.getTime();
  const age = ageText(Math.abs(aheadMs));
  if (age === 'now') return age;
  return aheadMs > 0 ? `in ${age}` : `${age} ago`;
}

/** The line below a trigger's name on the canvas. */
export function nearestRunText(
  { enabled, nextRunAt }: TriggerDetail,
  last: InvocationStatus | undefined,
  now: Date,
): string {
  if (!enabled) return 'off';
  const at = nextRunAt ?? last?.startedAt;
  return at === undefined ? 'no run today' : distanceText(at, now);
}
