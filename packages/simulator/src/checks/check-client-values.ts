/**
 * Checks where the values of clients' gets and scans come from. The independent checkers do not get these
 * reads, because one may begin before a cluster start and end after it.
 */
import type { RecordedHistory } from '@stormglass/checker';
import { siblingsOf } from '@stormglass/core';
import type { SimHistory } from '../history/history.ts';
import { abandonedAttempts } from './recorded-invocations.ts';
import { keyOfName } from './starts-in-history.ts';
import type { Violation } from './violation.ts';

/** A client gets only values that were written, by a write that has not failed. */
export function checkClientValues(
  history: SimHistory,
  recorded: RecordedHistory,
): readonly Violation[] {
  const outcomes = outcomesOfValues(recorded);
  return history.flatMap((entry) =>
    entry.kind === 'found'
      ? [...entry.capsules].flatMap(([key, capsule]) =>
          siblingsOf(capsule).flatMap(({ value }): readonly Violation[] => {
            const mayHaveEffect = outcomes.get(`${key} ${value}`);
            if (mayHaveEffect === true) return [];
            const got = `Client ${entry.client} got ${value} at ${key}`;
            return mayHaveEffect === undefined
              ? [{ kind: 'thin-air', key, sentence: `${got}, which nobody has written` }]
              : [{ kind: 'failed-read', key, sentence: `${got}, although its write has failed` }];
          }),
        )
      : [],
  );
}

/** Key and value → whether any write of it may have taken effect. */
function outcomesOfValues({
  invocations,
  sessions,
}: RecordedHistory): ReadonlyMap<string, boolean> {
  const abandoned = abandonedAttempts(invocations);
  const outcomes = new Map<string, boolean>();
  for (const session of sessions) {
    const isAbandoned =
      session.kind === 'function' && abandoned.has(`${session.invocation}.${session.attempt}`);
    for (const operation of session.operations) {
      if (operation.kind !== 'write' || operation.text === undefined) continue;
      const hasFailed =
        operation.status === undefined ? isAbandoned : operation.status === 'failed';
      const value = `${keyOfName(operation.key)} ${operation.text}`;
      outcomes.set(value, outcomes.get(value) === true || !hasFailed);
    }
  }
  return outcomes;
}
