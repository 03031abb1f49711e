/**
 * The checkers take the tombstone of an expiry for any delete. These checks hold it to its promise: it comes
 * when a write is due, and replaces nothing that this write had not replaced.
 */
import { toVersionVector } from '@stormglass/contract';
import {
  type CapsuleOrAbsent,
  clockOfWrite,
  covers,
  EXPIRY_WRITER,
  joinAllClocks,
  type Key,
  nextExpiryMs,
  type RegisterWrite,
  versionText,
  wallMsOf,
} from '@stormglass/core';
import { expiryIn } from '../history/expiry-in.ts';
import type { SimHistory } from '../history/history.ts';
import { faultsOf, type Scenario } from '../schedule/scenario.ts';
import { WALL_START_MS } from '../world/sim-clock.ts';
import type { Violation } from './violation.ts';

const writesOf = (found: CapsuleOrAbsent | undefined): readonly RegisterWrite[] =>
  found === undefined || found === 'absent' || found.kind !== 'register' ? [] : found.writes;

/** After a jump back, the timestamps lose a twentieth of the time that passes (SIM35 in SPEC.md). */
const SLOWED_MS = 2_000;

/** The time, in milliseconds since 1970, by which a write that has expired must be gone at rest. */
function dueAtRestMs(scenario: Scenario, atUs: number): number {
  // A kept clock never jumps back, whatever its source does, and some of these writes outlive the schedule.
  if (scenario.clockWaitMs !== undefined) return WALL_START_MS + atUs / 1000 - SLOWED_MS;
  // A write gets its time from its writer's clock, which may then be an hour ahead of the owner's.
  return faultsOf(scenario).some(({ kind }) => kind === 'clock-jump')
    ? -Infinity
    : Number.MAX_VALUE;
}

export function checkExpiries(history: SimHistory, scenario: Scenario): readonly Violation[] {
  const violations: Violation[] = [];
  const expiring = new Map<Key, RegisterWrite[]>();
  for (const entry of history) {
    if (entry.kind !== 'write-result' && entry.kind !== 'sent' && entry.kind !== 'held') continue;
    const { key, capsule } = entry;
    const known = expiring.get(key) ?? [];
    if (entry.kind === 'write-result') {
      const made = writesOf(capsule).filter(({ expiresAtMs }) => expiresAtMs !== undefined);
      expiring.set(key, [...known, ...made]);
      continue;
    }
    if (entry.kind === 'held' && nextExpiryMs(capsule) <= dueAtRestMs(scenario, entry.atUs)) {
      const sentence = `In the end ${entry.place} has a value of ${key} that should have expired`;
      violations.push({ kind: 'not-expired', key, sentence });
    }
    for (const { context, counter = 0 } of writesOf(expiryIn(capsule))) {
      const due = known.filter(({ expiresAtMs = Infinity }) => expiresAtMs <= wallMsOf(counter));
      const replaced = new Map([...context].filter(([writer]) => writer !== EXPIRY_WRITER));
      if (covers(joinAllClocks(due.map(clockOfWrite)), replaced)) continue;
      const sentence = `An expiry of ${key} replaced ${versionText(toVersionVector(replaced))}, which was not all due`;
      violations.push({ kind: 'expired-too-much', key, sentence });
    }
  }
  return violations;
}
