/**
 * Reads a numbered section: its prose, question, schedules and `again` blocks.
 */
import type { Again, Step, StoryPart } from './lesson.ts';
import { type Block, blocksOf, listIn, type Section } from './outline.ts';
import { parseProse } from './prose.ts';
import { readLevel, readStoryBlock } from './read-notation.ts';
import { type Line, type Report, singleSpaced } from './text.ts';

export const STEP_NUMBER = /^\d+[.)] ?/u;

export function readStep(section: Section, report: Report): Step {
  return {
    title: section.title.replace(STEP_NUMBER, ''),
    ...readText(section.lines, report),
    story: blocksOf(section, 'schedule').map((block) => readSchedule(block, report)),
    again: blocksOf(section, 'again').map((block) => readAgain(block, report)),
    lineNumber: section.lineNumber,
  };
}

function readText(lines: readonly Line[], report: Report): Pick<Step, 'prose' | 'answers'> {
  const proseLines: string[] = [];
  const answers: (Line & { isRight: boolean; why: string[] })[] = [];
  let target = proseLines;
  for (const { text, lineNumber } of lines) {
    const [, mark, answer] = /^[-*+] ?\[ ?(x?) ?\] ?(.+)$/iu.exec(singleSpaced(text)) ?? [];
    if (answer === undefined) {
      if (/^\S/u.test(text)) target = proseLines;
      target.push(text);
    } else {
      proseLines.push('');
      target = [];
      answers.push({ text: answer, isRight: mark !== '', why: target, lineNumber });
    }
  }
  const prose = parseProse(proseLines.join('\n'));
  const [first] = answers;
  if (first === undefined) return { prose };
  const right = answers.filter(({ isRight }) => isRight);
  if (right.length !== 1) {
    const { lineNumber } = right[1] ?? first;
    report(
      lineNumber,
      `The question has ${right.length} right answers. Mark exactly one with [x].`,
    );
  }
  if (answers.length === 1) report(first.lineNumber, 'The question has one answer. Add "- [ ] …".');
  for (const { why, lineNumber } of answers) {
    if (why.join('') === '')
      report(lineNumber, 'This answer has no reason. Add an indented line below it.');
  }
  return {
    prose,
    answers: answers.map(({ text, isRight, why }) => ({
      text: parseProse(text),
      isRight,
      why: parseProse(why.join('\n')),
    })),
  };
}

function readSchedule(block: Block, report: Report): StoryPart {
  const part = readStoryBlock(block, report);
  if (block.info === '') return part;
  const match = /^new(?: (.+))?$/iu.exec(block.info);
  if (match === null) {
    report(
      block.lineNumber,
      'Write "schedule new LEVEL" to begin a story, or "schedule" to go on.',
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
