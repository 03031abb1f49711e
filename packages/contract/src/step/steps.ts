/**
 * Groups events into steps, the points at which a person would pause. A hand-over between nodes, a commit,
 * and a batch of reads are one step each.
 */
import type { EventRecord } from '../events/runtime-event.ts';
import type { VersionVector } from '../values/version-vector.ts';
import type { ReadRecord } from '../views/run-view.ts';
import { callOf } from './causes.ts';

/** An event at its place in a timeline. */
export interface Moment {
  readonly record: EventRecord;
  readonly causes: readonly Moment[];
  /** Microseconds since the run started. */
  readonly atUs: number;
  /** Microseconds added to the event's own timestamp so that it follows its causes. */
  readonly movedUs: number;
  /** False for other runs' events, pushes and crashes. */
  readonly isOwn: boolean;
  /** Set for a read, write, push, merge or gossip. */
  readonly key: string | undefined;
  readonly version: VersionVector | undefined;
  /** A write that a failed call has undone, at this or a later step. */
  readonly isDropped: boolean;
  /** A read that lacks a write which storage already had, unless its run succeeded at `serializable`. */
  isStale: boolean;
  /** The position in `Timeline.moments`. */
  index: number;
  /** The step that the event belongs to or follows; negative if it was settled before the run. */
  step: number;
}

export type Step = readonly [Moment, ...Moment[]];

export const BEFORE_THE_RUN = -1;
const AFTER_THE_RUN = Number.POSITIVE_INFINITY;
/** Reads without a `together` field count as one batch if they began within this many microseconds. */
const TOGETHER_WITHIN_US = 20;

const runOf = ({ record }: Moment) => ('invocation' in record ? record.invocation : undefined);

/** Only events of one track can share a step. `undefined` for events that never form a step. */
function trackOf({ record }: Moment): string | undefined {
  switch (record.kind) {
    case 'cache.read':
    case 'cache.refused':
    case 'cache.write':
    case 'keys.listed':
    case 'keys.queried':
    case 'message.sent':
    case 'message.received':
    case 'fetch.finished':
      return `call ${callOf(record)}`;
    case 'function.started':
    case 'function.finished':
    case 'function.skipped':
    case 'function.retried':
    case 'function.triggered':
      return `executor ${record.executor}`;
    case 'storage.merged':
      return `commit ${record.invocation ?? record.seq}`;
    case 'cluster.changed':
      return record.change === 'worker-crashed' ? record.kind : undefined;
    case 'cache.update':
      // A fetch shows as its read, and a commit as its merges.
      return record.via === undefined ? record.kind : undefined;
    case 'storage.gossip':
    case 'commit.refused':
    case 'invocation.started':
    case 'invocation.committed':
    case 'invocation.suspended':
    case 'invocation.resumed':
    case 'invocation.finished':
      return record.kind;
    default:
      return undefined;
  }
}

function areTogether(first: ReadRecord, next: ReadRecord): boolean {
  if (first.together !== undefined || next.together !== undefined)
    return first.together === next.together;
  const beganUs = next.at - next.durationUs;
  return (
    beganUs < first.at && Math.abs(beganUs - (first.at - first.durationUs)) <= TOGETHER_WITHIN_US
  );
}

function continues([first]: Step, { record, causes, isOwn }: Moment): boolean {
  if (causes.some(({ step }) => step > first.step)) return false;
  switch (record.kind) {
    case 'cache.read':
      return first.record.kind === 'cache.read' && areTogether(first.record, record);
    case 'cache.write':
      return !isOwn && first.record.kind === 'cache.write';
    case 'storage.merged':
      return true;
    case 'function.started':
      return causes.some((cause) => cause.causes.includes(first));
    default:
      return false;
  }
}

/** Also sets `step` on every moment. `moments` must be sorted by time. */
export function groupIntoSteps(moments: readonly Moment[]): readonly Step[] {
  const steps: [Moment, ...Moment[]][] = [];
  const newestOfTrack = new Map<string, [Moment, ...Moment[]]>();
  const overlapping = new Set(
    moments.filter(({ atUs }) => atUs >= 0).flatMap((moment) => runOf(moment) ?? []),
  );
  const isSettled = (moment: Moment) =>
    moment.atUs < 0 &&
    !overlapping.has(runOf(moment) ?? '') &&
    moment.causes.every(({ step }) => step === BEFORE_THE_RUN);
  let hasEnded = false;
  for (const moment of moments) {
    if (isSettled(moment)) continue;
    if (hasEnded && !isAftermath(moment)) {
      moment.step = AFTER_THE_RUN;
      continue;
    }
    hasEnded ||= moment.record.kind === 'invocation.finished';
    const track = trackOf(moment);
    if (track === undefined) {
      moment.step = steps.length - 1;
      continue;
    }
    // The next node may have run before its predecessor sends the last of its triggers.
    const isTrigger = moment.record.kind === 'function.triggered';
    const open = isTrigger ? steps[moment.causes[0]?.step ?? -1] : newestOfTrack.get(track);
    if (open !== undefined && (isTrigger || continues(open, moment))) {
      moment.step = open[0].step;
      open.push(moment);
    } else {
      const step: [Moment] = [moment];
      moment.step = steps.push(step) - 1;
      newestOfTrack.set(track, step);
    }
  }
  return steps;
}

/** After the run's end, only its own events are shown, and pushes and gossip of what was stored by then. */
const isAftermath = ({ isOwn, record, causes }: Moment): boolean =>
  (isOwn || record.kind === 'cache.update' || record.kind === 'storage.gossip') &&
  causes.every(({ step }) => step !== AFTER_THE_RUN);
