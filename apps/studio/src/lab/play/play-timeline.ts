/**
 * Turns a play into Step's timeline of one of its runs. One step of the Lab, a line of the schedule, may
 * cover several steps of that timeline, or none. Pure.
 */
import { type EventRecord, type Moment, type Timeline, timelineOf } from '@stormglass/contract';
import { MAIN_RUN, type PlayResult } from '@stormglass/contract/lab';
import { isConflict, isCrash } from '../../step/scene.ts';

const timelines = new WeakMap<PlayResult, Map<string, Timeline>>();
const accessKinds = new Set<EventRecord['kind']>([
  'cache.read',
  'cache.write',
  'cache.update',
  'storage.merged',
]);

const isShown = (record: EventRecord, run: string): boolean =>
  record.kind === 'cluster.changed'
    ? record.change === 'worker-crashed'
    : accessKinds.has(record.kind) || ('invocation' in record && record.invocation === run);

export function timelineOfRun(play: PlayResult, run: string): Timeline {
  const known = timelines.get(play) ?? new Map<string, Timeline>();
  const timeline =
    known.get(run) ??
    timelineOf({
      invocation: run,
      events: play.records.filter((record) => isShown(record, run)),
      before: play.initial,
    });
  timelines.set(play, known.set(run, timeline));
  return timeline;
}

/** The number of the Lab's step in which an event happened; 0 is before the first. */
export const stepOfSeq = ({ steps }: PlayResult, seq: number): number =>
  steps.findLastIndex(({ recordsFrom }) => recordsFrom < seq) + 1;

/** The run that made the last step, if a run did. */
export function actingRun({ steps }: PlayResult): string | undefined {
  const last = steps.at(-1);
  return last !== undefined && last.status !== 'skipped' && 'run' in last.move
    ? last.move.run
    : undefined;
}

/** The main run, or the run that has moved last since the main run ended. */
export function defaultRun({ records }: PlayResult): string {
  const hasEnded = records.some(
    (record) => record.kind === 'invocation.finished' && record.invocation === MAIN_RUN,
  );
  const last = records.findLast(
    (record) =>
      record.kind === 'cache.read' ||
      record.kind === 'cache.write' ||
      record.kind === 'invocation.started' ||
      record.kind === 'invocation.finished',
  );
  return (hasEnded ? last?.invocation : undefined) ?? MAIN_RUN;
}

/** The event that says most about the last step. */
export function leadOfLastStep(
  play: PlayResult,
  timeline: Timeline,
  followed: string | undefined,
): Moment | undefined {
  const from = play.steps.at(-1)?.recordsFrom ?? 0;
  const moments = timeline.steps.flat().filter(({ record }) => record.seq > from);
  const ranks: readonly ((moment: Moment) => boolean)[] = [
    isCrash,
    ({ record }) => record.kind.startsWith('invocation.'),
    (moment) => moment.key === followed && isConflict(timeline, moment),
    (moment) => isConflict(timeline, moment),
    ({ key }) => key !== undefined && key === followed,
    ({ record }) => record.kind === 'cache.write',
  ];
  return ranks.map((matches) => moments.find(matches)).find(Boolean) ?? moments[0];
}
