/**
 * Reads a numbered section: its prose, its question and its blocks.
 */
import type { Again, Inline, Step, StoryPart } from '../format/lesson.ts';
import { type Block, blocksOf, listIn, type Section } from './outline.ts';
import { paragraphOf } from '../format/prose.ts';
import { readLevel, readStoryBlock } from './read-notation.ts';
import type { Report } from '../format/text.ts';
import { readStepPicture } from './read-picture.ts';
import { readQuestion } from './read-question.ts';
import { readVersions } from './read-versions.ts';
import { readTiming } from './read-timing.ts';

export const STEP_NUMBER = /^\d+[.)] ?/u;

export function readStep(section: Section, report: Report): Step {
  const versions = readVersions(section, report);
  const timing = readTiming(section, report);
  const picture = readStepPicture(section, report);
  return {
    title: paragraphOf(withoutNumber(section.heading)),
    ...readQuestion(section, report),
    story: blocksOf(section, 'schedule').map((block) => readSchedule(block, report)),
    again: blocksOf(section, 'again').map((block) => readAgain(block, report)),
    ...(versions && { versions }),
    ...(timing && { timing }),
    ...(picture && { picture }),
    ...(opensRule(section, report) && { opensRule: true }),
    lineNumber: section.lineNumber,
  };
}

function opensRule(section: Section, report: Report): boolean {
  const blocks = blocksOf(section, 'read-rule');
  for (const { info, lines, lineNumber } of blocks) {
    if (info !== '' || lines.some(({ text }) => text !== ''))
      report(lineNumber, 'A block "read-rule" is empty. The story chooses the level and the read.');
    if (blocksOf(section, 'program').length > 0)
      report(lineNumber, 'The task has no story to draw. Move this block into an earlier step.');
  }
  return blocks.length > 0;
}

function withoutNumber([first, ...others]: readonly Inline[]): readonly Inline[] {
  if (first === undefined || first.kind === 'break') return others;
  if ('children' in first)
    return [{ ...first, children: withoutNumber(first.children) }, ...others];
  const text = first.text.replace(STEP_NUMBER, '');
  return text === '' ? others : [{ ...first, text }, ...others];
}

function readSchedule(block: Block, report: Report): StoryPart {
  const part = readStoryBlock(block, report);
  if (block.info === '') return part;
  const match = /^new(?: (.+))?$/iu.exec(block.info);
  if (match === null) {
    report(
      block.lineNumber,
      'Write "schedule new LEVEL" to begin a story, or "schedule" to continue.',
    );
  }
  return { begins: readLevel(match?.[1] ?? 'lww', block.lineNumber, report), ...part };
}

function readAgain(block: Block, report: Report): Again {
  const { lines, claims, lineNumber } = readStoryBlock(block, report);
  const levels = [...new Set(listIn(block).map((name) => readLevel(name, lineNumber, report)))];
  if (levels.length === 0) report(lineNumber, 'Name the levels, as in "again causal, causal-cut".');
  const differs = lines.map(({ gives = '', ...line }) => {
    if (gives === '') report(line.lineNumber, 'This read has no value. Add "→ VALUE".');
    return { ...line, gives };
  });
  return { levels, differs, claims, lineNumber };
}
