/**
 * Turns a play into Step's timeline of one of its runs. One step of the Lab, a line of the schedule, may
 * cover several steps of that timeline, or none. Pure.
 */
import {
  type Call,
  type EventRecord,
  type Moment,
  type Timeline,
  timelineOf,
} from '@stormglass/contract';
import { type LabStep, MAIN_RUN, type PlayResult } from '@stormglass/contract/lab';
import { isConflict, isCrash } from '../../../inspect/step/scene.ts';
import { letterOf } from './actors.ts';
import { hasDecidingLine } from '../../../inspect/step/session/session-at.ts';

const timelines = new WeakMap<PlayResult, Map<string, Timeline>>();
/** The events that are shown of every run. */
const sharedKinds = new Set<EventRecord['kind']>([
  'function.started',
  'function.finished',
  'function.skipped',
  'function.retried',
  'function.triggered',
  'cache.read',
  'cache.write',
  'cache.update',
  'fetch.finished',
  'storage.merged',
  'storage.gossip',
  'storage.replicated',
]);

const isShown = (record: EventRecord, run: string): boolean =>
  record.kind === 'cluster.changed'
    ? record.change === 'worker-crashed'
    : sharedKinds.has(record.kind) || ('invocation' in record && record.invocation === run);

export function timelineOfRun(play: PlayResult, run: string): Timeline {
  const known = timelines.get(play) ?? new Map<string, Timeline>();
  const timeline =
    known.get(run) ??
    timelineOf({
      invocation: run,
      events: play.records.filter((record) => isShown(record, run)),
      initial: play.initial,
    });
  timelines.set(play, known.set(run, timeline));
  return timeline;
}

/** The calls of all runs, placed in the timeline of one and named after their runs' letters. */
export function callsOfAllRuns(play: PlayResult, shown: Timeline): Call[] {
  const within = (moment: Moment | undefined) => moment && shown.bySeq.get(moment.record.seq);
  return play.runs
    .flatMap(({ name: run }) =>
      timelineOfRun(play, run).calls.flatMap((call): Call[] => {
        const [first, ...rest] = call.moments.flatMap((moment) => within(moment) ?? []);
        if (first === undefined || first.step < 0) return [];
        const end = within(call.end) ?? (call.end && (rest.at(-1) ?? first));
        return [
          { ...call, node: `${letterOf(play, run)}.${call.node}`, moments: [first, ...rest], end },
        ];
      }),
    )
    .toSorted((a, b) => a.moments[0].index - b.moments[0].index);
}

/** The number of the Lab's step in which an event happened; 0 is before the first. */
export const stepOfSeq = ({ steps }: PlayResult, seq: number): number =>
  steps.findLastIndex(({ recordsFrom }) => recordsFrom < seq) + 1;

const runOfStep = ({ status, move }: LabStep): string | undefined =>
  status !== 'skipped' && move.kind !== 'notice' && 'run' in move ? move.run : undefined;

/** The run that made the last step, if a run did. */
export function actingRun({ steps }: PlayResult): string | undefined {
  const last = steps.at(-1);
  return last && runOfStep(last);
}

/** The run that made the last step. After any other step, the one that moved last, running ones first. */
export function defaultRun(play: PlayResult): string {
  const movers = [MAIN_RUN, ...play.steps.flatMap((step) => runOfStep(step) ?? [])];
  const isRunning = (run: string) =>
    play.runs.some(({ name, status }) => name === run && status === 'running');
  return actingRun(play) ?? movers.findLast((run) => isRunning(run)) ?? movers.at(-1) ?? MAIN_RUN;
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

/** The read of the last step, or its refused commit, for which the read rule is shown. */
export function ruledOfLastStep(
  play: PlayResult,
  timeline: Timeline,
  followed: string | undefined,
): Moment | undefined {
  const from = play.steps.at(-1)?.recordsFrom ?? 0;
  const ruled = timeline.moments.filter(
    (moment) => moment.isOwn && moment.record.seq > from && hasDecidingLine(timeline, moment),
  );
  return (
    ruled.find(({ record }) => record.kind !== 'cache.read') ??
    ruled.find(({ key }) => key === followed) ??
    ruled[0]
  );
}
