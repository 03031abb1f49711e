/**
 * Generates histories of a key that is deleted and rewritten as another kind, with one owner and writers
 * that may have missed the latest writes.
 */
import * as fc from 'fast-check';
import { must } from '../base/assert.ts';
import { nextTimestamp } from '../clock/hybrid-clock.ts';
import { applyMerge } from '../lattice/apply-merge.ts';
import { isDeleted, newestTimestamp } from '../lattice/capsule-view.ts';
import { type Capsule, type CapsuleKind, capsuleKinds } from '../lattice/capsule.ts';
import { deletion } from '../lattice/delete-capsule.ts';
import { isMismatch, joinCapsules } from '../lattice/join-capsules.ts';
import { withTombstonesOf } from '../lattice/kinds.ts';
import { registerOf } from '../lattice/register-capsule.ts';
import { registerWrite } from '../lattice/write-register.ts';
import { operandOf, WRITERS } from './capsule-histories.ts';

export interface ReuseStep {
  readonly writer: number;
  readonly level: 'lww' | 'causal';
  /** `delete` removes whatever is there. */
  readonly write: CapsuleKind | 'delete';
  /** Whether the writer reads the owner's current state first, or relies on its last read. */
  readonly looks: boolean;
  readonly value: number;
  readonly wallMs: number;
}

export const reuseArbitrary: fc.Arbitrary<readonly ReuseStep[]> = fc.array(
  fc.record({
    writer: fc.nat(WRITERS.length - 1),
    level: fc.constantFrom('lww' as const, 'causal' as const),
    write: fc.constantFrom(
      ...capsuleKinds,
      'delete' as const,
      'delete' as const,
      'delete' as const,
    ),
    looks: fc.nat(3).map((n) => n > 0),
    value: fc.nat(3),
    wallMs: fc.nat(2),
  }),
  { minLength: 1, maxLength: 10 },
);

export interface ReusedKey {
  /** Each accepted write, followed by the owner's state after it. */
  readonly capsules: readonly Capsule[];
  readonly stored: Capsule | undefined;
  readonly kinds: ReadonlySet<CapsuleKind>;
}

export function reuseKey(steps: readonly ReuseStep[]): ReusedKey {
  const seenBy = new Map<string, Capsule>();
  const lastOf = new Map<string, Capsule>();
  const timestamps = new Map<string, number>();
  const capsules: Capsule[] = [];
  const kinds = new Set<CapsuleKind>();
  let stored: Capsule | undefined;
  for (const [index, step] of steps.entries()) {
    const writer = must(WRITERS[step.writer], 'a writer');
    if (step.looks && stored !== undefined) seenBy.set(writer, stored);
    const last = lastOf.get(writer);
    const seen = joined(seenBy.get(writer), last);
    const timestamp = nextTimestamp(
      Math.max(timestamps.get(writer) ?? 0, seen === undefined ? 0 : newestTimestamp(seen)),
      step.wallMs,
    );
    timestamps.set(writer, timestamp);
    const made = write(seen, { ...step, writer, counter: index + 1, timestamp });
    // The writer's previous write may be of another kind that has since been deleted.
    const published = made && (joined(last, made) ?? made);
    const after = published && joined(stored, published);
    if (published === undefined || after === undefined) continue;
    stored = after;
    lastOf.set(writer, published);
    capsules.push(published, stored);
    if (!isDeleted(stored)) kinds.add(stored.kind);
  }
  return { capsules, stored, kinds };
}

/** `undefined` if both are missing or their kinds conflict. */
function joined(a: Capsule | undefined, b: Capsule | undefined): Capsule | undefined {
  if (a === undefined || b === undefined) return a ?? b;
  const both = joinCapsules(a, b);
  return isMismatch(both) ? undefined : both;
}

interface Written extends Omit<ReuseStep, 'writer'> {
  readonly writer: string;
  readonly counter: number;
  readonly timestamp: number;
}

/** `undefined` where the writer sees another kind, or nothing to delete. */
function write(seen: Capsule | undefined, step: Written): Capsule | undefined {
  const { writer, counter, timestamp, level } = step;
  // Every write has a distinct dependency, so that a test notices when one is lost.
  const dependencies = new Map([['causalContext', new Map([[writer, counter]])]]);
  const by = { writer, counter, timestamp, dependencies };
  if (step.write === 'delete') return seen && deletion(seen, { ...by, level });
  if (step.write !== 'register') {
    const merged = applyMerge(seen, operandOf(step.write, step.value), by);
    return isMismatch(merged) ? undefined : merged;
  }
  if (seen !== undefined && seen.kind !== 'register' && !isDeleted(seen)) return undefined;
  const value = `${counter}`;
  const put = registerWrite({ ...by, level, value, seen, causalContext: dependencies, key: 'k' });
  return withTombstonesOf(seen, registerOf(put));
}
