/**
 * Finds the attempts that left no trace in the engine. The checkers take a version for proof of every
 * unanswered write that it covers, but on machines a writer id outlives such a write and counts past its
 * dot.
 */
import { afterRestart, type CapsuleOrAbsent, type Key, versionOf } from '@stormglass/core';
import type { SimHistory } from '../history/history.ts';

const dotsOf = (key: Key, capsule: CapsuleOrAbsent): readonly string[] =>
  capsule === 'absent'
    ? []
    : Array.from(versionOf(capsule), ([writer, count]) => `${key} ${writer} ${count}`);

/** As `invocation.attempt`: those that wrote, and none of whose dots was ever stored or read by another. */
export function lostAttemptsIn(history: SimHistory): ReadonlySet<string> {
  /** Dot → the attempt that made it; empty for that of a client or of a cluster start. */
  const makers = new Map<string, string>();
  const [wrote, kept] = [new Set<string>(), new Set<string>()];
  for (const entry of history) {
    const { kind } = entry;
    // A start gives values new dots without saving them, so these may first appear in the clock of a write.
    if (kind === 'start')
      for (const [key, held] of entry.held)
        for (const dot of dotsOf(key, afterRestart(held, entry.start)))
          if (!makers.has(dot)) makers.set(dot, '');
    const isOfAttempt = kind === 'write-result' || kind === 'get-result';
    if (!isOfAttempt && kind !== 'stored' && kind !== 'replica-stored') continue;
    const attempt = isOfAttempt ? `${entry.invocation}.${entry.attempt}` : '';
    for (const dot of dotsOf(entry.key, entry.capsule)) {
      const maker = makers.get(dot);
      if (maker === undefined) {
        makers.set(dot, kind === 'write-result' ? attempt : '');
        if (kind === 'write-result') wrote.add(attempt);
      } else if (kind !== 'write-result' && maker !== attempt) kept.add(maker);
    }
  }
  return wrote.difference(kept);
}
