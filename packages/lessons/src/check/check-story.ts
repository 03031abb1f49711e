/**
 * Plays a story and compares it with its values, claims, and the blocks that draw it.
 */
import { isTrue } from '../format/claim.ts';
import type { StatedClaim, StoryLine } from '../format/lesson.ts';
import type { Story } from '../format/stories.ts';
import { playStory } from '../play/play-story.ts';
import type { PlayedStory } from '../story/played-story.ts';
import { checkVersions } from './check-versions.ts';
import type { Findings } from './findings.ts';
import { checkPicture } from './check-picture.ts';
import { checkTiming } from './check-timing.ts';

export async function checkStory(story: Story, findings: Findings): Promise<void> {
  const texts = story.lines.map(({ line }) => line);
  const played = await findings.play(texts, story.lineNumber, (all) => playStory(all, story.level));
  if (played === undefined) return;
  for (const [index, line] of story.lines.entries()) checkValue(line, played, index, findings);
  checkClaims(story.claims, played, findings);
  for (const block of story.versions) checkVersions(block, played, findings);
  for (const block of story.timings) checkTiming(block, played, findings);
  for (const block of story.pictures) checkPicture(block, played, findings);
  for (const again of story.again) {
    const soFar = texts.slice(0, again.lineCount);
    for (const level of again.levels) {
      const other = await findings.play(soFar, story.lineNumber, (all) => playStory(all, level));
      if (other === undefined) continue;
      checkClaims(again.claims, other, findings);
      // The player shows a part of the whole story, in which unfinished runs have not committed yet.
      const whole = await findings.play(texts, story.lineNumber, (all) => playStory(all, level));
      if (whole !== undefined) checkAgain(again, played, whole, findings);
    }
  }
}

function checkValue(
  stated: StoryLine,
  played: PlayedStory,
  index: number,
  findings: Findings,
): void {
  const { line, gives, lineNumber } = stated;
  const value = played.gives[index];
  if (gives === undefined || gives === value) return;
  findings.add(
    lineNumber,
    value === undefined
      ? `"${line}" reads nothing. Remove "→ ${gives}".`
      : `At ${played.level}, "${line}" gives ${value}, not ${gives}. Write "→ ${value}".`,
  );
}

function checkClaims(
  claims: readonly StatedClaim[],
  played: PlayedStory,
  findings: Findings,
): void {
  for (const claim of claims) {
    findings.checkNames(claim, claim.lineNumber, played.lines);
    if (isTrue(claim, played.facts)) continue;
    findings.add(
      claim.lineNumber,
      `At ${played.level}, "${claim.text}" is not true at the end of the story. Correct or remove it.`,
    );
  }
}

function checkAgain(
  again: Story['again'][number],
  first: PlayedStory,
  other: PlayedStory,
  findings: Findings,
): void {
  const soFar = other.lines.slice(0, again.lineCount);
  const unmatched = new Set(again.differs);
  for (const [index, line] of soFar.entries()) {
    const value = other.gives[index];
    if (value === first.gives[index]) continue;
    const stated = [...unmatched].find((each) => each.line === line);
    if (stated === undefined) {
      findings.add(
        again.lineNumber,
        `At ${other.level}, another read differs. Add "${line} → ${value}".`,
      );
    } else {
      unmatched.delete(stated);
      checkValue(stated, other, index, findings);
    }
  }
  for (const { line, lineNumber } of unmatched) {
    const value = other.gives[soFar.lastIndexOf(line)];
    findings.add(
      lineNumber,
      value === undefined
        ? `The story so far has no read "${line}". Copy the line from there.`
        : `At ${other.level}, "${line}" gives ${value}, as at ${first.level}. ` +
            `Remove this line, or the level from line ${again.lineNumber}.`,
    );
  }
}
