/**
 * The invariants of every simulated history: those of the independent checkers, and those that only a
 * simulation can observe.
 */
import { checkHistory as checkRecorded } from '@stormglass/checker';
import { versionText } from '@stormglass/core';
import type { SimHistory } from '../history/history.ts';
import type { Scenario } from '../schedule/scenario.ts';
import { checkCacheReads } from './check-cache-reads.ts';
import { checkConditions } from './check-conditions.ts';
import { checkClientReads, checkStoredValues } from './check-key-progress.ts';
import { checkMembers } from './check-members.ts';
import { checkReplicas } from './check-replicas.ts';
import { recordedHistory } from './recorded-history.ts';
import { keyOfName } from './starts-in-history.ts';
import type { Violation } from './violation.ts';

/** One sentence for each thing that went wrong; empty when nothing did. */
export const checkHistory = (history: SimHistory, scenario: Scenario): readonly string[] =>
  findViolations(history, scenario).map(({ sentence }) => sentence);

/** The product pins reads at causal-cut, so the stronger `isCutPinned` rules apply. */
export const findViolations = (history: SimHistory, scenario: Scenario): readonly Violation[] => [
  ...silences(history),
  ...checkRecorded(recordedHistory(history, scenario), {
    isCutPinned: true,
    showVersion: (version) => versionText(Object.fromEntries(version)),
  }).map(({ class: kind, key, sentence }) => ({ kind, key: key && keyOfName(key), sentence })),
  ...checkCacheReads(history, scenario),
  ...checkClientReads(history),
  ...checkStoredValues(history),
  ...checkConditions(history),
  ...checkMembers(history),
  ...checkReplicas(history),
];

/** Every request must be answered unless the server died meanwhile. */
const silences = (history: SimHistory): readonly Violation[] =>
  history
    .filter((entry) => entry.kind === 'unanswered')
    .flatMap((entry): readonly Violation[] => {
      if (entry.why === 'server-lost') return [];
      const what = entry.invocation ?? `a request for ${entry.key}`;
      const sentence = `Client ${entry.client} waited for the answer to ${what} in vain`;
      return [{ kind: 'answers', key: entry.key, sentence }];
    });
