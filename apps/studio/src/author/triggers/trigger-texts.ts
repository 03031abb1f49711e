/** Short texts about a trigger and its runs. Pure. */
import type { DagDetail, InvocationStatus, TriggerDetail } from '@stormglass/contract';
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

/**
 * The status that the caller got; `undefined` while the run continues, or if it cannot be told from a list.
 * @param dag today's version of the run's DAG
 */
export function httpStatusOf(run: InvocationStatus, dag?: DagDetail): number | undefined {
  const { status, error, result, results, resultPreview } = run;
  if (status === 'running' || status === 'suspended') return undefined;
  if (error !== undefined) return error.status === 503 ? 503 : 500;
  if (dag?.respondWith !== undefined) {
    if (run.dagVersion !== dag.version) return undefined;
    const hasResult = (resultPreview ?? results) !== undefined || result !== undefined;
    if (dag.respondWith.length === 0) return hasResult ? 200 : 204;
    if (dag.sinks.length > 1) return undefined;
  }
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
