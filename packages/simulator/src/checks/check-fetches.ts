/**
 * A run sends each of its requests once, and every attempt gets the response to it
 * (docs/protocol.md#requests-of-functions). A drawn run requests no URL twice.
 */
import { parseCallAddress } from '@stormglass/core';
import type { SimHistory } from '../history/history.ts';
import type { Violation } from './violation.ts';

export function checkFetches(history: SimHistory): readonly Violation[] {
  const violations: Violation[] = [];
  /** The run and the URL → the body of the response. */
  const responses = new Map<string, string>();
  for (const entry of history) {
    if (entry.kind === 'outbound') {
      const { invocation, url, body } = entry;
      if (responses.has(`${invocation} ${url}`))
        violations.push({ kind: 'sent-twice', sentence: `${invocation} has sent ${url} again` });
      else responses.set(`${invocation} ${url}`, body);
    } else if (entry.kind === 'fetched') {
      const { call, url, body } = entry;
      const response = responses.get(`${parseCallAddress(call)?.invocation} ${url}`);
      if (response === body) continue;
      const sentence = `${call} got "${body}" for ${url}, whose response was ${response ?? 'never made'}`;
      violations.push({ kind: 'wrong-response', sentence });
    }
  }
  return violations;
}
