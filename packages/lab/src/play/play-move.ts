/**
 * Plays one move on a stage, or says why it cannot happen.
 */
import type { MessageMove, Move } from '@stormglass/contract/lab';
import {
  type EncodedValue,
  isKey,
  isWaitPath,
  must,
  readResume,
  waitAnswersOf,
  segmentOfId,
} from '@stormglass/core';
import { REQUEST_RETRY_MS } from '@stormglass/runtime';
import { awaitsTimer, waitOf } from './choices.ts';
import type { OutsideWrite } from './initial-data.ts';
import { type MoveOutcome, PLAYED, skipped } from './move-outcome.ts';
import { playNodeMove } from './play-node-move.ts';
import type { Run } from './run.ts';
import type { SignalMove } from './signals.ts';
import type { Stage } from './stage.ts';

/** Longer than any run's timeout. */
const WAIT_MS_MAX = 601_000;

/** @param later the rest of the schedule */
export async function playMove(
  stage: Stage,
  move: Move,
  later: readonly Move[],
): Promise<MoveOutcome> {
  switch (move.kind) {
    case 'node':
      return playNodeMove(stage, move, later);
    case 'push':
    case 'gossip':
    case 'notice':
    case 'trigger':
    case 'mail':
      return playMessage(stage, move, 'deliver');
    case 'hold':
    case 'release':
    case 'drop':
      return playMessage(stage, move.message, move.kind);
    case 'start':
      return startRun(stage, move.run);
    case 'write':
      return move.value === undefined ? writePlanned(stage, move.key) : write(stage, move);
    case 'erase':
      return write(stage, move);
    case 'evict':
    case 'crash':
      return playFault(stage, move);
    case 'resume':
      return resume(stage, move);
    case 'signal':
      return signal(stage, move);
    case 'wait': {
      const outcome = await wait(stage, move.durationMs);
      for (const { segments } of stage.runs) segments.endWaits(stage.time.clock.wallMs());
      return outcome;
    }
  }
}

function describeMessage(move: MessageMove): string {
  if (move.kind === 'push') return `update of ${move.keys.join(', ')} for ${move.worker}`;
  if (move.kind === 'gossip') return `gossip of ${move.from} about ${move.key} for ${move.to}`;
  if (move.kind === 'notice') return `commit notice of ${move.run} for ${move.worker}`;
  return `${move.kind === 'mail' ? 'message' : 'result'} of ${move.from} for ${move.to}`;
}

function playMessage(
  stage: Stage,
  move: MessageMove,
  action: 'deliver' | 'hold' | 'release' | 'drop',
): MoveOutcome {
  const { gate } = stage;
  const found = gate.find(move);
  const isRelease = action === 'release';
  const acceptsAny = action === 'deliver' || action === 'drop';
  const gated =
    found.find(({ isHeld }) => isHeld === isRelease) ?? (acceptsAny ? found[0] : undefined);
  if (gated === undefined) {
    const hint =
      move.kind === 'push' && !isRelease
        ? ' A cache gets one only for a key that it holds in an older version.'
        : '';
    return skipped(
      `No ${describeMessage(move)} is ${isRelease ? 'held back' : 'on its way'}.${hint}`,
    );
  }
  if (action === 'deliver') gate.deliver(gated);
  else if (action === 'drop') gate.drop(gated);
  else gated.isHeld = !isRelease;
  stage.hasLostGossip ||= action === 'drop' && move.kind === 'gossip';
  const { worker, from, sentAtStep } = gated.choice;
  return { status: 'played', worker, from, sentAtStep };
}

function startRun(stage: Stage, name: string): MoveOutcome {
  const run = stage.run(name);
  if (run === undefined) return skipped(`There is no run ${name}.`);
  if (run.status !== 'planned') return skipped(`The run ${name} has already started.`);
  if (run.isUncalled) return skipped(`No failure of ${run.plan.handles} has started ${name}.`);
  if (!stage.canStart(run))
    return skipped(`${name} cannot come before the end of ${run.plan.continues}.`);
  stage.start(run);
  return PLAYED;
}

function resume(stage: Stage, move: Extract<Move, { kind: 'resume' }>): MoveOutcome {
  const run = stage.run(move.run);
  if (run === undefined) return skipped(`There is no run ${move.run}.`);
  const missed = resumeWait(stage, run, { node: move.node, value: JSON.stringify(move.value) });
  if (missed !== undefined) return skipped(missed);
  if (move.value === null && waitOf(stage, run, move.node).lacksValue)
    stage.recorder.addBlindSpot('resume');
  return PLAYED;
}

function signal(stage: Stage, move: SignalMove): MoveOutcome {
  const sent = stage.signals.take(move);
  if (sent === undefined)
    return skipped(`No cloud.${move.action} of ${move.from} for ${move.run} can come next.`);
  const { note, choice } = sent;
  const run = must(stage.run(note.run), 'the run of a signal');
  const caller = segmentOfId(note.segment).run;
  const missed = note.resume
    ? resumeWait(stage, run, note.resume, caller)
    : cancel(run, caller, note.takesFailed);
  const { sentAtStep } = choice;
  return missed === undefined
    ? { status: 'played', sentAtStep }
    : { status: 'changed', sentAtStep, reason: `cloud.${move.action} had no effect. ${missed}` };
}

/** Returns the reason if it has no effect, as does {@link resumeWait}. */
function cancel(run: Run, caller: string, takesFailed = false): string | undefined {
  if (run.status === 'planned') return `${run.name} has not started.`;
  if (run.hasEnded)
    return takesFailed && run.cancelFailed(caller) ? undefined : `${run.name} has ended.`;
  run.cancel(caller);
  return undefined;
}

function resumeWait(
  stage: Stage,
  run: Run,
  { node, value }: { readonly node: string; readonly value: EncodedValue },
  caller?: string,
): string | undefined {
  if (!isWaitPath(run.plan.dag, node, (name) => stage.program.dags.get(name)))
    return `The run ${run.name} has no wait ${node}.`;
  if (run.status === 'planned') return `${node} cannot be resumed before the start of ${run.name}.`;
  if (run.hasEnded) return `${node} cannot be resumed: the run has ended.`;
  const { tellsTimeout } = waitOf(stage, run, node);
  if (tellsTimeout && value === 'null' && caller === undefined)
    return run.segments.resume(node, { value, by: 'timeout' })?.detail;
  const { answers } = waitAnswersOf([run.plan.dag, ...stage.program.dags.values()], node);
  const read = readResume(answers, value);
  if (!read.ok) return read.failure.detail;
  return run.segments.resume(node, { value: read.value, by: 'request', caller })?.detail;
}

async function writePlanned(stage: Stage, key: string): Promise<MoveOutcome> {
  const planned = stage.writes.values().find((candidate) => candidate.key === key);
  if (planned === undefined) return skipped(`The experiment has no further write of ${key}.`);
  stage.writes.delete(planned);
  return write(stage, planned);
}

async function write(stage: Stage, written: OutsideWrite): Promise<MoveOutcome> {
  if (!isKey(written.key)) return skipped('The key is empty, too long or not well-formed text.');
  const failure = await stage.outside.write(written);
  return failure === undefined ? PLAYED : skipped(failure.detail);
}

async function playFault(
  stage: Stage,
  move: Extract<Move, { kind: 'crash' | 'evict' }>,
): Promise<MoveOutcome> {
  if (!stage.program.workers.includes(move.worker))
    return skipped(`There is no worker ${move.worker}.`);
  if (move.kind === 'crash') await stage.crash(move.worker);
  else for (const key of move.keys) stage.cluster.evict(move.worker, key);
  return PLAYED;
}

/** Changes whenever a run, a call or a message gets further. */
const progressOf = (stage: Stage): string =>
  JSON.stringify([
    stage.runs.map(({ status, attempt, segments }) => [status, attempt, segments.checkpoints]),
    stage.calls().map(({ next, unanswered }) => [next?.operation, unanswered.size]),
    stage.gate.waiting.size,
  ]);

async function wait(stage: Stage, durationMs: number | undefined): Promise<MoveOutcome> {
  if (durationMs !== undefined) {
    await stage.time.pass(durationMs);
    return PLAYED;
  }
  if (!awaitsTimer(stage)) {
    const dueMs = Math.min(...stage.runs.map(({ segments }) => segments.dueMs));
    if (dueMs === Infinity) return skipped('Nothing waits for time to pass.');
    stage.time.skipTo(dueMs);
    return PLAYED;
  }
  const before = progressOf(stage);
  // Each lost gossip is sent again within one interval, and not all at the same moment.
  if (stage.hasLostGossip) await stage.time.pass(REQUEST_RETRY_MS);
  else await stage.time.pass(WAIT_MS_MAX, () => progressOf(stage) !== before);
  stage.hasLostGossip = false;
  return PLAYED;
}
