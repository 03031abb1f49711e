/**
 * The pure state machine of an accepted run, which defines what each event does in each state. The table
 * saves what a step asks for, and only then adopts the new state and carries out the effects.
 */
import {
  CANCELLED_BETWEEN_SEGMENTS,
  type Failure,
  type InvocationId,
  segmentIdOf,
  segmentOfId,
  withCanceller,
  withPendingCancellation,
  nodePathOf,
} from '@stormglass/core';
import {
  acceptedIdentity,
  alreadyResumed,
  type ArgumentMap,
  atCheckpoint,
  type BroughtDefinitions,
  dueMsOf,
  type EarlyRule,
  type GivenOutcomes,
  identityAfterTimeOut,
  type InvocationAnswer,
  isOpenTimeOut,
  isPlatformFault,
  joinInvoked,
  type MachinePeer,
  mayBeOfCall,
  nextSegment,
  type RequestMark,
  type Resume,
  spillResults,
  type StoreEntry,
  waitsIn,
  withResume,
  withResumeOfRound,
} from '@stormglass/runtime';
import {
  isWaitingRun,
  type RunMove,
  UNUSED_VALUES,
  type WaitEnd,
  type WaitingRun,
} from '../protocol/accepted-records.ts';
import { machineOfInvocation } from '../protocol/invocation-id.ts';
import type { InvocationTarget, Program } from '../protocol/program.ts';
import type { SavedNotice } from './failure-notices.ts';
import { hasLeftPaths } from './former-paths.ts';
import { failedAnswer, mayHaveSucceeded } from './invocation-record.ts';
import { hasLostTooOften, isGivenUp, givenUp, withFault } from './pauses.ts';
import {
  hasSavedCancellation,
  isAtRest,
  lineOfRun,
  NEW_SEGMENT,
  type Run,
  type Segment,
  segmentOf,
  sharesDeliveryKey,
} from './run.ts';
import { timesAfter } from './run-times.ts';
import { leftValuesOf, progressOf, withProgress, withState } from './waiting-record.ts';

/** The definitions that a run with a wait keeps: a copy that its program's runs share, or its own draft. */
export type Pin =
  | { readonly programKey: string; readonly entries: readonly StoreEntry[] }
  | { readonly draft: BroughtDefinitions };

/** The target of a run at the time it is sent. Until it is pinned, a run uses its target's newest version. */
export interface Binding {
  readonly target: InvocationTarget;
  readonly program: Program;
  readonly firstBlock: number;
  readonly pin?: Pin | undefined;
  /** The sealed arguments at the ports of the target, if those may have moved. */
  readonly arguments?: ArgumentMap | undefined;
  /** The pin has earlier versions, since the arguments do not fit the newest. */
  readonly isEarlier?: boolean | undefined;
  /** The name that an unnamed run gets when it is pinned. */
  readonly name?: string | undefined;
}

/** The parts of a run's record that are different under newer versions. */
export interface FittedRun {
  readonly request: Pick<WaitingRun['request'], 'arguments' | 'given' | 'family' | 'timeoutMs'>;
  readonly waiting: Pick<WaitingRun['waiting'], 'kept' | 'unsaved'>;
  readonly renamed: RunMove['renamed'];
}

export type RunEvent =
  /** The run is new, and has the state in which it begins. `entries` become durable with it. */
  | {
      readonly type: 'accepted';
      readonly entries: readonly StoreEntry[];
      readonly pin?: Pin;
      /** The run is a handler, and was already saved together with the failure that it handles. */
      readonly isSaved?: boolean;
      /** The run failed before it could be queued, and this `onFailure` run is saved with it. */
      readonly handler?: Run | undefined;
    }
  | { readonly type: 'dispatched'; readonly machine: MachinePeer; readonly binding?: Binding }
  /** The machine had no room or, if `mayRun` is set, its link broke. */
  | { readonly type: 'unanswered'; readonly mayRun: boolean }
  /** The segment cannot be sent, now or later. */
  | { readonly type: 'unsendable'; readonly failure: Failure }
  /** The answer's token is signed, and its checkpoint sealed. */
  | { readonly type: 'answered'; readonly answer: InvocationAnswer }
  /** The synchronous call that the run started as has timed out, and its requests are saved. */
  | { readonly type: 'call-timed-out'; readonly answer: InvocationAnswer }
  /** The machine that has received the segment has found its answer in storage. */
  | { readonly type: 'recalled-by-machine'; readonly answer: InvocationAnswer }
  /** With `isUnsure`, storage could not be asked. */
  | {
      readonly type: 'recalled';
      readonly answer: InvocationAnswer | undefined;
      readonly isUnsure?: boolean;
    }
  | { readonly type: 'due' }
  /** The run has been given its place under its limits, or those have changed. */
  | { readonly type: 'limited' }
  /** A hold has ended, so the run may no longer be on hold. */
  | { readonly type: 'released' }
  | {
      readonly type: 'resumed';
      readonly node: string;
      readonly resume: Resume;
      readonly request: WaitEnd['request'];
      readonly valueTag?: WaitEnd['valueTag'];
      /** Set if the path names no round. */
      readonly early?: EarlyRule | undefined;
    }
  /** The run continues with these versions. `fitted` was computed while holding the run's lock. */
  | {
      readonly type: 'moved';
      readonly target: InvocationTarget;
      readonly program: Program;
      readonly pin: Pin;
      readonly fitted: FittedRun;
      /** Absent if the newer versions give the run no name. It then keeps its current name. */
      readonly name?: string | undefined;
      readonly actor?: string | undefined;
    }
  /** Without `isDurable`, the run ends even if the disk is full. */
  | {
      readonly type: 'cancelled';
      readonly isDurable: boolean;
      readonly caller?: InvocationId | undefined;
    }
  | { readonly type: 'forgotten' };

export type Write =
  | {
      readonly type: 'record';
      readonly entries?: readonly StoreEntry[];
      readonly ends?: readonly WaitEnd[];
      /** Results of items that leave the checkpoint, by the name of their part. */
      readonly parts?: ReadonlyMap<string, string>;
    }
  | {
      readonly type: 'answer';
      readonly answer: InvocationAnswer;
      readonly ends?: readonly WaitEnd[];
      /** The run of `onFailure`, which becomes durable with the answer. */
      readonly handler?: Run | undefined;
      /** The notice for the failure triggers, which also becomes durable with the answer. */
      readonly entries?: readonly StoreEntry[];
      readonly forRetry?: Run['saved']['forRetry'];
    }
  | { readonly type: 'removal' };

export type Effect =
  | { readonly type: 'cancel'; readonly machine: MachinePeer }
  | { readonly type: 'recall' }
  /** The run has a new identity, so the duplicates waiting on its original key can now get their answer. */
  | { readonly type: 'unlock' }
  | { readonly type: 'handle'; readonly handler: Run }
  /** The notice of a failure that needs attention is durable. */
  | { readonly type: 'tell'; readonly notice: SavedNotice }
  /** Requests a `due` event after `inMs`. */
  | { readonly type: 'wake'; readonly inMs: number }
  /** The segment is over. `after` has the waits that its checkpoint has left open. */
  | { readonly type: 'checkpoint'; readonly answer: InvocationAnswer; readonly after: WaitingRun }
  | { readonly type: 'begin'; readonly resumed: ReadonlyMap<string, Resume> }
  | {
      readonly type: 'end';
      readonly answer: InvocationAnswer;
      /** The answer of the run that came first with the same idempotency key, if another one did. */
      readonly first: InvocationAnswer | undefined;
      /** No scheduler has reported this end to the trace. */
      readonly isUnreported: boolean;
      /** The answer of a cancelled segment that has committed a checkpoint. A retry continues from there. */
      readonly committed?: InvocationAnswer | undefined;
      /** The trailing part of the answer's `marks`, which is not among the run's concerns yet. */
      readonly openMarks?: readonly RequestMark[];
    }
  /** No stored record refers to the segment any more, so storage may drop its answer. */
  | { readonly type: 'discard' };

export interface Step {
  /** `undefined` once it is forgotten. */
  readonly run: Run | undefined;
  readonly write?: Write | undefined;
  readonly effects?: readonly Effect[] | undefined;
  /** Why the event was turned down. */
  readonly refusal?: Failure;
  /** The step to take if the store refuses the write. Without one, the event's sender gets the refusal. */
  readonly ifRefused?: Step | undefined;
}

export interface RunEnd {
  readonly failure: Failure;
  readonly hasHandler: boolean;
}

export interface StepContext {
  /** Milliseconds since 1970. */
  readonly nowMs: number;
  /** From 0 to 1. */
  readonly random: () => number;
  /** Whether the line has room for a suspended run to wake up. */
  readonly hasRoom: (line: string) => boolean;
  /** Whether the run's function or DAG is on hold. */
  readonly isOnHold: (run: Run) => boolean;
  /** Whether the run's limits have no place for it yet. */
  readonly isHeld: (run: Run) => boolean;
  /** Whether the run's segment has begun a shielded node, in any of its tries. */
  readonly isShielded: (run: Run) => boolean;
  /** The sealed log of the run's requests after this checkpoint, if its handler takes them. */
  readonly requestLogOf: (run: Run, checkpoint: InvocationAnswer) => string | undefined;
  /** The sealed text of the keyed requests that this checkpoint leaves to the next segment, if any. */
  readonly keyedRequestsOf: (run: Run, checkpoint: InvocationAnswer) => string | undefined;
  /** The fields of this failure's last event that a retry needs, if the run has a trace. */
  readonly forRetryOf: (
    run: Run,
    last: InvocationAnswer,
    committed?: InvocationAnswer,
  ) => Run['saved']['forRetry'];
  /**
   * The marks for the requests of this failed or cancelled run that no retry or handler will take over.
   * @param answer the segment's own answer
   */
  readonly openMarksOf: (run: Run, answer: InvocationAnswer, end: RunEnd) => readonly RequestMark[];
  /** The notice for the failure triggers, if one of them takes this end of the run. */
  readonly noticeOf: (run: Run, last: InvocationAnswer) => SavedNotice | undefined;
  /**
   * The run of `onFailure` that this failure starts, if any.
   * @param committed the segment's own answer, if it has committed a checkpoint
   */
  readonly handlerOf: (
    run: Run,
    last: InvocationAnswer,
    committed?: InvocationAnswer,
  ) => Run | undefined;
}

const REFUSED_MS = 1_000;
const KEPT_MOVES_MAX = 20;

const cancelled = (detail: string): Failure => ({ type: 'cancelled', detail });

/**
 * Applies an event. An event that does not apply in the run's state is ignored, because it may be outdated.
 */
export function step(run: Run, event: RunEvent, now: StepContext): Step {
  const next = decide(run, event, now);
  const state = next.run?.state;
  if (next.run === undefined || state?.status !== 'queued') return next;
  // A run that is already queued is checked for holds when it is dispatched.
  const isNew = run.state.status !== 'queued' || event.type === 'accepted';
  // Every transition into the queue checks the holds and the limits. A segment already on a machine may
  // finish.
  if (isNew && state.segment.machine === undefined && now.isOnHold(next.run))
    return putOnHold({ ...next, run: next.run }, state.segment, event.type === 'recalled');
  if (!now.isHeld(next.run)) return next;
  return { ...next, run: { ...next.run, state: { ...state, status: 'held' } } };
}

/**
 * Puts a run on hold. If its segment may have committed, asks storage first, because a hold can outlast the
 * idempotency record that would identify the next try as a duplicate.
 */
function putOnHold(next: Step & { readonly run: Run }, segment: Segment, isRecalled = false): Step {
  if (isRecalled || (segment.retry === undefined && !segment.isRepeated))
    return { ...next, run: { ...next.run, state: { status: 'on-hold', segment } } };
  return {
    ...next,
    run: { ...next.run, state: { status: 'recalling', segment } },
    effects: [...(next.effects ?? []), { type: 'recall' }],
  };
}

function decide(run: Run, event: RunEvent, now: StepContext): Step {
  const { state } = run;
  const isSendable = state.status === 'queued' || state.status === 'running';
  switch (event.type) {
    case 'accepted':
      return accept(run, event, now);
    case 'dispatched':
      return isSendable ? dispatch(run, state.segment, event, now) : { run };
    case 'unanswered': {
      if (state.status !== 'running') return { run };
      const change = event.mayRun ? { isRepeated: true } : { machine: undefined };
      return { run: withSegment(run, change) };
    }
    case 'unsendable':
      return isSendable ? withdraw(run, state.segment, event.failure, now) : { run };
    case 'answered':
      return state.status === 'running'
        ? takeAnswer(run, state.segment, event.answer, now)
        : { run };
    case 'recalled-by-machine':
      return state.status === 'running'
        ? conclude(run, state.segment, event.answer, now, true)
        : { run };
    case 'call-timed-out':
      return state.status === 'running'
        ? conclude(run, { ...state.segment, isOfCall: true }, event.answer, now)
        : { run };
    case 'recalled': {
      if (state.status !== 'recalling') return { run };
      const { otherwise } = state;
      const segment = event.isUnsure ? { ...state.segment, isRepeated: true } : state.segment;
      if (event.answer !== undefined) return conclude(run, segment, event.answer, now, true);
      if (otherwise !== undefined)
        return conclude(run, segment, failedAnswer(run.saved, otherwise), now);
      const queued = { ...run, state: { status: 'queued', segment } } as const;
      return segment.isCancelled ? stop(queued, segment, now) : { run: queued };
    }
    case 'due':
      if (state.status === 'saving')
        return conclude(run, state.segment, state.answer, now, state.isRecalled);
      if (state.status === 'paused')
        return { run: { ...run, state: { ...state, status: 'queued' } } };
      return state.status === 'suspended' ? wake(run, now) : { run };
    case 'limited':
      return state.status === 'held' && !now.isHeld(run)
        ? { run: { ...run, state: { ...state, status: 'queued' } } }
        : { run };
    case 'released':
      return state.status === 'on-hold' && !now.isOnHold(run)
        ? { run: { ...run, state: { ...state, status: 'queued' } } }
        : { run };
    case 'resumed':
      return resume(run, event, now);
    case 'moved':
      return move(run, event, now);
    case 'cancelled':
      return cancel(run, event, now);
    case 'forgotten':
      if (state.status !== 'ended') return { run };
      return {
        run: undefined,
        write: { type: 'removal' },
        effects: [{ type: 'discard' }],
        ifRefused: { run: undefined },
      };
  }
}

function withSegment(run: Run, change: Partial<Segment>): Run {
  const { state } = run;
  return 'segment' in state
    ? { ...run, state: { ...state, segment: { ...state.segment, ...change } } }
    : run;
}

/** The run with the fields that let it be suspended, and the entries that its definitions need. */
function pinned(run: Run, pin: Pin, nowMs: number): Step & { readonly run: Run } {
  const { saved, firstBlock } = run;
  const first = { segment: 1, segmentAtMs: Math.floor(nowMs), kept: new Map() };
  const waiting = { ...first, ...saved.waiting, firstBlock };
  if ('draft' in pin) {
    const request = saved.request && { ...saved.request, program: pin.draft };
    return { run: { ...run, saved: { ...saved, waiting, request } }, write: { type: 'record' } };
  }
  const { programKey, entries } = pin;
  return {
    run: { ...run, saved: { ...saved, waiting: { ...waiting, programKey } } },
    write: { type: 'record', entries },
  };
}

/**
 * The write and the effect that notify the failure triggers. If there is a handler, only its own failure is
 * reported.
 */
function telling(
  run: Run,
  last: InvocationAnswer | undefined,
  handler: Run | undefined,
  now: StepContext,
) {
  const [failed, answer] = handler === undefined ? [run, last] : [handler, handler.saved.answer];
  const notice = answer?.failure && now.noticeOf(failed, answer);
  return notice && { entries: [notice.entry], effects: [{ type: 'tell', notice } as const] };
}

function accept(
  run: Run,
  { entries, pin, isSaved = false, handler }: Extract<RunEvent, { type: 'accepted' }>,
  now: StepContext,
): Step {
  const { saved, state } = run;
  const { nowMs } = now;
  if (state.status === 'suspended' && isWaitingRun(saved))
    return { run: suspended(run, saved, nowMs), write: { type: 'record', entries } };
  const own = pin !== undefined && 'entries' in pin ? pin.entries : [];
  const { answer } = saved;
  const notification = isSaved ? undefined : telling(run, answer, handler, now);
  const effects = answer && [
    ...(notification?.effects ?? []),
    { type: 'end', answer, first: undefined, isUnreported: false } as const,
  ];
  if (answer !== undefined && handler !== undefined)
    return {
      run: { ...run, saved: { ...saved, related: { handledBy: handler.saved.id } } },
      write: {
        type: 'answer',
        answer,
        handler,
        ...(notification && { entries: notification.entries }),
      },
      effects: [{ type: 'handle', handler }, ...(effects ?? [])],
    };
  return {
    run: pin === undefined ? run : pinned(run, pin, nowMs).run,
    write: isSaved
      ? undefined
      : { type: 'record', entries: [...entries, ...own, ...(notification?.entries ?? [])] },
    effects,
  };
}

function dispatch(
  run: Run,
  segment: Segment,
  { machine, binding }: Extract<RunEvent, { type: 'dispatched' }>,
  { nowMs, isHeld, isOnHold }: StepContext,
): Step {
  // The run's name may now resolve to a different definition, whose limits it has not passed.
  const toSend = { ...run, ...(binding && { program: binding.program }) };
  if (machine !== segment.machine && isOnHold(toSend))
    return putOnHold({ run }, { ...segment, machine: undefined });
  const isStopped = run.state.status === 'queued' && isHeld(toSend);
  const state: Run['state'] = isStopped
    ? { status: 'held', segment }
    : { status: 'running', segment: { sentAtMs: nowMs, ...segment, machine } };
  if (binding === undefined) return { run: { ...run, state } };
  const { target, program, firstBlock, pin, arguments: args } = binding;
  const request = run.saved.request && { ...run.saved.request, ...(args && { arguments: args }) };
  const name = run.saved.name ?? binding.name;
  const saved = { ...run.saved, target, program: program.text, request, name };
  const followed = { saved, program, firstBlock, state };
  const bound = args === undefined ? followed : withSegment(followed, { values: undefined });
  // Without this pin the newest versions would run, so the run waits until it can be saved.
  if (pin !== undefined && binding.isEarlier === true) return pinned(bound, pin, nowMs);
  // If the pin is refused, send the run anyway. The scheduler refuses it, which is a fault, so it is
  // dispatched again.
  return pin === undefined
    ? { run: bound }
    : { ...pinned(bound, pin, nowMs), ifRefused: { run: bound } };
}

function move(
  run: Run,
  { target, program, pin, fitted, name, actor }: Extract<RunEvent, { type: 'moved' }>,
  { nowMs }: StepContext,
): Step {
  const { saved: before } = run;
  if (!isAtRest(run) || !isWaitingRun(before)) return { run };
  const { segment } = before.waiting;
  const { renamed } = fitted;
  const record = { atMs: Math.floor(nowMs), segment, from: before.program, renamed, actor };
  const saved = {
    ...{ ...before, target, program: program.text, name: name ?? before.name },
    request: { ...before.request, ...fitted.request, program: undefined },
    waiting: { ...before.waiting, ...fitted.waiting },
    moves: [...(before.moves ?? []), record].slice(-KEPT_MOVES_MAX),
  };
  return pinned(withSegment({ ...run, saved, program }, { values: undefined }), pin, nowMs);
}

function takeAnswer(run: Run, before: Segment, answer: InvocationAnswer, now: StepContext): Step {
  const { failure, attempts, lostValidations } = answer;
  if (failure === undefined || !isPlatformFault(failure)) return conclude(run, before, answer, now);
  const segment = withFault(before, { failure, attempts, lostValidations }, now);
  const paused = { ...run, state: { status: 'paused', segment } } as const;
  if (segment.isCancelled && !now.isShielded(run)) return stop(paused, segment, now);
  if (hasLostTooOften(segment)) return withdraw(paused, segment, failure, now);
  if (isGivenUp(segment)) return withdraw(paused, segment, givenUp(failure), now);
  return { run: paused, effects: [{ type: 'wake', inMs: segment.pausedMs - before.pausedMs }] };
}

/**
 * Ends a run that no scheduler has. If it was sent before, asks storage first, because a commit whose reply
 * was lost has taken effect.
 */
function withdraw(run: Run, segment: Segment, otherwise: Failure, now: StepContext): Step {
  if (segment.retry === undefined && !segment.isRepeated)
    return conclude(run, segment, failedAnswer(run.saved, otherwise), now);
  return {
    run: { ...run, state: { status: 'recalling', segment, otherwise } },
    effects: [{ type: 'recall' }],
  };
}

/**
 * Cancels a segment. A busy segment is cancelled when it handles its next event. A shielded segment is
 * cancelled when it ends. If a scheduler has the segment, that scheduler decides, because it learns of a
 * shield first.
 */
function stop(run: Run, segment: Segment, now: StepContext): Step {
  const { status } = run.state;
  const { machine, retry } = segment;
  if (status === 'recalling' || status === 'saving') return { run };
  if (machine !== undefined) return { run, effects: [{ type: 'cancel', machine }] };
  if (status === 'running' || now.isShielded(run)) return { run };
  const detail =
    retry === undefined
      ? 'It was cancelled before it ran.'
      : `It was cancelled while it waited to run again. The last fault: ${retry.failure.detail}`;
  return withdraw(run, segment, cancelled(detail), now);
}

/** The failure with which a run ends. Adds a cancellation that its scheduler may not have received. */
function lastFailureOf(run: Run, segment: Segment, failure: Failure, now: StepContext): Failure {
  const isPending = segment.isCancelled && now.isShielded(run);
  const last = isPending ? withPendingCancellation(failure, mayHaveSucceeded(failure)) : failure;
  return withCanceller(last, segment.cancelledBy);
}

function cancel(
  before: Run,
  { isDurable, caller }: Extract<RunEvent, { type: 'cancelled' }>,
  now: StepContext,
): Step {
  const { saved, state } = before;
  if (state.status === 'ended' || hasSavedCancellation(saved)) return { run: before };
  const segment = { ...(segmentOf(before) ?? NEW_SEGMENT), isCancelled: true, cancelledBy: caller };
  const stopped = (run: Run): Step => stop(withSegment(run, segment), segment, now);
  if (!isDurable) return state.status === 'suspended' ? { run: before } : stopped(before);
  // An acknowledged cancellation is saved, or the next controller would start the run again.
  if (!isWaitingRun(saved)) {
    const { run, write, effects } = stopped({ ...before, saved: { ...saved, isCancelled: true } });
    return { run, effects, write: write ?? { type: 'record' } };
  }
  const ends = [{ node: '', by: 'cancellation', atMs: Math.floor(now.nowMs) }] as const;
  const { run, write, effects } = stopped({
    ...before,
    saved: withState(saved, { isCancelled: true }),
  });
  return {
    run,
    effects,
    write:
      write?.type === 'answer'
        ? { ...write, ends: [...ends, ...(write.ends ?? [])] }
        : { type: 'record', ends },
  };
}

/**
 * Handles the final answer of a segment.
 * @param isRecalled the answer came from storage, not from a scheduler
 */
function conclude(
  run: Run,
  segment: Segment,
  answer: InvocationAnswer,
  now: StepContext,
  isRecalled = false,
): Step {
  const { saved } = run;
  const { checkpoint } = answer;
  const isOwn = segmentOfId(answer.invocation).run === saved.id;
  const saveLater: Step = {
    run: { ...run, state: { status: 'saving', segment, answer, isRecalled } },
    effects: [{ type: 'wake', inMs: REFUSED_MS }],
  };
  // A run that started as a call has the call's id. After a takeover, only the id's format or a record can
  // show that.
  const mayHaveBeenCall =
    isRecalled || segment.isRepeated || machineOfInvocation(saved.id) !== undefined;
  const mayBeInherited =
    !isOwn || segment.isOfCall === true || (segment.isTakenOver === true && mayHaveBeenCall);
  const again = mayBeInherited ? afterTimeOutOfCall(run, segment, answer, now) : undefined;
  if (again !== undefined) {
    const state = { status: 'saving', segment: { ...segment, isOfCall: true }, answer } as const;
    return { ...again, ifRefused: { ...saveLater, run: { ...run, state } } };
  }
  if (checkpoint !== undefined && isOwn && !segment.isCancelled && isWaitingRun(saved))
    return { ...passCheckpoint(run, saved, answer, checkpoint, now), ifRefused: saveLater };
  const attempts = Math.max(answer.attempts, segment.retry?.attempts ?? 0);
  const isLater = (saved.waiting?.segment ?? 1) > 1 || checkpoint !== undefined;
  const outcome = outcomeOf(run, answer, { isOwn, isUntried: isLater && attempts === 0 });
  const sinceStartUs = Math.round((now.nowMs - saved.startedAtMs) * 1_000);
  const invoked = joinInvoked(saved.waiting?.invoked, answer.invoked);
  const ending = {
    ...outcome,
    ...(invoked && { invoked }),
    ...(saved.waiting?.usedSeed && { usedSeed: true }),
    ...(outcome.failure && { failure: lastFailureOf(run, segment, outcome.failure, now) }),
    invocation: saved.id,
    attempts: Math.max(attempts, Number(isLater)) + (saved.waiting?.restarts ?? 0),
    durationUs: Math.max(answer.durationUs, isLater ? sinceStartUs : 0),
  };
  const hasBegun = (segment.retry?.attempts ?? 0) > 0;
  // A retry needs the failure's last event, which was probably lost with the machine that recorded it.
  const isLostFailure =
    (segment.isTakenOver === true || segment.isRepeated) && isOwn && answer.failure !== undefined;
  const mayHaveTrace = hasBegun || isLostFailure;
  // Report the end, because the next retry cannot fall back on the previous run, whose nodes had other paths.
  const isRenamed = isOwn && answer.failure !== undefined && hasLeftPaths(saved.request?.family);
  const isUnreported =
    checkpoint !== undefined ||
    (answer.attempts === 0 ? mayHaveTrace || isLater || isRenamed : mayHaveTrace && isRecalled);
  const first = isOwn || checkpoint !== undefined ? undefined : answer;
  // Drop the caller's credentials and the unused resume values. The values are saved separately for a retry.
  const waiting = saved.waiting && { ...saved.waiting, kept: new Map(), unrecorded: undefined };
  const handler = isOwn
    ? ending.failure && now.handlerOf(run, ending, checkpoint && answer)
    : undefined;
  const end = isOwn &&
    ending.failure && { failure: ending.failure, hasHandler: handler !== undefined };
  const openMarks = end ? now.openMarksOf(run, answer, end) : [];
  const last = withOpenMarks(ending, openMarks);
  const related = handler ? { ...saved.related, handledBy: handler.saved.id } : saved.related;
  const times = timesAfter(saved, segment, now.nowMs, isLater);
  const notification = isOwn ? telling(run, last, handler, now) : undefined;
  const committed = isOwn ? checkpoint && answer : undefined;
  const hasLastEvent = isOwn && (isUnreported || attempts > 0);
  // A failed run leaves its unused resume values to its retry.
  const isFinal = handler !== undefined || (last.failure?.type ?? 'cancelled') === 'cancelled';
  const leftValues = isFinal ? leftValuesOf(saved) : undefined;
  const ended: Step = {
    run: {
      ...run,
      saved: { ...saved, request: undefined, waiting, related, times, leftValues },
      state: { status: 'ended' },
    },
    effects: [
      ...(handler ? [{ type: 'handle', handler } as const] : []),
      ...(notification?.effects ?? []),
      {
        type: 'end',
        answer: last,
        first,
        isUnreported,
        committed,
        ...(openMarks.length > 0 && { openMarks }),
      },
    ],
  };
  const ends = last.failure && !handler ? unusedValuesOf(run, now) : undefined;
  // A full disk must not change the result. Retry the save only if something would otherwise be lost.
  const ifRefused = (handler ?? ends ?? notification ?? leftValues) ? saveLater : ended;
  return {
    ...ended,
    write: {
      type: 'answer',
      answer: last,
      handler,
      // Save the retry data now. This write removes the request, and the event built from it becomes durable
      // only later.
      ...(hasLastEvent && last.failure && { forRetry: now.forRetryOf(run, last, committed) }),
      ...(ends && { ends }),
      ...(notification && { entries: notification.entries }),
    },
    ifRefused,
  };
}

/**
 * Fewer timeouts are excused for a synchronous call than for an accepted run, so a call's timeout is not the
 * final outcome of an accepted run with the same key. The timeout keeps that key, and the run continues under
 * a new key, as after a fault.
 */
function afterTimeOutOfCall(
  run: Run,
  before: Segment,
  answer: InvocationAnswer,
  now: StepContext,
): Step | undefined {
  const { request } = run.saved;
  const { failure, attempts } = answer;
  if (failure === undefined || !isOpenTimeOut(answer) || before.isCancelled) return undefined;
  if (request === undefined || !mayBeOfCall(request.identity)) return undefined;
  // Redeliveries would not find a retry that commits under that other key.
  if (sharesDeliveryKey(run)) return undefined;
  const segment = withFault({ ...before, isOfCall: undefined }, { failure, attempts }, now);
  const identity = identityAfterTimeOut(request.identity);
  return {
    run: {
      ...run,
      saved: { ...run.saved, request: { ...request, identity } },
      state: { status: 'paused', segment },
    },
    write: { type: 'record' },
    effects: [{ type: 'unlock' }, { type: 'wake', inMs: segment.pausedMs - before.pausedMs }],
  };
}

/** The saved answer has the marks, so that the next controller finds those which are not durable yet. */
function withOpenMarks(
  { openMarks: _openMarks, receipts, ...rest }: InvocationAnswer,
  added: readonly RequestMark[],
): InvocationAnswer {
  // The last event of a failure is made from its receipts.
  const answer = rest.failure && receipts ? { ...rest, receipts } : rest;
  return added.length === 0 ? answer : { ...answer, marks: [...(answer.marks ?? []), ...added] };
}

/**
 * Saves the unused resume values for a retry. Their senders already got a response, and will not resend them.
 */
function unusedValuesOf({ saved }: Run, { nowMs }: StepContext): readonly WaitEnd[] | undefined {
  const { kept } = saved.waiting ?? {};
  if (kept === undefined || kept.size === 0) return undefined;
  return [{ node: UNUSED_VALUES, by: 'request', atMs: Math.floor(nowMs), kept }];
}

/** The run's outcome. If the run ends at a checkpoint, it was cancelled. */
function outcomeOf(
  { saved }: Run,
  answer: InvocationAnswer,
  { isOwn, isUntried }: Readonly<Record<'isOwn' | 'isUntried', boolean>>,
): InvocationAnswer {
  if (answer.checkpoint === undefined && !(isUntried && answer.failure?.type === 'cancelled'))
    return answer;
  const other = `A request with its idempotency key came first, as the run ${answer.invocation}.`;
  return failedAnswer(saved, isOwn ? CANCELLED_BETWEEN_SEGMENTS : cancelled(other));
}

function passCheckpoint(
  run: Run,
  saved: WaitingRun,
  answer: InvocationAnswer,
  checkpoint: GivenOutcomes,
  now: StepContext,
): Step {
  const segment = saved.waiting.segment + 1;
  const request = {
    ...saved.request,
    identity: acceptedIdentity(segmentIdOf(saved.id, segment)),
    sessionToken: answer.sessionToken,
    isTokenBinding: true,
    // The caller already got its 202, so the result is no longer an HTTP response and these rules do not
    // apply.
    on5xx: undefined,
    on4xx: undefined,
    failsOn4xx: undefined,
    isQueued: undefined,
    warnings: undefined,
    requestLog: now.requestLogOf(run, answer),
    keyedRequests: now.keyedRequestsOf(run, answer),
  };
  const { given, kept } = atCheckpoint(progressOf(saved), checkpoint);
  const { parts, left } = spillResults(given, segment);
  const hasParts = saved.waiting.hasParts ?? (parts.size > 0 || undefined);
  const restarts = (saved.waiting.restarts ?? 0) + Math.max(0, answer.attempts - 1);
  const invoked = joinInvoked(saved.waiting.invoked, answer.invoked);
  const state = {
    segment,
    hasParts,
    startAtMs: undefined,
    ...(restarts > 0 && { restarts }),
    ...(invoked && { invoked }),
    ...(answer.usedSeed && { usedSeed: true }),
  };
  const times = timesAfter(saved, segmentOf(run), now.nowMs, true);
  const after = withProgress(withState({ ...saved, request, times }, state), {
    given: left,
    kept,
  });
  const { run: next, write, effects = [] } = proceed(run, after, now);
  return {
    run: next,
    write: { ...write, parts },
    effects: [
      { type: 'checkpoint', answer: { ...answer, invocation: saved.id }, after },
      ...effects,
    ],
  };
}

/**
 * The time against which the run's waits are checked for timeouts. No wait times out while the run is on
 * hold, so a resume that arrives then wins.
 */
export const timeOfWaits = (run: Run, now: Pick<StepContext, 'nowMs' | 'isOnHold'>): number =>
  now.isOnHold(run) ? -Infinity : now.nowMs;

function resume(
  run: Run,
  { node, resume: value, request, early, valueTag }: Extract<RunEvent, { type: 'resumed' }>,
  now: StepContext,
): Step {
  const { saved, state } = run;
  if (!isWaitingRun(saved) || segmentOf(run)?.isCancelled === true)
    return { run, refusal: alreadyResumed(node, 'its run has ended') };
  const [before, nowMs] = [progressOf(saved), timeOfWaits(run, now)];
  const progress =
    early === undefined
      ? withResume(before, node, value, nowMs)
      : withResumeOfRound(before, node, value, { nowMs, early });
  if (!progress.ok) return { run, refusal: progress.failure };
  // Set a depth, which gives the run fresh sessions, so that it sees what the caller has committed.
  const depth = saved.request.depth ?? (value.caller === undefined ? undefined : 0);
  const resumed = withProgress({ ...saved, request: { ...saved.request, depth } }, progress.value);
  const end = { node, by: value.by, atMs: Math.floor(now.nowMs), request, valueTag };
  // Also record an end for the round that takes the value, so that its link shows it as resumed.
  const rounds = waitsIn(before.given).filter(
    ([path]) => path !== node && progress.value.kept.has(path) && !before.kept.has(path),
  );
  const ends = [end, ...rounds.map(([path]) => ({ ...end, node: path, request: undefined }))];
  if (state.status !== 'suspended')
    return { run: { ...run, saved: resumed }, write: { type: 'record', ends } };
  const next = proceed(run, resumed, now);
  return { ...next, write: { ...next.write, ends: [...ends, ...(next.write.ends ?? [])] } };
}

function wake(run: Run, now: StepContext): Step {
  const { saved } = run;
  const mayContinue = now.hasRoom(lineOfRun(run)) && !now.isOnHold(run);
  return isWaitingRun(saved) && mayContinue ? proceed(run, saved, now) : { run };
}

/** Queues the next segment if a wait has ended and nothing keeps it back, and otherwise suspends the run. */
function proceed(
  run: Run,
  saved: WaitingRun,
  { nowMs, hasRoom, isOnHold }: StepContext,
): Step & { readonly write: Extract<Write, { type: 'record' }> } {
  const progress = progressOf(saved);
  const next = nextSegment(progress, nowMs);
  const isReady = next !== undefined || (saved.waiting.startAtMs ?? Infinity) <= nowMs;
  if (!isReady || isOnHold(run) || !hasRoom(lineOfRun({ ...run, saved })))
    return { run: suspended(run, saved, nowMs), write: { type: 'record' } };
  const resumed = next?.resumed ?? new Map<string, Resume>();
  const times = { segmentAtMs: Math.floor(nowMs), dueMs: undefined };
  // Also record the timeout under the path without a round, so that a late answer sent there learns of it.
  const timedOut = waitsIn(progress.given)
    .filter(([node]) => resumed.get(node)?.by === 'timeout')
    .flatMap(([node, { untilMs, answer }]) =>
      [node, ...(answer ? [nodePathOf(node)] : [])].map((path) => [path, untilMs] as const),
    );
  const ends = Array.from(
    new Map(timedOut),
    ([node, atMs]) => ({ node, by: 'timeout', atMs }) as const,
  );
  return {
    run: {
      ...run,
      saved: withState(next ? withProgress(saved, next) : saved, times),
      state: { status: 'queued', segment: NEW_SEGMENT },
    },
    write: { type: 'record', ends },
    effects: [{ type: 'begin', resumed }],
  };
}

function hasValue(saved: WaitingRun): boolean {
  const { given, kept } = progressOf(saved);
  return kept.keys().some((node) => given.get(node)?.status === 'waiting');
}

/**
 * Suspends the run. If it has a value for an open wait, it is due immediately and keeps its place among due
 * runs.
 */
function suspended(run: Run, saved: WaitingRun, nowMs: number): Run {
  const firstMs = Math.min(saved.waiting.startAtMs ?? Infinity, dueMsOf(progressOf(saved).given));
  const wasDue = run.state.status === 'suspended' && isWaitingRun(run.saved) && hasValue(run.saved);
  const dueMs = Math.ceil(
    hasValue(saved) ? ((wasDue ? saved.waiting.dueMs : undefined) ?? nowMs) : firstMs,
  );
  return { ...run, saved: withState(saved, { dueMs }), state: { status: 'suspended' } };
}
