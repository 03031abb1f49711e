/**
 * The invariants of every simulated history: those of the independent checkers, and those that only a
 * simulation can observe.
 */
import { checkHistory as checkRecorded } from '@stormglass/checker';
import { versionText } from '@stormglass/core';
import type { SimHistory } from '../history/history.ts';
import type { Scenario } from '../schedule/scenario.ts';
import { checkCacheReads } from './check-cache-reads.ts';
import { checkClientReads } from './check-client-reads.ts';
import { checkClientValues } from './check-client-values.ts';
import { checkConditions } from './check-conditions.ts';
import { checkMembers } from './check-members.ts';
import { checkOwnMerges } from './check-own-merges.ts';
import { checkRefusedDeletes } from './check-refused-deletes.ts';
import { checkReplicas } from './check-replicas.ts';
import { checkStoredValues } from './check-stored-values.ts';
import { recordedHistory } from './recorded-history.ts';
import { refusedAttempts } from './recorded-invocations.ts';
import { keyOfName } from './starts-in-history.ts';
import type { Violation } from './violation.ts';

/** One sentence for each thing that went wrong; empty when nothing did. */
export const checkHistory = (history: SimHistory, scenario: Scenario): readonly string[] =>
  findViolations(history, scenario).map(({ sentence }) => sentence);

/** The product pins reads at causal-cut, so the stronger `isCutPinned` rules apply. */
export function findViolations(history: SimHistory, scenario: Scenario): readonly Violation[] {
  const recorded = recordedHistory(history, scenario);
  return [
    ...silences(history),
    ...answersOfLeftOut(history),
    ...checkRecorded(recorded, {
      isCutPinned: true,
      showVersion: (version) => versionText(Object.fromEntries(version)),
    }).map(({ class: kind, key, sentence }) => ({ kind, key: key && keyOfName(key), sentence })),
    ...checkCacheReads(history, scenario),
    ...checkClientReads(history),
    ...checkClientValues(history, recorded),
    ...checkStoredValues(history),
    ...checkConditions(history),
    ...checkMembers(history),
    ...checkOwnMerges(history, scenario),
    ...checkRefusedDeletes(history, refusedAttempts(history, recorded.invocations)),
    ...checkReplicas(history),
  ];
}

/** No rule judges what an ended machine does in a later generation, so no client may get its results. */
function answersOfLeftOut(history: SimHistory): readonly Violation[] {
  const leftOut = history.filter((entry) => entry.kind === 'left-out');
  return history.flatMap((entry) => {
    if (entry.kind !== 'answer' || entry.failure !== undefined) return [];
    const { invocation, attempts } = entry;
    const ran = leftOut.find((one) => one.invocation === invocation && one.attempt === attempts);
    if (ran === undefined) return [];
    const sentence = `${invocation} succeeded on ${ran.machine}, a machine of an earlier generation`;
    return [{ kind: 'answer-after-end', sentence }];
  });
}

/** Every request must be answered unless the server died meanwhile. */
const silences = (history: SimHistory): readonly Violation[] =>
  history
    .filter((entry) => entry.kind === 'unanswered')
    .flatMap((entry): readonly Violation[] => {
      if (entry.why === 'server-lost') return [];
      const what = entry.invocation ?? `a request for ${entry.key ?? 'all keys'}`;
      const sentence = `Client ${entry.client} waited for the answer to ${what} in vain`;
      return [{ kind: 'answers', key: entry.key, sentence }];
    });
