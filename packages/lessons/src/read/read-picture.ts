/**
 * Reads a `picture` block, of a lesson's step or of a lecture's slide.
 */
import {
  compositionParts,
  lawOperations,
  type PictureBlock,
  pictureNames,
} from '../format/lesson.ts';
import { quoted, type Report } from '../format/text.ts';
import { type Block, blocksOf, type Section } from './outline.ts';

const FORMS = {
  architecture: 'a number of messages, "labels", both or nothing',
  replicas: 'one key, or nothing',
  laws: `one of join, ${lawOperations.join(', ')}, or nothing`,
  composition: `one of ${compositionParts.join(', ')}, or nothing`,
};

function pictureOf(
  name: PictureBlock['name'],
  words: readonly string[],
  lineNumber: number,
): PictureBlock | undefined {
  const options = words.map((word) => word.toLowerCase());
  if (name === 'architecture') {
    const [count, ...others] = options.filter((word) => word !== 'labels');
    if (others.length > 0 || !/^\d{1,3}$/u.test(count ?? '0')) return undefined;
    const messageCount = count !== undefined && { messageCount: Number(count) };
    return { name, ...messageCount, hasLabels: options.includes('labels'), lineNumber };
  }
  const [option, second] = options;
  if (second !== undefined) return undefined;
  if (name === 'replicas')
    return { name, ...(words[0] !== undefined && { key: words[0] }), lineNumber };
  if (name === 'laws') {
    if (option === 'join') return { name, lineNumber };
    if (option === undefined) return { name, operation: 'add', waitsForChoice: true, lineNumber };
    const operation = lawOperations.find((known) => known === option);
    return operation && { name, operation, lineNumber };
  }
  const part = compositionParts.find((known) => known === (option ?? 'all'));
  return part && { name, part, lineNumber };
}

/** Reads the opening line of the block. Returns `undefined` after reporting a mistake. */
export function readPicture({ info, lineNumber }: Block, report: Report): PictureBlock | undefined {
  const [first = '', ...words] = info.split(/[ ,]+/u).filter((word) => word !== '');
  const name = pictureNames.find((known) => known === first.toLowerCase());
  const picture = name && pictureOf(name, words, lineNumber);
  if (name === undefined) {
    const cause =
      first === '' ? 'This picture has no name.' : `There is no picture ${quoted(first)}.`;
    report(lineNumber, `${cause} Use one of ${pictureNames.join(', ')}.`);
  } else if (picture === undefined) report(lineNumber, `After "${name}", write ${FORMS[name]}.`);
  return picture;
}

export function readStepPicture(section: Section, report: Report): PictureBlock | undefined {
  const [block, second] = blocksOf(section, 'picture');
  if (block === undefined) return undefined;
  const { lines, lineNumber } = block;
  if (second !== undefined)
    report(second.lineNumber, 'A step shows one picture. Remove this block.');
  if (lines.some(({ text }) => text !== ''))
    report(lineNumber, 'In a lesson, a block "picture" is empty. Put a story into "schedule".');
  const picture = readPicture(block, report);
  const rivals = ['program', 'timing', 'read-rule'];
  if (picture?.name !== 'replicas') rivals.push('again', 'versions');
  if (picture?.name === 'laws' || picture?.name === 'composition') rivals.push('schedule');
  for (const rival of blocksOf(section, ...rivals))
    report(
      rival.lineNumber,
      `The step's picture would hide this block. Move it into another step.`,
    );
  return picture;
}
