/** The HTTP status that an endpoint has sent for a run, by the rules of docs/reference/endpoints.md. Pure. */
import type { DagDetail, InvocationStatus, Problem } from '@stormglass/contract';
import { ownMemberOf } from '@stormglass/core';
import { memberAt } from '../../base/blocks/preview.ts';

export interface StatusEvidence {
  /** The version of the DAG that ran. Absent for a function, or if the history no longer has it. */
  readonly dag?: Pick<DagDetail, 'sinks' | 'respondWith'> | undefined;
  /** The beginning of the JSON text of the response that was rolled back, from the run's trace. */
  readonly rolledBack?: string | undefined;
}

/** Whether the status is in the run's trace only. */
export const needsTrace = (run: InvocationStatus): boolean =>
  run.wasAwaited === true && run.error?.type === 'rolled-back';

/** A run that has sent a request before it met the field keeps the block's own error. */
const isFaultOfRequest = (error: Problem): boolean =>
  (error.type === 'invalid-request' && error['parameter'] !== undefined) ||
  (memberAt(error, ['error', 'code']) === 'bad-field' &&
    ['missing-in-request', 'unfit-in-request'].includes(
      String(memberAt(error, ['error', 'cause', 'code'])),
    ));

function statusInText(beginning = ''): number | undefined {
  const stated = /^\{"statusCode":"?(?<code>\d{3})\b/u.exec(beginning)?.groups?.['code'];
  return stated === undefined ? undefined : Number(stated);
}

function statusOfResult(result: unknown): number {
  if (result === undefined) return 204;
  const stated = ownMemberOf(result, 'statusCode');
  if (stated === undefined) return 200;
  return Number(stated) >= 200 && Number(stated) <= 599 ? Number(stated) : 500;
}

function statusOfSuccess(run: InvocationStatus, dag: StatusEvidence['dag']): number | undefined {
  const { result, results, resultPreview } = run;
  const { respondWith, sinks = [] } = dag ?? {};
  if (resultPreview !== undefined) {
    if (respondWith?.length === 0 || !resultPreview.startsWith('{')) return 200;
    const mayBeData = respondWith !== undefined && respondWith.length < sinks.length;
    return mayBeData ? undefined : statusInText(resultPreview);
  }
  if (respondWith === undefined)
    return result === undefined && results !== undefined ? 200 : statusOfResult(result);
  const bySink = results ?? (result === undefined ? {} : { [sinks[0] ?? '']: result });
  const [responder, other] = respondWith.filter((node) => Object.hasOwn(bySink, node));
  if (responder !== undefined && other === undefined) return statusOfResult(bySink[responder]);
  return (result ?? results) === undefined && result !== null ? 204 : 200;
}

/**
 * `undefined` while the run is in progress, for a run without a caller, or if the history cannot tell. The
 * endpoint's settings are no evidence, because they may have changed since the run.
 */
export function sentStatusOf(
  run: InvocationStatus,
  { dag, rolledBack }: StatusEvidence = {},
): number | undefined {
  const { status, error, wasAwaited } = run;
  if (run.retryOf !== undefined) return undefined;
  if (wasAwaited === false || status === 'suspended' || run.waitedMs !== undefined) return 202;
  if (wasAwaited === undefined) return undefined;
  if (error === undefined)
    return run.dag !== undefined && dag === undefined ? undefined : statusOfSuccess(run, dag);
  if (error.type === 'rolled-back') return statusInText(rolledBack);
  if (isFaultOfRequest(error)) return 400;
  return error.status === 503 ? 503 : 500;
}
