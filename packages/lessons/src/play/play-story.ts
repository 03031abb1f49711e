/**
 * Plays a story: a schedule whose lines happen in the order written.
 */
import { type ConsistencyLevel, must } from '@stormglass/core';
import {
  type Line,
  parseLine,
  playScripted,
  ringOf,
  ringSharesOf,
  scheduleOf,
  type ScriptedPlay,
  type ScriptedRun,
  type ScriptedSchedule,
  seenIn,
  sourceLines,
} from '@stormglass/simulator/scripted';
import type { PlayedStory, StoryRun } from '../story/played-story.ts';
import { checkLength, checkLines, demand, runNamed } from './check-lines.ts';
import { personOf } from './event-text.ts';
import { isRead } from './program.ts';
import { factsOf, formatValue } from './story-facts.ts';
import { StoryTable } from './story-table.ts';

/**
 * Rejects with a `ScheduleError` if a line cannot be read or played. A run commits with its last line, so
 * the beginning of a story may come out differently when it is played alone.
 */
export async function playStory(
  lines: readonly string[],
  level: ConsistencyLevel,
): Promise<PlayedStory> {
  const sources = sourceLines(lines);
  checkLength(sources);
  const parsed = sources.map(parseLine);
  const schedule = scheduleOf(parsed);
  checkLines(parsed, schedule);
  checkSessions(parsed, schedule);
  const play = await playScripted(schedule, { level, recordsTurns: true });
  const table = new StoryTable(lines, schedule);
  for (const turn of play.turns) table.add(turn);
  const byIndex = new Map(parsed.map((line) => [line.lineIndex, line]));
  return {
    level,
    lines,
    gives: lines.map((_, index) =>
      byIndex.get(index)?.kind === 'gossip'
        ? table.events.find(({ lineIndex }) => lineIndex === index)?.value
        : valueRead(byIndex.get(index), play),
    ),
    events: table.events,
    runs: [...schedule.runs.values()].map(storyRunOf),
    machines: schedule.workers,
    storages: ringSharesOf(schedule),
    owners: new Map(schedule.keys.map((key) => [key, ringOf(schedule).ownerOf('user', key)])),
    versions: table.graph.versions,
    facts: factsOf(schedule, play),
  };
}

function checkSessions(lines: readonly Line[], schedule: ScriptedSchedule): void {
  for (const line of lines) {
    if (line.kind !== 'continues') continue;
    // The later run may have no line yet, when only the beginning of a story is played.
    const first = schedule.runs.get(line.run)?.steps[0];
    if (first === undefined) continue;
    const isOver = runNamed(line.earlier, line, schedule).steps.every(
      ({ lineIndex }) => lineIndex < first.lineIndex,
    );
    demand(
      isOver,
      first,
      `needs the session of ${line.earlier}. Move it below the last line of ${line.earlier}.`,
    );
  }
}

function valueRead(line: Line | undefined, { answers }: ScriptedPlay): string | undefined {
  if (line?.kind !== 'run' || !isRead(line)) return undefined;
  const answer = must(answers.get(line.run), `the answer of ${line.run}`);
  return answer.failure === undefined ? formatValue(seenIn(answer)[line.lineIndex]) : 'refused';
}

const storyRunOf = ({ name, nodes, edges, continues }: ScriptedRun): StoryRun => ({
  name,
  person: personOf(name),
  nodes: nodes.map(({ id, worker, steps }) => ({
    name: id,
    machine: worker,
    lineIndexes: steps.map(({ lineIndex }) => lineIndex),
  })),
  edges,
  continues,
});
