/**
 * Reads a step's `versions` block.
 */
import { type VersionsBlock, versionOrders } from '../format/lesson.ts';
import { quoted, type Report } from '../format/text.ts';
import { blocksOf, type Section } from './outline.ts';
import { notationOf } from './read-notation.ts';

const ORDERS = '"→ before", "→ after" or "→ concurrent"';

export function readVersions(section: Section, report: Report): VersionsBlock | undefined {
  const [block, second] = blocksOf(section, 'versions');
  if (block === undefined) return undefined;
  const { info: key, lineNumber } = block;
  if (second !== undefined) report(second.lineNumber, 'A step shows one key. Remove this block.');
  if (blocksOf(section, 'program').length > 0)
    report(lineNumber, 'The task has no story to draw. Move this block into an earlier step.');
  if (!/^\S+$/u.test(key)) report(lineNumber, 'Name one key, as in "versions sign".');
  const lines = notationOf(block);
  const [pair, otherPair] = lines.filter(({ line }) => line.includes(','));
  const singles = lines.filter(({ line }) => !line.includes(','));
  if (otherPair !== undefined)
    report(otherPair.lineNumber, 'A step compares one pair. Move this line into another step.');
  if (pair === undefined) return { key, lines: singles, lineNumber };
  const [left = '', right = '', third] = pair.line.split(',');
  const order = versionOrders.find((word) => word === pair.gives?.toLowerCase());
  if (order === undefined || third !== undefined)
    report(
      pair.lineNumber,
      `${quoted(pair.line)} is not a comparison. Name two values, then ${ORDERS}.`,
    );
  const comparison = order && {
    values: [left, right] as const,
    order,
    lineNumber: pair.lineNumber,
  };
  return { key, lines: singles, lineNumber, ...(comparison && { comparison }) };
}
