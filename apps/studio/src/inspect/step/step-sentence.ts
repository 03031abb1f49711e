/**
 * The sentence for a step or a compared pair: the event's sentence, extended with facts from the timeline.
 * Pure.
 */
import {
  compareVersions,
  heldAt,
  type Moment,
  stalenessOf,
  type Timeline,
} from '@stormglass/contract';
import type { DagEdge } from '@stormglass/core';
import { eventSentence, type Sentence, staleSentence } from '../../base/text/event-sentence.ts';
import { wordsOf } from '../../base/text/event-words.ts';
import { capital, namesText, skipReason } from '../../base/text/phrases.ts';
import { ageText, durationText } from '../../base/text/format-amount.ts';
import { skipCause } from '../../base/text/skip-cause.ts';
import { failureWord } from '../../base/text/status-words.ts';
import type { Pair } from './scene.ts';

/** The status with which a node had ended, in the attempt of the skip. */
function statusBefore(
  { calls }: Timeline,
  attempt: number | undefined,
  node: string,
): string | undefined {
  const last = calls
    .filter((call) => call.node === node && call.attempt === attempt)
    .flatMap(({ moments }) => moments.map(({ record }) => record))
    .filter((record) => record.kind === 'function.finished' || record.kind === 'function.skipped')
    .findLast((record) => record.node === node);
  return last?.kind === 'function.skipped' ? 'skipped' : last?.status;
}

/**
 * @param head the event that stands for its step
 * @param edges those of the run's DAG, whose conditions explain a skip
 */
export function stepSentence(
  timeline: Timeline,
  head: Moment,
  followed: string | undefined,
  edges: readonly DagEdge[] = [],
): Sentence {
  const { record, isOwn } = head;
  const step = timeline.steps[head.step] ?? [head];
  const plain = eventSentence(record, isOwn);
  const losers = timeline.losses.get(head)?.losers;
  if (losers !== undefined)
    return [...plain.slice(0, 2), `: what ${namesText(losers.map(actorOf))} wrote is lost`];
  switch (record.kind) {
    case 'cache.read': {
      const { node, key, siblings } = record;
      const stale = stalenessOf(timeline, head);
      if (stale !== undefined) {
        const late = stale.arrival && `: the new one comes ${delayText(head, stale.arrival)} later`;
        return [...staleSentence(record), late ?? ''];
      }
      if (step.length > 1 && siblings < 2 && key !== followed)
        return [`${node} reads ${step.length} keys together`];
      return plain;
    }
    case 'cache.write':
      return head.isDropped ? [...plain, ', which a failure drops'] : plain;
    case 'function.skipped': {
      const arrived = head.causes.flatMap((cause) =>
        cause.record.kind === 'function.triggered' ? cause.record : [],
      );
      const reason =
        skipCause(record, edges, (node) => statusBefore(timeline, record.attempt, node)) ??
        skipReason(record, arrived);
      return [`${record.node} is skipped: ${reason}`];
    }
    case 'function.finished': {
      const next = step.flatMap((moment) =>
        moment.record.kind === 'function.triggered' && moment.record.taken !== false
          ? moment.record.to
          : [],
      );
      if (record.status === 'failed' && next.length > 0)
        return [
          `${record.node} fails with ${failureWord(record)}, which goes to ${namesText(next)}`,
        ];
      if (record.status !== 'succeeded') return plain;
      if (next.length > 0) return [...plain, ` and hands its result to ${namesText(next)}`];
      const isSuspendedLater = timeline.breaks.some(
        ({ index, record: { kind } }) => index > head.index && kind === 'invocation.suspended',
      );
      const isLast =
        !isSuspendedLater &&
        timeline.calls.every(({ end }) => end !== undefined && end.index <= head.index);
      return isLast ? [...plain, ': the run has its result'] : plain;
    }
    case 'storage.merged':
      return isOwn && step.length > 1 && (record.key !== followed || record.lattice === undefined)
        ? [`The run commits its ${step.length} writes atomically`]
        : plain;
    case 'invocation.resumed': {
      const wait = timeline.waits.find(({ end }) => end === record);
      return wait === undefined
        ? plain
        : [...plain, `, ${spanText(wait.to - wait.from)} after the checkpoint`];
    }
    case 'storage.gossip':
      return haveConverged(timeline, head) ? [...plain, ': the replicas are equal'] : plain;
    case 'cluster.changed': {
      const lost = timeline.calls.filter(({ end }) => end === head).map(({ node }) => node);
      return lost.length > 0 ? [...plain, `, with ${namesText(lost)} on it`] : plain;
    }
    default:
      return plain;
  }
}

function haveConverged(timeline: Timeline, { key = '', step, version = {} }: Moment): boolean {
  const held = heldAt(timeline, key, step);
  return (timeline.replicas.get(key) ?? []).every(
    (node) => compareVersions(held.get(node)?.version ?? {}, version) === 'same',
  );
}

export const delayText = (from: Moment, to: Moment): string => spanText(to.atUs - from.atUs);

const HOUR_US = 3_600_000_000;

function spanText(spanUs: number): string {
  if (spanUs >= HOUR_US) return ageText(spanUs / 1_000);
  return spanUs >= 1_000 && spanUs < 1_000_000
    ? `${(spanUs / 1_000).toFixed(1)} ms`
    : durationText(spanUs);
}

export function timeText({ atUs, movedUs }: Moment): string {
  if (atUs === 0) return 'at the start';
  const time =
    atUs < 0 ? `${spanText(-atUs)} before this run` : `${spanText(atUs)} after the start`;
  return movedUs > 0 ? `${time}, moved by ${spanText(movedUs)}` : time;
}

/** The node, worker or run that performed the event. */
export function actorOf({ record, isOwn }: Moment): string {
  const actor = wordsOf(record).actor?.(record);
  if (actor !== undefined) return actor;
  if (!isOwn) return 'another run';
  return ('node' in record ? record.node : undefined) ?? 'the run';
}

const actionNameOf = ({ record }: Moment): string => wordsOf(record).noun ?? 'step';

export function pairSentence({ a, b, chain, stale }: Pair): Sentence {
  // Names of nodes and machines have no space, and keep their case.
  const first = actorOf(a).includes(' ') ? capital(actorOf(a)) : actorOf(a);
  const second = `${actorOf(b)}’s ${actionNameOf(b)}`;
  if (chain !== undefined)
    return [
      `${first}’s `,
      a.key === undefined ? actionNameOf(a) : { key: a.key },
      ` came before ${second}`,
    ];
  if (stale?.arrival !== undefined && b.key !== undefined) {
    return [`${actorOf(b)} missed the new `, { key: b.key }, ` by ${delayText(b, stale.arrival)}`];
  }
  return [`${first}’s ${actionNameOf(a)} and ${second}: neither knows the other`];
}
