/** A step of the Lab as a stop on a track, and as the headline. Pure. */
import type { Moment } from '@stormglass/contract';
import type { Experiment, LabStep, Move, PlayResult, Verdict } from '@stormglass/contract/lab';
import { valueText } from '@stormglass/contract/text/short-value';
import type { TrackStop } from '../../../base/step-picture/Tracks.tsx';
import { sentenceText } from '../../../base/text/event-sentence.ts';
import { namesText } from '../../../base/text/phrases.ts';
import { operationText } from '../../../inspect/step/code/operations.ts';
import { type HeadlineSentence, headlineText } from '../../../inspect/step/HeadlineBand.tsx';
import { markOnTrack } from '../../../inspect/step/views.tsx';
import { timelineOfRun } from '../play/play-timeline.ts';
import { moveSentence } from '../play/tray-entries.ts';
import { breachOf } from '../strip/level-outcomes.ts';
import { indexOfRun, letterOf, nameOfCall, withLetter } from '../play/actors.ts';
import { breachSentence, resultOf } from './order-result.ts';
import { losesUpdate } from '../play/key-accesses.ts';

/** The run on whose track a step lies. Updates and faults belong to none. */
export const runOfMove = (move: Move): string | undefined =>
  move.kind !== 'notice' && 'run' in move ? move.run : undefined;

function factsOf(
  play: PlayResult,
  { move, recordsFrom, recordsTo }: LabStep,
  key: string | undefined,
) {
  const run = runOfMove(move);
  const records = play.records
    .slice(recordsFrom, recordsTo)
    .filter((record) => 'invocation' in record && record.invocation === run);
  const moments =
    run === undefined
      ? []
      : records.flatMap(({ seq }) => timelineOfRun(play, run).bySeq.get(seq) ?? []);
  const accesses = moments.filter(
    ({ record: { kind } }) => kind === 'cache.read' || kind === 'cache.write',
  );
  const isOther = ({ record: { kind } }: Moment) => kind !== 'function.finished';
  return {
    operation:
      accesses.findLast((access) => access.key === key) ??
      accesses.at(-1) ??
      moments.filter(isOther).find((moment) => operationText(moment)),
    isCommit: records.some(({ kind }) => kind === 'storage.merged'),
    isRestart: records.some((record) => record.kind === 'invocation.started' && record.attempt > 1),
    hasFailed: records.some(
      (record) => record.kind === 'invocation.finished' && record.error !== undefined,
    ),
    isSuspended: records.some(({ kind }) => kind === 'invocation.suspended'),
  };
}

const DISPOSITION_WORDS = { hold: 'held', release: 'let go', drop: 'dropped' };

function outsideText(move: Move): string | undefined {
  if ('message' in move) return DISPOSITION_WORDS[move.kind];
  if (move.kind === 'push') return `update to ${move.worker}`;
  if (move.kind === 'gossip') return `${move.from} tells ${move.to}`;
  if (move.kind === 'crash') return `${move.worker} crashes`;
  if (move.kind === 'write' || move.kind === 'erase') return 'a client writes';
  if (move.kind === 'resume') return 'is resumed';
  return move.kind === 'wait' ? 'time passes' : undefined;
}

/** @param index counts from 0 */
export function stopOf(
  play: PlayResult,
  index: number,
  key: string | undefined,
  verdict?: Verdict,
): Omit<TrackStop, 'track'> {
  const step = play.steps[index];
  if (step === undefined) return { text: undefined, title: '', mark: undefined };
  const title = `Step ${index + 1}, ${sentenceText(moveSentence(withLetter(play, step.move)))}`;
  if (step.status === 'skipped')
    return { text: undefined, title: `${title}: does not happen`, mark: 'left' };
  const { operation, isCommit, isRestart, hasFailed, isSuspended } = factsOf(play, step, key);
  if (isRestart) return { text: 'starts again', title, mark: 'refused', tone: 'warn' };
  if (hasFailed) return { text: 'fails', title, mark: 'left', tone: 'bad' };
  const ending = isSuspended ? 'waits' : isCommit ? 'commits' : undefined;
  const text =
    [operation && operationText(operation), ending].filter(Boolean).join(', ') ||
    outsideText(step.move);
  if (verdict?.status === 'broken' && verdict.step === index + 1)
    return {
      text: `${text ?? 'returns'}: ${breachOf(verdict)[1]}`,
      title,
      mark: 'lost',
      tone: 'bad',
    };
  if (isCommit && key !== undefined && losesUpdate(play, key, index + 1))
    return { text: `${text}: lost update`, title, mark: 'lost', tone: 'bad' };
  const isUpdate = step.move.kind === 'push' || step.move.kind === 'gossip';
  return {
    text,
    title,
    mark: operation ? markOnTrack(operation) : isCommit ? 'write' : isUpdate ? 'update' : undefined,
  };
}

/** The last step of the play. `described` is Step's sentence for its event. */
function stepHeadline(
  experiment: Experiment,
  play: PlayResult,
  key: string | undefined,
  described: HeadlineSentence,
  verdict: Verdict | undefined,
): HeadlineSentence {
  const step = play.steps.at(-1);
  const hasBegun = play.steps.some(({ move }) => move.kind !== 'start');
  if (step === undefined || (!hasBegun && play.runs.every(({ status }) => status !== 'planned')))
    return ['You choose who goes next.'];
  const run = runOfMove(step.move);
  if (run === undefined || step.status === 'skipped' || indexOfRun(play, run) === -1)
    return described;
  const letter = { letter: letterOf(play, run), index: indexOfRun(play, run) };
  if (step.move.kind === 'start') return [letter, ' starts.'];
  const { operation, isCommit, isRestart, hasFailed, isSuspended } = factsOf(play, step, key);
  const isOfNode = 'node' in step.move && headlineText(described).startsWith(`${step.move.node} `);
  const other = play.runs.length > 1 ? [letter, isOfNode ? '’s ' : ' · ', ...described] : described;
  if (step.move.kind !== 'node' || isRestart || hasFailed || isSuspended) return other;
  const name = nameOfCall(experiment, play, run, step.move.node);
  const who =
    name.startsWith(letter.letter) && name !== step.move.node
      ? [letter, name.slice(letter.letter.length)]
      : [name];
  const isBroken = verdict?.status === 'broken' && verdict.step === play.steps.length;
  const breach = isBroken ? ` ${breachSentence(verdict)}` : undefined;
  if (isCommit && operation === undefined) {
    const waiting = play.choices.flatMap(({ move, sentAtStep }) =>
      move.kind === 'push' && sentAtStep === play.steps.length ? move.worker : [],
    );
    return [
      letter,
      ' commits.',
      breach ??
        (waiting.length > 0
          ? ` The update has yet to reach ${namesText([...new Set(waiting)])}.`
          : ''),
    ];
  }
  if (operation?.key === undefined) return [...other, ...(breach ? ['.', breach] : [])];
  const isRead = operation.record.kind === 'cache.read';
  const access = play.accesses.find(({ seq }) => seq === operation.record.seq);
  // A track has room for `a list`, and the headline for the list.
  const said =
    typeof access?.value === 'object' && access.siblings.length < 2 && access.operation !== 'merge'
      ? `${isRead ? 'gets' : 'puts'} ${valueText(access.value)}`
      : operationText(operation);
  const where = [...play.accesses, ...play.keys].some((one) => one.key !== operation.key)
    ? [isRead ? ' from ' : ' in ', { key: operation.key }]
    : [];
  const stored = play.keys.find((candidate) => candidate.key === operation.key);
  const stale = operation.isStale
    ? `, which is stale. The store has ${valueText(stored?.value)}.`.replace(/…\.$/u, '…')
    : '.';
  return [...who, ` ${said}`, ...where, isCommit ? ' and commits' : '', stale, breach ?? ''];
}

interface Judged {
  readonly verdict: Verdict | undefined;
  /** The same order at Serializable. */
  readonly serial?: PlayResult | undefined;
  /** The play has all steps of its order. */
  readonly isAtEnd?: boolean;
}

/** The last step of the play, and once all runs have ended, what the order has come to. */
export function headlineOf(
  experiment: Experiment,
  play: PlayResult,
  key: string | undefined,
  described: HeadlineSentence,
  { verdict, serial, isAtEnd = false }: Judged,
): HeadlineSentence {
  const step = play.steps.at(-1);
  const run = step && runOfMove(step.move);
  const result = play.isOver ? resultOf(play, verdict, key, serial) : undefined;
  if (step === undefined || result === undefined)
    return stepHeadline(experiment, play, key, described, verdict);
  const { operation, isCommit } = factsOf(play, step, key);
  if (run !== undefined && isCommit && operation === undefined && play.runs.length > 1)
    return [{ letter: letterOf(play, run), index: indexOfRun(play, run) }, ' commits. ', ...result];
  const own = stepHeadline(experiment, play, key, described, verdict);
  const isBroken = verdict?.status === 'broken';
  const isTold = isBroken && headlineText(own).endsWith(breachSentence(verdict));
  const isDue = run === undefined ? isAtEnd : isBroken && !isTold;
  return isDue ? [...own, /[.…]$/u.test(headlineText(own)) ? ' ' : '. ', ...result] : own;
}
