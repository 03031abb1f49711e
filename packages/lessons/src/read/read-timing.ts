/**
 * Reads a step's `timing` block.
 */
import { type TimingBlock, timingKinds, type TimingRow } from '../format/lesson.ts';
import { quoted, type Report } from '../format/text.ts';
import { blocksOf, type Section } from './outline.ts';
import { notationOf } from './read-notation.ts';

const ROWS_MAX = 4;
const READS_MAX = 200;
const TRIP_MS_MAX = 1_000;
const REMEDY =
  'Write "no-cache RUN → 9 ms", the same with "cold" or "warm", "trip 1 ms" or "reads 20".';

/** `NaN` unless the text is a time, such as `1.5 ms` or `2,200ms`. */
const msIn = (text = ''): number =>
  Number(/^(\d+(?:,\d{3})*(?:\.\d+)?) ?ms$/u.exec(text)?.[1]?.replaceAll(',', ''));

export function readTiming(section: Section, report: Report): TimingBlock | undefined {
  const [block, second] = blocksOf(section, 'timing');
  if (block === undefined) return undefined;
  if (second !== undefined)
    report(second.lineNumber, 'A step has one block "timing". Join the two.');
  if (blocksOf(section, 'program', 'versions', 'again', 'read-rule').length > 0)
    report(
      block.lineNumber,
      'The times take the place of the picture. Move this block into a step of its own.',
    );
  const rows: TimingRow[] = [];
  const dials: { tripMs?: number; reads?: number } = {};
  for (const { line, gives, lineNumber } of notationOf(block)) {
    const [word = '', ...rest] = line.split(' ');
    const [value, kind] = [rest.join(' '), timingKinds.find((candidate) => candidate === word)];
    if (word === 'trip' && gives === undefined) {
      dials.tripMs = msIn(value);
      if (!(dials.tripMs > 0 && dials.tripMs <= TRIP_MS_MAX))
        report(
          lineNumber,
          `A trip takes more than 0 and at most ${TRIP_MS_MAX} ms, as in "trip 1 ms".`,
        );
    } else if (word === 'reads' && gives === undefined) {
      dials.reads = Number(value);
      if (!/^[1-9]\d*$/u.test(value) || dials.reads > READS_MAX)
        report(lineNumber, `A run makes 1 to ${READS_MAX} reads, as in "reads 20".`);
    } else if (kind !== undefined && rest.length === 1 && !Number.isNaN(msIn(gives)))
      rows.push({ kind, run: value, totalMs: msIn(gives), lineNumber });
    else report(lineNumber, `${quoted(line)} is not a line of a block "timing". ${REMEDY}`);
  }
  if (rows.length === 0 || rows.length > ROWS_MAX)
    report(
      block.lineNumber,
      `A block "timing" has 1 to ${ROWS_MAX} rows, such as "cold ann → 7.1 ms".`,
    );
  return { rows, ...dials, lineNumber: block.lineNumber };
}
