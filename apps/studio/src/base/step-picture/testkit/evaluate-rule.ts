/** Reads the rule as a student does: line by line, with nothing but the words and vectors on the screen. */
import type { VersionVector } from '@stormglass/contract';
import { columnsOf, countIn } from '../../clock-glyph/vector-columns.ts';
import type { RuleLine } from '../read-rule.ts';
import type { SessionEntry } from '../session-entries.ts';

interface ShownRule {
  readonly lines: readonly RuleLine[];
  readonly key: string;
  readonly need: VersionVector | undefined;
  readonly entries: readonly SessionEntry[];
}

type Counts = readonly number[];

const covers = (one: Counts, other: Counts) => other.every((count, at) => (one[at] ?? 0) >= count);
const equals = (one: Counts, other: Counts) => covers(one, other) && covers(other, one);
const join = (all: readonly Counts[]): Counts =>
  all[0]!.map((_, at) => Math.max(...all.map((one) => one[at]!)));

/** A version's counts, in the columns of all versions on the screen. */
export function countsOn({ lines, need, entries }: ShownRule, version: VersionVector): Counts {
  const all = [
    need,
    ...[...entries, ...lines.flatMap(({ copies }) => copies)].map((shown) => shown.version),
  ];
  return columnsOf(all.filter((shown) => shown !== undefined)).map((column) =>
    countIn(version, column),
  );
}

/** The need as line 2 computes it from the session's card; `undefined` if the line names no part of it. */
export function needOnCard(rule: ShownRule): Counts | undefined {
  const { lines, key, entries } = rule;
  const { text } = lines.find(({ number }) => number === 2)!;
  if (!text.includes('readSet[key]')) return undefined;
  const parts = ['Read set', ...(text.includes('dependencies[key]') ? ['Dependencies'] : [])];
  const own = entries.filter((entry) => entry.key === key && parts.includes(entry.part));
  return join([{}, ...own.map(({ version }) => version)].map((one) => countsOn(rule, one)));
}

/** The number of the first line whose condition holds. */
export function evaluateRule(rule: ShownRule): number {
  const { lines, key, need, entries } = rule;
  const countsOf = (version: VersionVector) => countsOn(rule, version);
  const test = lines.find(({ number }) => number === 3)!.text;
  const earlier = entries.find((entry) => entry.key === key && entry.part === 'Read set')?.version;
  const willDo = (copy: Counts): boolean => {
    if (test.includes('exactly')) return need === undefined || equals(copy, countsOf(need));
    if (test.includes('fits') && earlier && !equals(copy, countsOf(earlier))) return false;
    return covers(copy, countsOf(need ?? {}));
  };
  if (lines[0]!.copies.some(({ verdict }) => verdict === 'served')) return 1;
  const seen: Counts[] = [];
  for (const { number, copies } of lines.filter((line) => line.number >= 3 && line.number <= 5)) {
    const own = copies.filter(({ version, dependsOn }) => version && !dependsOn);
    const joined = own
      .filter(({ verdict }) => verdict === 'joined')
      .map(({ version }) => countsOf(version!));
    seen.push(...joined);
    const offers = [
      ...own.map(({ version }) => countsOf(version!)),
      ...(joined.length > 0 ? [join(seen)] : []),
    ];
    if (offers.some(willDo)) return number;
  }
  return 6;
}
