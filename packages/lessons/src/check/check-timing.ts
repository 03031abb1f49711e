/**
 * Holds the rows of a `timing` block against the played story.
 */
import type { TimingBlock, TimingRow } from '../format/lesson.ts';
import { quoted } from '../format/text.ts';
import type { PlayedStory } from '../story/played-story.ts';
import { timeRun, timeText } from '../format/timing.ts';
import type { Findings } from './findings.ts';

function problemOf(row: TimingRow, block: TimingBlock, story: PlayedStory): string | undefined {
  const { kind, run, totalMs } = row;
  const names = story.runs.map(({ name }) => name);
  if (!names.includes(run))
    return `There is no run ${quoted(run)}. Use one of ${names.join(', ')}.`;
  const hasMiss = story.events.some(
    (event) => event.kind === 'read' && event.run === run && event.outcome === 'miss',
  );
  if (kind === 'warm' && hasMiss)
    return `A read of ${run} misses, so its caches are not warm. Write "cold".`;
  if (kind === 'cold' && !hasMiss)
    return `No read of ${run} misses, so its caches are not cold. Write "warm".`;
  const total = timeText(timeRun(story, row, block).totalMs);
  return total === timeText(totalMs)
    ? undefined
    : `"${kind} ${run}" takes ${total}, not ${timeText(totalMs)}. Write "→ ${total}".`;
}

export function checkTiming(block: TimingBlock, story: PlayedStory, findings: Findings): void {
  for (const row of block.rows) {
    const problem = problemOf(row, block, story);
    if (problem !== undefined) findings.add(row.lineNumber, problem);
  }
}
