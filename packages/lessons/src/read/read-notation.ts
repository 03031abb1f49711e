/**
 * Reads the captions, values, claims and levels in a block. The simulator parses the notation itself.
 */
import type { ConsistencyLevel } from '@stormglass/core';
import { type Claim, parseClaim } from '../format/claim.ts';
import type { StoryLine, StoryPart } from '../format/lesson.ts';
import type { Block } from './outline.ts';
import {
  levelNamed,
  quoted,
  type Report,
  singleSpaced,
  tidyNotation,
  unknownLevel,
} from '../format/text.ts';

export function readClaim(text: string, lineNumber: number, report: Report): Claim {
  const claim = parseClaim(tidyNotation(text));
  if (claim !== undefined) return claim;
  report(
    lineNumber,
    `${quoted(text)} is not a claim. Write "RUN KEY=VALUE", "stored KEY=VALUE", "trips KEY=NUMBER" ` +
      'or "RUN restarted", joined by "and" or "or".',
  );
  return { text, alternatives: [] };
}

export function readLevel(name: string, lineNumber: number, report: Report): ConsistencyLevel {
  const level = levelNamed(name);
  if (level === undefined) report(lineNumber, unknownLevel(name));
  return level ?? 'lww';
}

export const commentIn = (line: string): string | undefined =>
  /^# ?(.*)$/u.exec(singleSpaced(line))?.[1];

/** A line that is only `→ CLAIM` has an empty `line`. */
export function notationOf(block: Block): readonly StoryLine[] {
  const comments: string[] = [];
  return block.lines.flatMap(({ text, lineNumber }) => {
    const comment = commentIn(text);
    if (comment !== undefined) comments.push(comment);
    if (comment !== undefined || text === '') return [];
    const caption = comments.splice(0).join(' ');
    const [line = '', ...rest] = tidyNotation(text).split('→');
    return {
      line: line.trim(),
      lineNumber,
      ...(caption !== '' && { caption }),
      ...(rest.length > 0 && { gives: rest.join('→').trim() }),
    };
  });
}

export function readStoryBlock(block: Block, report: Report): StoryPart {
  const all = notationOf(block);
  return {
    lines: all.filter(({ line }) => line !== ''),
    claims: all
      .filter(({ line }) => line === '')
      .map(({ gives = '', lineNumber }) => ({
        ...readClaim(gives, lineNumber, report),
        lineNumber,
      })),
    lineNumber: block.lineNumber,
  };
}

/** Reads a block that is played in many interleavings, where a value after `→` could not be checked. */
export function readPlainBlock(block: Block, report: Report): readonly StoryLine[] {
  const lines = notationOf(block);
  for (const { gives, lineNumber } of lines) {
    if (gives === undefined) continue;
    report(lineNumber, `A "${block.kind}" block states no values. Remove "→" and what follows it.`);
  }
  return lines;
}
