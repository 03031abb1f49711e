/**
 * Reads a lesson's task: the `program` and `rule` blocks of a step, the variants and the tries.
 */
import { remedyFor } from '@stormglass/contract/notation';
import type { Rule, StoryLine, Task, Try, Variant } from '../format/lesson.ts';
import { type Block, blocksOf, listIn, type Section } from './outline.ts';
import { levelNameIn, partOf, runOf, runsOf, SETUP } from '../format/program-parts.ts';
import { commentIn, readClaim, readLevel, readPlainBlock } from './read-notation.ts';
import { readPhrase } from './read-prose.ts';
import { quoted, type Report } from '../format/text.ts';

export function readTask(
  steps: readonly Section[],
  triesSection: Section | undefined,
  variantsSection: Section | undefined,
  report: Report,
): Task | undefined {
  const [block, second] = steps.flatMap((step) => blocksOf(step, 'program'));
  if (block === undefined) {
    // A lesson may do without a task, but then nothing would use these parts of one.
    const [orphan] = [
      ...steps.flatMap((step) => blocksOf(step, 'rule')),
      ...[triesSection, variantsSection].flatMap((section) => section ?? []),
    ];
    if (orphan !== undefined)
      report(orphan.lineNumber, 'The lesson has no task. Add a "program" block to a step.');
    return undefined;
  }
  if (second !== undefined)
    report(second.lineNumber, 'A lesson has one "program". Remove this one.');
  const { lineNumber } = block;
  const program = readProgram(block, report);
  const rules = steps
    .flatMap((step) => blocksOf(step, 'rule'))
    .flatMap((each) => readPlainBlock(each, report))
    .map((line) => readRule(line, report));
  if (rules.length === 0) report(lineNumber, 'The task has no rule. Add a "rule" block below it.');
  const tries = blocksOf(triesSection, 'wrong', 'right').map((each) => readTry(each, report));
  const runs = runsOf([...program, ...tries.flatMap(({ lines }) => lines)]);
  const mayChange = readParts(block, runs, report);
  const variants = blocksOf(variantsSection, 'variant').map((each) =>
    readVariant(each, { program, mayChange }, report),
  );
  for (const [index, { title, lineNumber: line }] of variants.entries()) {
    if (variants.slice(0, index).some((each) => each.title === title))
      report(line, 'Another variant has this title. Change one of them.');
  }
  return {
    step: steps.findIndex(({ blocks }) => blocks.includes(block)) + 1,
    program,
    mayChange,
    rules,
    variants,
    tries,
    lineNumber,
  };
}

const unreadable = (line: string): string =>
  `${quoted(line)} cannot be read. ${remedyFor(line.replace(/^maybe /u, ''))}`;

function readProgram(block: Block, report: Report): readonly string[] {
  let hasLevel = false;
  return readPlainBlock(block, report).map(({ line, lineNumber }) => {
    const name = levelNameIn(line);
    if (partOf(line) === undefined) report(lineNumber, unreadable(line));
    if (name === undefined) return line;
    if (hasLevel) report(lineNumber, 'The program has a level already. Remove one of the two.');
    hasLevel = true;
    return `level ${readLevel(name, lineNumber, report)}`;
  });
}

function readParts(block: Block, runs: readonly string[], report: Report): readonly string[] {
  const parts = listIn(block);
  const known = ['level', 'order', ...runs, ...runs.map((run) => `session of ${run}`)];
  const remedy = `Choose from ${known.join(', ')}.`;
  if (parts.length === 0) report(block.lineNumber, `Name the parts that may change. ${remedy}`);
  for (const part of parts) {
    if (!known.includes(part))
      report(block.lineNumber, `There is no part ${quoted(part)}. ${remedy}`);
    else if (runs.includes(part) && ['level', 'order', SETUP].includes(part)) {
      report(block.lineNumber, `"${part}" names a part of every program. Rename the run.`);
    }
  }
  return parts;
}

function readRule({ line, caption, lineNumber }: StoryLine, report: Report): Rule {
  const place = { lineNumber, ...(caption !== undefined && { caption: readPhrase(caption) }) };
  const [word = '', ...rest] = line.split(' ');
  const kind = word.toLowerCase();
  if (kind === 'never' || kind === 'always' || kind === 'sometimes') {
    return {
      kind,
      claim: readClaim(rest.join(' '), place.lineNumber, report),
      text: line,
      ...place,
    };
  }
  report(
    place.lineNumber,
    `${quoted(line)} is not a rule. Begin it with never, always or sometimes.`,
  );
  return { kind: 'never', claim: { text: line, alternatives: [] }, text: line, ...place };
}

function readVariant(
  block: Block,
  { program, mayChange }: Pick<Task, 'program' | 'mayChange'>,
  report: Report,
): Variant {
  const { info: title, lineNumber } = block;
  const runs = runsOf(program);
  const absent: string[] = [];
  const lines: string[] = [];
  const rules: Rule[] = [];
  for (const each of readPlainBlock(block, report)) {
    const { line } = each;
    const names = /^without (.+)$/iu.exec(line)?.[1]?.split(/ ?, ?/u);
    if (names !== undefined) absent.push(...names);
    else if (/^(?:never|always|sometimes) /iu.test(line)) rules.push(readRule(each, report));
    else if (partOf(line) === undefined) report(each.lineNumber, unreadable(line));
    else lines.push(line);
    for (const name of names?.filter((run) => !runs.includes(run)) ?? [])
      report(each.lineNumber, `There is no run ${quoted(name)}. Use one of ${runs.join(', ')}.`);
    if (partOf(line) === 'level' || mayChange.includes(runOf(line) ?? ''))
      report(
        each.lineNumber,
        'A variant cannot set the level, or a run that a solution may change. Remove this line.',
      );
  }
  if (title === '') report(lineNumber, 'This variant has no title. Write one after "variant".');
  if (rules.length === 0)
    report(lineNumber, 'This variant has no rule. Add a line with never, always or sometimes.');
  return { title, absent, lines, rules, lineNumber };
}

function readTry(block: Block, report: Report): Try {
  const { kind, info, lineNumber } = block;
  if (info === '') report(lineNumber, `This try has no title. Write one after "${kind}".`);
  return {
    title: readPhrase(info),
    isRight: kind === 'right',
    why: readPhrase(block.lines.flatMap(({ text }) => commentIn(text) ?? []).join(' ')),
    lines: readPlainBlock(block, report).map(({ line }) => line),
    lineNumber,
  };
}
