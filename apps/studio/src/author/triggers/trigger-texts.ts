/** Short texts about a trigger and its runs. Pure. */
import type { InvocationStatus, TriggerDetail } from '@stormglass/contract';
import type { Subject } from '../../base/address/addresses.ts';
import { ageText } from '../../base/text/format-amount.ts';
import { scheduleText } from '../../base/text/schedule-text.ts';

export type TriggerKind = 'http' | 'schedule' | 'key';

export function kindOf({ http, key }: TriggerDetail): TriggerKind {
  if (key !== undefined) return 'key';
  return http === undefined ? 'schedule' : 'http';
}

export const targetOf = (trigger: Pick<TriggerDetail, 'dag' | 'function'>): Subject =>
  trigger.dag === undefined
    ? { kind: 'function', name: trigger.function ?? '' }
    : { kind: 'dag', name: trigger.dag };

export const targetText = ({ kind, name }: Subject): string =>
  kind === 'dag' ? name : `${name}()`;

/** `POST /orders`, `weekdays 07:00`, `keys order:…` */
export function triggerText({ http, schedule, key }: TriggerDetail, now: Date): string {
  if (key !== undefined) return key.prefix === '' ? 'all keys' : `keys ${key.prefix}…`;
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

/** The status that the caller got; `undefined` while the run goes on, or if a list cut its result. */
export function httpStatusOf(run: InvocationStatus): number | undefined {
  const { status, error, result, results, resultPreview } = run;
  if (status === 'running' || status === 'suspended') return undefined;
  if (error !== undefined) return error.status === 503 ? 503 : 500;
  if (resultPreview !== undefined) {
    const stated = /^\{"statusCode":"?(?<code>\d{3})/u.exec(resultPreview)?.groups?.['code'];
    if (stated !== undefined) return Number(stated);
    return resultPreview.startsWith('{') ? undefined : 200;
  }
  if (result === undefined && results === undefined) return 204;
  if (typeof result !== 'object' || result === null || !('statusCode' in result)) return 200;
  const code = Number(result.statusCode);
  return code >= 200 && code <= 599 ? code : 500;
}
