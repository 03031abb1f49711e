/** The states and labels of nodes at a step. Pure. */
import {
  type Call,
  type Moment,
  type NodeRun,
  type NodeStatus,
  type RunView,
} from '@stormglass/contract';
import { type DagEdge, topNodeOf } from '@stormglass/core';
import { namesText } from '../../base/text/phrases.ts';
import { durationText } from '../../base/text/format-amount.ts';
import { triesText, stackOf } from '../../base/text/flow-texts.ts';
import { callWord, statusWords } from '../../base/text/status-words.ts';
import { isCrash, type Scene } from './scene.ts';

interface NodeState {
  readonly status: NodeStatus | 'suspended';
  readonly word: string;
  readonly detail: string;
}

export function nodeStateOf(
  run: NodeRun | undefined,
  call: Call | undefined,
  inputs: readonly DagEdge[],
  head: Moment,
  waitsAt: readonly string[] = [],
): NodeState {
  if (waitsAt.some((path) => topNodeOf(path) === run?.node))
    return { status: 'suspended', word: statusWords.suspended, detail: '' };
  if (run === undefined) return { status: 'waiting', word: 'waits', detail: 'for the start' };
  const { status, startedAt = 0, durationUs } = run;
  if (call?.end !== undefined && isCrash(call.end) && call.end.step <= head.step) {
    return { status: 'failed', word: 'lost', detail: 'in the crash' };
  }
  if (status === 'waiting') {
    const arrived = new Set(run.triggeredBy.map(({ from }) => from));
    const awaited = [...new Set(inputs.map(({ from }) => from)).difference(arrived)];
    return {
      status,
      word: 'waits',
      detail: `for ${awaited.length > 0 ? namesText(awaited) : 'its worker'}`,
    };
  }
  const soFarUs = status === 'running' ? head.record.at - startedAt : durationUs;
  const time = soFarUs === undefined || soFarUs <= 0 ? '' : durationText(soFarUs);
  return {
    status: run.timedOut === true ? 'cancelled' : status,
    word: callWord(run),
    detail: stackOf(run)?.text ?? (run.retries && `after ${triesText(run)}`) ?? time,
  };
}

/** By node, its last access of the followed key in the attempt that is shown. */
export function lastAccessesOf(
  { timeline, followed = '', head }: Scene,
  { summary }: RunView,
  cardOf = topNodeOf,
) {
  const last = new Map<string | undefined, Moment>();
  for (const moment of timeline.byKey.get(followed) ?? []) {
    const { record, isOwn, step } = moment;
    if (step > head.step) break;
    if (isOwn && 'node' in record && 'attempt' in record && record.attempt === summary?.attempt)
      last.set(cardOf(record.node ?? ''), moment);
  }
  return last;
}

const isOfAnotherRun = ({ record, isOwn, causes }: Moment): boolean =>
  record.kind === 'cache.update' || record.kind === 'storage.gossip'
    ? causes.slice(0, 1).some(isOfAnotherRun)
    : !isOwn && 'invocation' in record && record.invocation !== undefined;

/** A remark on an unusual access, and else the empty text. */
export function remarkOn({ record, causes, isDropped, isStale }: Moment): string {
  if (isDropped) return 'dropped';
  if (isStale) return 'stale';
  const isRead = record.kind === 'cache.read' && record.rule !== 'session/own-write';
  return isRead && causes.some(isOfAnotherRun) ? 'of another run' : '';
}
