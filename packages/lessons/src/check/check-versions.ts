/**
 * Compares a step's `versions` block with the vectors and shares that its story has by the end of the step.
 */
import { compareVersions } from '@stormglass/contract';
import { LWW_WRITER, versionText } from '@stormglass/core';
import {
  type Answer,
  type StoryLine,
  versionOrders,
  type VersionsBlock,
} from '../format/lesson.ts';
import { plainText } from '../format/prose.ts';
import { copyAt, isCounter, STORE, type StoryWrite, writesOf } from '../story/key-states.ts';
import type { PlayedStory } from '../story/played-story.ts';
import type { Findings } from './findings.ts';

interface ShownVersions extends VersionsBlock {
  /** The number of the story's lines up to the end of the step. */
  readonly lineCount: number;
  readonly answers?: readonly Answer[] | undefined;
}

export function checkVersions(block: ShownVersions, played: PlayedStory, findings: Findings): void {
  const { key, lines, comparison, lineCount, lineNumber } = block;
  const writes = writesOf(played, key, lineCount);
  if (writes.length === 0) {
    findings.add(lineNumber, `The story has not written "${key}" yet. Name a key that it has.`);
  } else if (isCounter(played, key)) {
    if (comparison !== undefined)
      findings.add(comparison.lineNumber, `"${key}" is a counter. Name places, one on each line.`);
    for (const line of lines) checkShares(line, block, played, findings);
  } else {
    for (const line of lines) {
      const write = writeOf(line.line, line.lineNumber, writes, findings);
      if (write !== undefined) checkText(line, versionText(write.vector), findings);
    }
    checkOrder(block, writes, findings);
  }
}

function checkText({ line, gives, lineNumber }: StoryLine, text: string, findings: Findings): void {
  const stated = gives?.replaceAll(' ', '');
  if (stated !== undefined && text.replaceAll(' ', '') !== stated)
    findings.add(lineNumber, `This is not what "${line}" has. Write "→ ${text}".`);
}

function checkShares(
  stated: StoryLine,
  { key, lineCount }: ShownVersions,
  { events }: PlayedStory,
  findings: Findings,
): void {
  const last = events.findLast(({ turnIndex }) => turnIndex < lineCount);
  const shares = last && copyAt(last, key, stated.line)?.shares;
  if (shares === undefined) {
    const remedy = `Name a replica, a worker with a copy, or "${STORE}".`;
    findings.add(stated.lineNumber, `"${stated.line}" does not hold ${key}. ${remedy}`);
    return;
  }
  const terms = shares.map(({ writer, amount }) => `${writer}: ${amount}`);
  checkText(stated, terms.join(', '), findings);
}

function writeOf(
  value: string,
  lineNumber: number,
  writes: readonly StoryWrite[],
  findings: Findings,
): StoryWrite | undefined {
  const found = writes.filter((write) => write.value === value);
  const [write] = found;
  if (write === undefined || found.length > 1) {
    const detail = `${found.length} writes so far have the value "${value}". Name the value of exactly one.`;
    findings.add(lineNumber, detail);
  } else if (Object.keys(write.vector).every((writer) => writer === LWW_WRITER)) {
    findings.add(
      lineNumber,
      `"${value}" has a timestamp and no vector. Use a causal level and a put.`,
    );
  } else return write;
  return undefined;
}

function checkOrder(
  { comparison, answers = [] }: ShownVersions,
  writes: readonly StoryWrite[],
  findings: Findings,
): void {
  if (comparison === undefined) return;
  const { values, order: stated, lineNumber } = comparison;
  const [first, second] = values.map((value) => writeOf(value, lineNumber, writes, findings));
  if (first === undefined || second === undefined) return;
  const order = compareVersions(first.vector, second.vector);
  const vectors = `${versionText(first.vector)} and ${versionText(second.vector)}`;
  if (order === 'same') findings.add(lineNumber, 'Compare two different writes.');
  else if (order !== stated)
    findings.add(lineNumber, `The vectors are ${vectors}. Write "→ ${order}".`);
  const ticked = plainText(answers.find(({ isRight }) => isRight)?.text ?? []).toLowerCase();
  if (versionOrders.some((word) => word !== stated && ticked.startsWith(word)))
    findings.add(lineNumber, `The ticked answer contradicts this line. Tick "${stated}".`);
}
