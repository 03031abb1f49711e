/**
 * Reads the section "Where it happens": `anomaly` blocks, each followed by its table of levels.
 */
import { consistencyLevels } from '@stormglass/core';
import type { Anomaly, LevelVerdict } from './lesson.ts';
import { blocksOf, joined, type Section } from './outline.ts';
import { parseProse } from './prose.ts';
import { readClaim, readLevel, readPlainBlock } from './read-notation.ts';
import { type Line, quoted, type Report, singleSpaced } from './text.ts';

const verdicts: readonly LevelVerdict[] = ['yes', 'no', 'both kept', 'starts again', 'refused'];
/** A level that is added later may be missing, so that existing lessons stay valid. */
const requiredLevels = consistencyLevels.slice(0, 6);

export const cellOf = (verdict: LevelVerdict): string =>
  verdict === 'yes' || verdict === 'no' ? verdict : `no, ${verdict}`;

const isRow = ({ text }: Line): boolean => text.trimStart().startsWith('|');
const cellsOf = ({ text }: Line): readonly string[] =>
  text
    .trim()
    .replaceAll(/^\||\|$/gu, '')
    .split('|')
    .map(singleSpaced);

export function readAnomalies(
  section: Section | undefined,
  firstStory: readonly string[],
  report: Report,
): readonly Anomaly[] {
  const blocks = blocksOf(section, 'anomaly');
  const linesBefore = (index: number): readonly Line[] => {
    const from = blocks[index - 1]?.lineNumber ?? 0;
    const to = blocks[index]?.lineNumber ?? Infinity;
    return section?.lines.filter(({ lineNumber }) => lineNumber > from && lineNumber < to) ?? [];
  };
  const proseBefore = (index: number) =>
    parseProse(joined(linesBefore(index).filter((line) => !isRow(line))));
  const stray = linesBefore(0).find(isRow);
  if (stray)
    report(stray.lineNumber, 'Nothing checks this table. Put an "anomaly" block above it.');
  return blocks.map((block, index) => {
    const { lineNumber } = block;
    const lines = readPlainBlock(block, report);
    return {
      before: proseBefore(index),
      after: index === blocks.length - 1 ? proseBefore(index + 1) : [],
      claim: readClaim(block.info, lineNumber, report),
      schedule: lines.length === 0 ? firstStory : lines.map(({ line }) => line),
      lineNumber,
      ...readTable(linesBefore(index + 1).filter(isRow), lineNumber, report),
    };
  });
}

function readTable(
  rows: readonly Line[],
  blockLineNumber: number,
  report: Report,
): Pick<Anomaly, 'verdicts' | 'rowLineNumber'> {
  const [header, row, extra] = rows.filter(({ text }) => /[^\s|:-]/u.test(text));
  if (header === undefined || row === undefined) {
    report(
      blockLineNumber,
      'This anomaly has no table. Add a row of levels and a row of yes and no.',
    );
    return { verdicts: {}, rowLineNumber: blockLineNumber };
  }
  if (extra) report(extra.lineNumber, 'Nothing checks this row. Give it its own "anomaly" block.');
  const levels = cellsOf(header).map((name) => readLevel(name, header.lineNumber, report));
  if (requiredLevels.some((level) => levels.filter((each) => each === level).length !== 1)) {
    report(header.lineNumber, `Give each level one column: ${requiredLevels.join(', ')}.`);
  }
  const cells = cellsOf(row);
  if (cells.length !== levels.length) {
    report(
      row.lineNumber,
      `This row has ${cells.length} cells. Write one for each of ${levels.length} levels.`,
    );
  }
  const entries = cells.map((cell, index) => {
    const verdict = verdicts.find((each) => each === cell.toLowerCase().replace(/^no, ?/u, ''));
    if (verdict === undefined) {
      const choices = verdicts.map(cellOf).map(quoted).join(', ');
      report(row.lineNumber, `${quoted(cell)} is no verdict. Write one of ${choices}.`);
    }
    return [levels[index], verdict];
  });
  return { verdicts: Object.fromEntries(entries), rowLineNumber: row.lineNumber };
}
