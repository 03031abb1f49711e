/**
 * Reads the section "Where it happens": `anomaly` blocks, each followed by its table of levels.
 */
import { consistencyLevels } from '@stormglass/core';
import type { Anomaly, LevelVerdict } from '../format/lesson.ts';
import { blocksOf, type Section } from './outline.ts';
import { plainText } from '../format/prose.ts';
import type { MarkdownNode } from './markdown.ts';
import { readPhrase, readProse } from './read-prose.ts';
import { readClaim, readLevel, readPlainBlock } from './read-notation.ts';
import { type Line, quoted, type Report } from '../format/text.ts';

const verdicts: readonly LevelVerdict[] = ['yes', 'no', 'both kept', 'starts again', 'refused'];
/** The column of `serializable` is optional. */
const requiredLevels = consistencyLevels;

export const cellOf = (verdict: LevelVerdict): string =>
  verdict === 'yes' || verdict === 'no' ? verdict : `no, ${verdict}`;

/** Rows of verdicts count also without a fitting line of dashes, where Markdown sees a paragraph. */
const isTable = ({ type, lines }: MarkdownNode): boolean =>
  type === 'table' || (type === 'paragraph' && lines.every(({ text }) => /^\s*\|/u.test(text)));

/** Split here, because Markdown would drop surplus cells and add missing ones without a word. */
const cellsOf = ({ text }: Line): readonly string[] =>
  text
    .trim()
    .replaceAll(/^\||\|$/gu, '')
    .split('|')
    .map((cell) => plainText(readPhrase(cell)));

export function readAnomalies(
  section: Section | undefined,
  firstStory: readonly string[],
  report: Report,
): readonly Anomaly[] {
  const blocks = blocksOf(section, 'anomaly');
  const nodesBefore = (index: number): readonly MarkdownNode[] => {
    const from = blocks[index - 1]?.lineNumber ?? 0;
    const to = blocks[index]?.lineNumber ?? Infinity;
    return section?.nodes.filter(({ lineNumber }) => lineNumber > from && lineNumber < to) ?? [];
  };
  const proseBefore = (index: number) =>
    readProse(nodesBefore(index).filter((node) => !isTable(node)));
  const stray = nodesBefore(0).find(isTable);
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
      ...readTable(nodesBefore(index + 1).filter(isTable), lineNumber, report),
    };
  });
}

function readTable(
  tables: readonly MarkdownNode[],
  blockLineNumber: number,
  report: Report,
): Pick<Anomaly, 'verdicts' | 'rowLineNumber'> {
  const rows = tables.flatMap(({ lines }) => lines);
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
      report(row.lineNumber, `${quoted(cell)} is not a verdict. Write one of ${choices}.`);
    }
    return [levels[index], verdict];
  });
  return { verdicts: Object.fromEntries(entries), rowLineNumber: row.lineNumber };
}
