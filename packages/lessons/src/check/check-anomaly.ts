/**
 * Plays an anomaly at each level and compares it with its table.
 */
import { allLevels } from '@stormglass/core';
import { type Claim, isTrue } from '../format/claim.ts';
import type { Anomaly, LevelVerdict } from '../format/lesson.ts';
import { cellOf } from '../read/read-anomalies.ts';
import { playStory } from '../play/play-story.ts';
import type { StoryFacts } from '../story/played-story.ts';
import type { Findings } from './findings.ts';

function verdictOf(claim: Claim, facts: StoryFacts): LevelVerdict {
  if (isTrue(claim, facts)) return 'yes';
  const { runs } = facts;
  if (runs.some(({ failure }) => failure !== undefined)) return 'refused';
  if (runs.some(({ reads }) => reads.some(({ siblings }) => siblings.length > 1)))
    return 'both kept';
  return runs.some(({ attempts }) => attempts > 1) ? 'starts again' : 'no';
}

export async function checkAnomaly(anomaly: Anomaly, findings: Findings): Promise<void> {
  const { claim, schedule, verdicts, lineNumber, rowLineNumber } = anomaly;
  findings.checkNames(claim, lineNumber, schedule);
  for (const level of allLevels) {
    const stated = verdicts[level];
    if (stated === undefined) continue;
    const played = await findings.play(schedule, lineNumber, (lines) => playStory(lines, level));
    if (played === undefined) return;
    const verdict = verdictOf(claim, played.facts);
    if (verdict === stated) continue;
    findings.add(
      rowLineNumber,
      `At ${level}, the anomaly of line ${lineNumber} is not "${cellOf(stated)}". ` +
        `Write "${cellOf(verdict)}".`,
    );
  }
}
