/**
 * Convergence at rest: all places agree, they hold exactly the acknowledged writes, and no state
 * remains for finished invocations.
 */
import { leavesOut, type Evidence } from './evidence.ts';
import type { KeyState, Leftovers } from './history.ts';
import { NO_ATTEMPT, type Op } from './indexed-history.ts';
import { canReplace, covers, isDelete } from './replacement.ts';
import { type ShowVersion, versionText } from './requirement.ts';
import { describeOp, violation, type Violation } from './violation.ts';

interface PlacedState {
  readonly place: string;
  readonly held: KeyState;
}

export function checkConvergence(evidence: Evidence, show: ShowVersion): readonly Violation[] {
  const byKey = new Map<string, PlacedState[]>();
  for (const { place, held } of evidence.indexed.history.atRest) {
    for (const copy of held) {
      const known = byKey.get(copy.key);
      if (known === undefined) byKey.set(copy.key, [{ place, held: copy }]);
      else known.push({ place, held: copy });
    }
  }
  return [...byKey].flatMap(([key, places]) => [
    ...disagreements(key, places, show),
    ...wrongValues(evidence, key, places),
  ]);
}

export function checkLeftovers({ place, counts }: Leftovers): readonly Violation[] {
  const remaining = [...counts].filter(([, count]) => count > 0);
  if (remaining.length === 0) return [];
  const list = remaining.map(([name, count]) => `${count} ${name}`).join(', ');
  return [violation('leftovers', `In the end ${place} still has ${list}`)];
}

function disagreements(
  key: string,
  places: readonly PlacedState[],
  show: ShowVersion,
): readonly Violation[] {
  const found: Violation[] = [];
  for (const facet of [versionFacet, stateFacet, valuesFacet, pickFacet]) {
    const described = places.flatMap(({ place, held }) => {
      const text = facet(held);
      const shown = facet === versionFacet && held.version ? show(held.version) : text;
      return text === undefined ? [] : [{ place, text, shown }];
    });
    const [first] = described;
    const other = described.find(({ text }) => text !== first?.text);
    if (first === undefined || other === undefined) continue;
    const sentence =
      `In the end ${first.place} has ${key} as ${first.shown || 'absent'}, and ` +
      `${other.place} as ${other.shown || 'absent'}`;
    found.push(violation('divergence', sentence, [], key));
    break;
  }
  return found;
}

const versionFacet = ({ version }: KeyState): string | undefined =>
  version === undefined ? undefined : versionText(new Map([...version].toSorted(byName)));
const stateFacet = ({ state }: KeyState): string | undefined => state?.toString();
const valuesFacet = ({ values, isPick }: KeyState): string | undefined =>
  isPick && values?.length !== 0 ? undefined : values?.toSorted().join(' | ');
/** Which of the siblings a plain get returns is the same everywhere too. */
const pickFacet = ({ values, isPick }: KeyState): string | undefined =>
  isPick ? values?.join(' | ') : undefined;

function byName([a]: readonly [string, number], [b]: readonly [string, number]): number {
  return a < b ? -1 : 1;
}

/** Merged values do not identify their writes, so the version must cover every acknowledged merge. */
function missingMerges(
  { indexed }: Evidence,
  key: string,
  places: readonly PlacedState[],
): readonly Violation[] {
  const found: Violation[] = [];
  for (const { place, held } of places) {
    if (held.version === undefined) continue;
    for (const write of indexed.writesOfKey.get(key) ?? []) {
      const { operation, status } = write;
      if (operation.kind === 'read' || operation.dot === undefined || status !== 'ok') continue;
      if (covers(held.version, operation.dot)) continue;
      const sentence = `In the end ${describeOp(write)} is not in ${key} at ${place}`;
      found.push(violation('lost-write', sentence, [write]));
    }
  }
  return found;
}

function wrongValues(
  evidence: Evidence,
  key: string,
  places: readonly PlacedState[],
): readonly Violation[] {
  const { indexed, replacement } = evidence;
  const shown = places.find(({ held }) => !held.isPick) ?? places[0];
  if (shown?.held.values === undefined) return missingMerges(evidence, key, places);
  const { place, held } = shown;
  const found: Violation[] = [];
  const sources: Op[] = [];
  for (const value of held.values ?? []) {
    const write = indexed.writeOfValue.get(value);
    if (write !== undefined && write.key === key && write.status !== 'failed') sources.push(write);
    else {
      const sentence = `In the end ${place} has ${value} at ${key}, which nobody has written`;
      found.push(violation('resurrected', sentence, write === undefined ? [] : [write], key));
    }
  }
  const visible = {
    sources: sources.map(({ id }) => id),
    isComplete: !held.isPick || sources.length === 0,
    isExact: held.version !== undefined,
    attempt: NO_ATTEMPT,
  };
  const acknowledged = (indexed.writesOfKey.get(key) ?? []).filter(
    (write) => write.status === 'ok' && (write.session >= 0 || isRecorded(write)),
  );
  for (const write of acknowledged) {
    const isReplaced = acknowledged.some((other) => replacement.replaces(other, write));
    const stale = sources.find((source) => replacement.replaces(write, source));
    if (stale !== undefined) {
      const sentence = `In the end ${place} has ${describeOp(stale)}, and ${describeOp(write)} replaced it`;
      found.push(violation('stale-at-rest', sentence, [stale, write]));
    } else if (!isReplaced && leavesOut(evidence, visible, write)) {
      const name = sources.some(canReplace) && !isDelete(write) ? 'lost-update' : 'lost-write';
      found.push(
        violation(name, `In the end ${describeOp(write)} is not in ${key} at ${place}`, [write]),
      );
    }
  }
  return found;
}

/** Initial values have no dot, so the record cannot show which write replaced them. */
const isRecorded = ({ operation }: Op): boolean =>
  operation.kind === 'write' && operation.dot !== undefined;
