/**
 * One sentence for each event, for the events table, Step's headline and screen readers. A new event kind
 * does not compile until it has a sentence. Pure.
 */
import type { EventKind, EventRecord, ReadRecord, RecordOf } from '@stormglass/contract';
import { parseCallAddress } from '@stormglass/core';
import stripAnsi from 'strip-ansi';
import { messageText } from './causes-text.ts';
import { fetchText } from './fetch-text.ts';
import { countText, durationText, ttlText } from './format-amount.ts';
import { mergeText } from './merge-text.ts';
import { capital, namesText, skipReason } from './phrases.ts';

/** Keys are separate parts, so that they can be rendered as code. */
export type Sentence = readonly (string | { readonly key: string })[];

export const sentenceText = (sentence: Sentence): string =>
  sentence.map((part) => (typeof part === 'string' ? part : part.key)).join('');

/** A read that lacks a write which the store already had. */
export const staleSentence = ({ node = 'The run', key }: ReadRecord): Sentence => [
  `${node} reads a stale `,
  { key },
];

/** @param isOwn false for an event of another run */
export const eventSentence = (record: EventRecord, isOwn = true): Sentence =>
  describe(record, record.kind, isOwn);

const describe = <K extends EventKind>(record: RecordOf<K>, kind: K, isOwn: boolean): Sentence =>
  describers[kind](record, isOwn);

const writeVerbs = { put: 'writes', delete: 'deletes', merge: 'merges into' } as const;

function writeVerb({ operation, lattice, added }: RecordOf<'cache.write'>): string {
  if (added !== undefined) return added < 0 ? `subtracts ${-added} from` : `adds ${added} to`;
  return lattice === 'counter' || lattice === 'set' ? 'adds to' : writeVerbs[operation];
}

const refusals = {
  changed: ' has changed since the run read it',
  prepared: ' is being written by another run',
  locked: ' is locked by another run',
} as const;

const nodeAt = (address: string): string => parseCallAddress(address)?.node ?? address;

const describers: { readonly [K in EventKind]: (record: RecordOf<K>, isOwn: boolean) => Sentence } =
  {
    'invocation.started': ({ attempt, segment, cause = 'it was placed anew', schedule }) => {
      if (attempt > 1) return [`The run restarts: ${cause}`];
      if (segment !== undefined) return [`The run goes on with segment ${segment}`];
      const workers = Object.values(schedule).map(({ worker }) => worker);
      return [
        `The run starts: ${countText(workers.length, 'node')} on ${countText(new Set(workers).size, 'worker')}`,
      ];
    },
    'commit.refused': ({ key, because }) => ['The commit is refused: ', { key }, refusals[because]],
    'invocation.suspended': ({ waits }) => [
      `The run commits a checkpoint, and is suspended at ${namesText(waits.map(({ node }) => node))}`,
    ],
    'invocation.resumed': ({ node, by, caller }) => [
      by === 'timeout'
        ? `${node} times out`
        : `${node} is resumed by ${caller === undefined ? `a ${by}` : `the run ${caller}`}`,
    ],
    'invocation.finished': ({ status, durationUs, error, segment = 1 }) => {
      const after = `after ${durationText(durationUs)}${segment > 1 ? ' of the last segment' : ''}`;
      if (status === 'succeeded') return [`The client has the answer ${after}`];
      if (status === 'cancelled') return [`The run is cancelled ${after}`];
      return [`The run fails ${after}${error === undefined ? '' : `: ${stripAnsi(error.detail)}`}`];
    },
    'function.started': ({ node, worker, retry, items, given }) =>
      given === true
        ? [`${node} is given its result`]
        : [
            `${node} starts${retry === undefined ? '' : ' again'} on ${worker}`,
            ...(items === undefined ? [] : [`, with ${countText(items, 'item')}`]),
          ],
    'function.finished': ({ node, status, error }) => {
      if (status === 'failed')
        return [`${node} fails${error === undefined ? '' : `: ${messageText(error)}`}`];
      return [`${node} is ${status === 'succeeded' ? 'done' : 'cancelled'}`];
    },
    'function.triggered': ({ from, to, taken }) => {
      if (taken === undefined) return [`${from} hands its result to ${to}`];
      return [`${from} takes ${taken ? 'an' : 'no'} edge to ${to}`];
    },
    'function.skipped': (record) => [`${record.node} is skipped: ${skipReason(record)}`],
    'function.retried': ({ node, delayMs, retry, error }) => [
      `${node} waits ${durationText(delayMs * 1_000)} for retry ${retry}, after ${error.name}`,
    ],
    'cache.read': (read) => [
      `${read.node ?? 'The run'} reads `,
      { key: read.key },
      readEnding(read),
    ],
    'cache.write': (write, isOwn) => [
      `${isOwn ? (write.node ?? 'The run') : 'Another run'} ${writeVerb(write)} `,
      { key: write.key },
      ...(write.ttlMs === undefined ? [] : [`, to expire in ${ttlText(write.ttlMs)}`]),
    ],
    'cache.update': ({ key, worker }) => [{ key }, ` reaches ${worker}`],
    'cache.evicted': ({ key, worker }) => [{ key }, ` leaves ${worker}’s cache`],
    'cache.pinned': ({ key, worker }) => [`${worker} pins `, { key }, ' for this run'],
    'cache.released': ({ key, worker }) => [`${worker} releases `, { key }],
    'storage.merged': (merge, isOwn) => {
      const { key, invocation, lattice } = merge;
      if (merge.expired === true) return ['A value of ', { key }, ' expires'];
      const writer = invocation === undefined ? 'A client' : isOwn ? 'The run' : 'Another run';
      const place = merge.isReplica === true ? ` at ${merge.storage}` : '';
      return [
        `${writer} commits `,
        { key },
        lattice === undefined ? place : `${place}, ${mergeText(merge)}`,
      ];
    },
    'storage.gossip': ({ from, to, keys, key, isCollected }) => {
      const subject = key === undefined ? countText(keys.length, 'key') : { key };
      return isCollected === true
        ? [`${to} collects `, subject, ` from ${from}`]
        : [`${from} tells ${to} about `, subject];
    },
    'storage.replicated': ({ key, replicas, why }) => [
      { key },
      ` is on ${replicas.join(', ')}. ${why}`,
    ],
    'message.sent': ({ node, to }) => [`${node} sends a message to ${nodeAt(to)}`],
    'message.received': ({ node, from }) => [`${node} gets a message from ${nodeAt(from)}`],
    'fetch.finished': (record) => [fetchText(record)],
    'keys.listed': ({ node, prefix, count }) => [
      `${node} lists ${countText(count, 'key')}`,
      ...(prefix === '' ? [] : [' with the prefix ', { key: prefix }]),
    ],
    log: ({ level, text }) => [`${level}: ${stripAnsi(text)}`],
    'events.omitted': (record) => [omittedWords(record)],
    'cluster.changed': ({ change, id }) => [
      change === 'worker-crashed'
        ? `${id} crashes`
        : `${capital(change.replaceAll('-', ' '))}: ${id}`,
    ],
    'plan.made': ({ actions, unmet }) => [[...actions.map(planWords), ...unmet].join(' ')],
  };

function readEnding({ siblings, rule, outcome, from, worker }: ReadRecord): string {
  if (siblings === 0) return ': there is none';
  if (siblings === 2) return ': two values, and neither knows the other';
  if (siblings > 2) return `: ${siblings} values, and none knows the others`;
  if (rule === 'session/own-write') return ' from this run’s own writes';
  return outcome === 'miss' ? ' from the store' : ` from ${from ?? worker}’s cache`;
}

/** `1 worker more: w1 computes slow.` */
function planWords(action: RecordOf<'plan.made'>['actions'][number]): string {
  const { add, why } = action;
  if (action.type === 'machines')
    return `${countText(Math.abs(add), 'machine')} ${add > 0 ? 'more' : 'fewer'} wanted: ${why}`;
  const [noun, of] = action.type === 'replicas' ? ['replica', ` of ${action.key}`] : ['worker', ''];
  return `${countText(Math.abs(add), noun)} ${add > 0 ? 'more' : 'fewer'}${of}: ${why}`;
}

/** `Counted, but not told one by one: 12 reads and 1 write` */
export function omittedWords(
  record: Pick<RecordOf<'events.omitted'>, 'reads' | 'writes' | 'messages' | 'requests' | 'calls'>,
): string {
  const { reads, writes, messages, requests = 0, calls = 0 } = record;
  const parts = [
    ...(calls > 0 ? [countText(calls, 'nested call')] : []),
    ...(reads > 0 ? [countText(reads, 'read')] : []),
    ...(writes > 0 ? [countText(writes, 'write')] : []),
    ...(messages > 0 ? [countText(messages, 'message')] : []),
    ...(requests > 0 ? [countText(requests, 'request')] : []),
  ];
  return `Counted, but not told one by one: ${parts.join(' and ')}`;
}
