/**
 * A run sends each of its requests once for each retry, and every attempt gets those responses in turn
 * (docs/internals/runs.md#requests-of-functions). A retry may reuse the response of a POST instead. A drawn
 * call requests no URL twice, and none of another node. Payments have rules of their own.
 */
import { parseCallAddress } from '@stormglass/core';
import type { SimHistory } from '../history/history.ts';
import { retryOf } from '../workload/drawn-plan.ts';
import { PAYMENTS_URL } from '../world/payments.ts';
import type { Violation } from './violation.ts';

export function checkFetches(history: SimHistory): readonly Violation[] {
  const violations: Violation[] = [];
  /** The run and the URL → the bodies of the responses. */
  const responses = new Map<string, string[]>();
  /** The run → its highest retry so far. */
  const retries = new Map<string | undefined, number>();
  /** The attempt and the URL → the index of the last response that it got. */
  const turns = new Map<string, number>();
  for (const entry of history) {
    if (entry.kind === 'called' && retryOf(entry.call) > 0) {
      const invocation = parseCallAddress(entry.call)?.invocation;
      retries.set(invocation, Math.max(retries.get(invocation) ?? 0, retryOf(entry.call)));
    } else if (entry.kind === 'outbound') {
      const { invocation, url, body } = entry;
      const bodies = responses.get(`${invocation} ${url}`) ?? [];
      if (bodies.length > (retries.get(invocation) ?? 0))
        violations.push({ kind: 'sent-twice', sentence: `${invocation} has sent ${url} again` });
      else responses.set(`${invocation} ${url}`, [...bodies, body]);
    } else if (entry.kind === 'fetched' && entry.url !== PAYMENTS_URL) {
      const { call, url, body } = entry;
      const { invocation, attempt } = parseCallAddress(call) ?? {};
      const bodies = responses.get(`${invocation} ${url}`) ?? [];
      const turn = bodies.indexOf(body);
      const last = turns.get(`${invocation}.${attempt} ${url}`) ?? -1;
      turns.set(`${invocation}.${attempt} ${url}`, turn);
      const isReused = entry.isPost === true && turn >= 0 && turn === last;
      if ((last < turn || isReused) && turn <= retryOf(call)) continue;
      const sentence = `${call} got "${body}" for ${url}, whose response was ${bodies[last + 1] ?? 'never made'}`;
      violations.push({ kind: 'wrong-response', sentence });
    }
  }
  return violations;
}
