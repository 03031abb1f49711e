/**
 * All that the studio says of an event by itself, with a row for each kind. A new kind does not compile
 * until it has a row. Pure.
 */
import type {
  EventKind,
  EventRecord,
  NodeStatus,
  ReadRecord,
  RecordOf,
} from '@stormglass/contract';
import type { Sentence } from '@stormglass/contract/text/phrases';
import { whereText } from '@stormglass/contract/text/query-text';
import { parseCallAddress } from '@stormglass/core';
import stripAnsi from 'strip-ansi';
import { messageText } from './causes-text.ts';
import { fetchText } from './fetch-text.ts';
import { bytesText, countText, durationText, ttlText } from './format-amount.ts';
import { levelWords } from './levels.ts';
import { mergeText } from './merge-text.ts';
import { capital, namesText, skipReason } from './phrases.ts';

export type { Sentence };

/** A filter of the events table. */
export type EventGroup = 'reads' | 'writes' | 'functions' | 'caches' | 'logs' | 'requests' | 'run';

/** A section of the Why tab. A text that is `undefined` is left out. */
interface Fact {
  readonly title: string;
  readonly texts: readonly (readonly [name: string, text: string | undefined])[];
}

interface EventWords<R> {
  readonly group: EventGroup;
  /** As in `a’s read`. Only the kinds that can be a step have one. */
  readonly noun?: string;
  /** @param isOwn false for an event of another run */
  readonly sentence: (record: R, isOwn: boolean) => Sentence;
  /** The figures that the sentence leaves out. By default the event's size, if it has one. */
  readonly detail?: (record: R) => string;
  /** The state in which the event leaves its node or run. */
  readonly state?: (record: R) => NodeStatus | 'suspended';
  /** Who performed it, if that is not its node or its run. */
  readonly actor?: (record: R) => string | undefined;
  /** The facts that the Why tab shows of an event without a key. */
  readonly facts?: (record: R, causes: readonly EventRecord[]) => readonly Fact[];
  /** The note of the Why tab under the value of the event's key. */
  readonly note?: (record: R) => string;
}

/** The row of the record's kind. Its functions take only records of that kind. */
export const wordsOf = (record: EventRecord): EventWords<EventRecord> => rowOf(record.kind);

const rowOf = <K extends EventKind>(kind: K): EventWords<RecordOf<K>> => eventWords[kind];

const fact = (title: string, text: string | undefined): Fact => ({ title, texts: [['', text]] });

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

const rangeRefusals = {
  changed: ' has changed a range that was queried',
  prepared: ' is being written into a range that was queried',
  locked: ' is in a range that another run has locked',
} as const;

const nodeAt = (address: string): string => parseCallAddress(address)?.node ?? address;

const eventWords: { readonly [K in EventKind]: EventWords<RecordOf<K>> } = {
  'invocation.started': {
    group: 'run',
    noun: 'start',
    state: () => 'running',
    detail: ({ attempt, consistency }) =>
      attempt === 1 ? levelWords(consistency) : `attempt ${attempt}`,
    facts: ({ cause, schedule }) => [
      fact('Why again', cause),
      {
        title: 'Where the nodes will run',
        texts: Array.from(
          Map.groupBy(Object.entries(schedule), ([, { worker }]) => worker),
          ([worker, nodes]) => [worker, nodes.map(([node]) => node).join(', ')],
        ),
      },
    ],
    sentence: ({ attempt, segment, cause = 'it was placed again', schedule }) => {
      if (attempt > 1) return [`The run restarts: ${cause}`];
      if (segment !== undefined) return [`The run continues with segment ${segment}`];
      const workers = Object.values(schedule).map(({ worker }) => worker);
      return [
        `The run starts: ${countText(workers.length, 'node')} on ${countText(new Set(workers).size, 'worker')}`,
      ];
    },
  },
  'commit.refused': {
    group: 'run',
    noun: 'refusal',
    state: () => 'failed',
    sentence: ({ key, because, isPhantom }) => [
      'The commit is refused: ',
      { key },
      (isPhantom === true ? rangeRefusals : refusals)[because],
    ],
  },
  'function.deferred': {
    group: 'run',
    noun: 'request to another run',
    sentence: ({ node, operation, target }) => [
      `${node} asks to ${operation} ${target}, which happens when its run commits`,
    ],
  },
  'invocation.committed': {
    group: 'run',
    noun: 'commit',
    sentence: ({ node, writes, starts }) => [
      `${node} commits ${countText(writes, 'write')}${starts === 0 ? '' : ` and ${countText(starts, 'start')}`}, and continues. The run cannot restart any more`,
    ],
  },
  'invocation.suspended': {
    group: 'run',
    noun: 'checkpoint',
    state: () => 'suspended',
    sentence: ({ waits }) => [
      `The run commits a checkpoint, and is suspended at ${namesText(waits.map(({ node }) => node))}`,
    ],
  },
  'invocation.resumed': {
    group: 'run',
    noun: 'resume',
    sentence: ({ node, by, caller }) => [
      by === 'timeout'
        ? `${node} times out`
        : `${node} is resumed by ${caller === undefined ? `a ${by}` : `the run ${caller}`}`,
    ],
  },
  'invocation.finished': {
    group: 'run',
    noun: 'end',
    state: ({ status }) => status,
    facts: ({ error }, causes) => [
      error === undefined
        ? {
            title: 'The answer',
            texts: causes.flatMap((end) =>
              end.kind === 'function.finished' ? [[end.node ?? '', end.result] as const] : [],
            ),
          }
        : fact('Why it ends', error.detail),
    ],
    sentence: ({ status, durationUs, error, segment = 1 }) => {
      const after = `after ${durationText(durationUs)}${segment > 1 ? ' of the last segment' : ''}`;
      if (status === 'succeeded') return [`The client has the answer ${after}`];
      if (status === 'cancelled') return [`The run is cancelled ${after}`];
      return [`The run fails ${after}${error === undefined ? '' : `: ${stripAnsi(error.detail)}`}`];
    },
  },
  'function.started': {
    group: 'functions',
    noun: 'start',
    state: () => 'running',
    detail: (start) => `${start.function}, ${start.executor ?? start.worker}`,
    facts: (start) => [
      { title: `What ${start.node} is given`, texts: Object.entries(start.arguments ?? {}) },
    ],
    sentence: ({ node, worker, retry, items, given }) =>
      given === true
        ? [`${node} is given its result`]
        : [
            `${node} starts${retry === undefined ? '' : ' again'} on ${worker}`,
            ...(items === undefined ? [] : [`, with ${countText(items, 'item')}`]),
          ],
  },
  'function.finished': {
    group: 'functions',
    noun: 'end',
    state: ({ status }) => status,
    detail: ({ error, durationUs }) => error?.name ?? durationText(durationUs),
    facts: ({ node, error, result }) => [
      error === undefined
        ? fact(`What ${node} returns`, result)
        : fact(`Why ${node} fails`, error.stack ?? error.message),
    ],
    sentence: ({ node, status, error, timedOut }) => {
      if (timedOut === true) return [`${node} ends without an answer`];
      if (status === 'failed')
        return [`${node} fails${error === undefined ? '' : `: ${messageText(error)}`}`];
      return [`${node} is ${status === 'succeeded' ? 'done' : 'cancelled'}`];
    },
  },
  'function.triggered': {
    group: 'functions',
    noun: 'hand-over',
    actor: ({ from }) => from,
    detail: (record) => `${bytesText(record.bytes)}${payloadText(record)}`,
    sentence: ({ from, to, taken }) => {
      if (taken === undefined) return [`${from} hands its result to ${to}`];
      return [`${from} takes ${taken ? 'an' : 'no'} edge to ${to}`];
    },
  },
  'function.skipped': {
    group: 'functions',
    noun: 'skip',
    state: () => 'skipped',
    sentence: (record) => [`${record.node} is skipped: ${skipReason(record)}`],
  },
  'function.retried': {
    group: 'functions',
    noun: 'retry',
    state: () => 'waiting',
    facts: ({ node, error }) => [
      { title: `Why ${node} is retried`, texts: [[error.name, error.message]] },
    ],
    sentence: ({ node, delayMs, retry, error }) => [
      `${node} waits ${durationText(delayMs * 1_000)} for retry ${retry}, after ${error.name}`,
    ],
  },
  'cache.read': {
    group: 'reads',
    noun: 'read',
    detail: (read) => `${outcomeWord(read)}, ${durationText(read.durationUs)}`,
    sentence: (read) => [`${read.node ?? 'The run'} reads `, { key: read.key }, readEnding(read)],
  },
  'cache.refused': {
    group: 'reads',
    noun: 'refused read',
    detail: ({ rule }) => rule,
    sentence: ({ node = 'The run', key }) => [
      `${node} finds no copy of `,
      { key },
      ' that will do, so the run starts again',
    ],
  },
  'cache.write': {
    group: 'writes',
    noun: 'write',
    sentence: (write, isOwn) => [
      `${isOwn ? (write.node ?? 'The run') : 'Another run'} ${writeVerb(write)} `,
      { key: write.key },
      ...(write.ttlMs === undefined ? [] : [`, to expire in ${ttlText(write.ttlMs)}`]),
    ],
  },
  'cache.update': {
    group: 'caches',
    noun: 'update',
    actor: ({ worker }) => worker,
    detail: ({ from }) => `from ${from}`,
    sentence: ({ key, worker }) => [{ key }, ` reaches ${worker}`],
  },
  'cache.evicted': {
    group: 'caches',
    sentence: ({ key, worker }) => [{ key }, ` leaves ${worker}’s cache`],
  },
  'cache.pinned': {
    group: 'caches',
    sentence: ({ key, worker }) => [`${worker} pins `, { key }, ' for this run'],
  },
  'cache.released': {
    group: 'caches',
    sentence: ({ key, worker }) => [`${worker} releases `, { key }],
  },
  'storage.merged': {
    group: 'writes',
    noun: 'commit',
    actor: ({ invocation, expired }) => {
      if (invocation !== undefined) return undefined;
      return expired === true ? 'the store' : 'a client';
    },
    detail: (merge) =>
      merge.lattice === undefined ? `${merge.storage}: ${mergeText(merge)}` : merge.storage,
    note: (merge) => `${capital(mergeText(merge))}.`,
    sentence: (merge, isOwn) => {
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
  },
  'storage.gossip': {
    group: 'caches',
    noun: 'gossip',
    actor: ({ from }) => from,
    note: ({ from, to, isCollected }) =>
      isCollected === true
        ? `${to} owns the key and needs its whole value, so it asks and does not wait for gossip.`
        : `This is gossip: ${to} joins what ${from} had with its own value. Order and repeats do not change the result.`,
    sentence: ({ from, to, keys, key, isCollected }) => {
      const subject = key === undefined ? countText(keys.length, 'key') : { key };
      return isCollected === true
        ? [`${to} collects `, subject, ` from ${from}`]
        : [`${from} tells ${to} about `, subject];
    },
  },
  'storage.replicated': {
    group: 'caches',
    sentence: ({ key, replicas, why }) => [{ key }, ` is on ${replicas.join(', ')}. ${why}`],
  },
  'message.sent': {
    group: 'logs',
    noun: 'message',
    sentence: ({ node, to }) => [`${node} sends a message to ${nodeAt(to)}`],
  },
  'message.received': {
    group: 'logs',
    noun: 'receipt',
    sentence: ({ node, from }) => [`${node} gets a message from ${nodeAt(from)}`],
  },
  'fetch.finished': {
    group: 'requests',
    noun: 'request',
    detail: ({ status, bytes, durationUs }) =>
      [...(status === undefined ? [] : [bytesText(bytes)]), durationText(durationUs)].join(', '),
    sentence: (record) => [fetchText(record)],
  },
  'keys.listed': {
    group: 'reads',
    noun: 'list',
    detail: ({ durationUs }) => durationText(durationUs),
    sentence: ({ node, prefix, count }) => [
      `${node} lists ${countText(count, 'key')}`,
      ...(prefix === '' ? [] : [' with the prefix ', { key: prefix }]),
    ],
  },
  'keys.queried': {
    group: 'reads',
    noun: 'query',
    detail: ({ durationUs }) => durationText(durationUs),
    sentence: ({ node, index, prefix = '', where, count, isCount }) => [
      `${node} ${isCount === true ? 'counts' : 'finds'} ${countText(count, 'key')}`,
      ...(index === undefined ? [] : [` in the index ${index}`]),
      ...(prefix === '' ? [] : [' with the prefix ', { key: prefix }]),
      ...(Object.keys(where).length === 0 ? [] : [` where ${whereText(where)}`]),
    ],
    facts: ({ index, indexed, where, order, limit, cursor, hasMore, isCount }) => [
      {
        title: isCount === true ? 'The count' : 'The query',
        texts: [
          ['Index', indexed && `${index}: ${indexed.fields.join(', ')} under ${indexed.prefix}`],
          ['Where', whereText(where) || undefined],
          ['Order', order === 'desc' ? 'descending' : undefined],
          ['Limit', limit?.toString()],
          [
            'Page',
            cursor === undefined && hasMore !== true
              ? undefined
              : `${cursor === undefined ? 'the first' : 'a later one'}, and ${hasMore === true ? 'more follow' : 'the last'}`,
          ],
          [
            'Rows',
            isCount === true
              ? undefined
              : 'Each is a read at the run’s level, in the steps before this one.',
          ],
        ],
      },
    ],
  },
  log: {
    group: 'logs',
    sentence: ({ level, text }) => [`${level}: ${stripAnsi(text)}`],
  },
  'events.omitted': {
    group: 'run',
    sentence: (record) => [omittedWords(record)],
  },
  'cluster.changed': {
    group: 'run',
    noun: 'crash',
    actor: ({ id }) => id,
    facts: ({ id, detail }) => [fact(`How ${id} ended`, detail)],
    sentence: ({ change, id }) => [
      change === 'worker-crashed'
        ? `${id} crashes`
        : `${capital(change.replaceAll('-', ' '))}: ${id}`,
    ],
  },
  'plan.made': {
    group: 'run',
    sentence: ({ actions, unmet }) => [[...actions.map(planWords), ...unmet].join(' ')],
  },
};

/** One word for the outcome, as on the marks' legend. */
export function outcomeWord(read: Pick<ReadRecord, 'outcome' | 'rule'>): string {
  if (read.rule === 'session/own-write') return 'own write';
  switch (read.outcome) {
    case 'hit':
      return read.rule.endsWith('/pinned') ? 'pinned' : 'hit';
    case 'miss':
      return 'miss';
    case 'upstream':
      return 'upstream';
  }
}

function payloadText(record: RecordOf<'function.triggered'>): string {
  const reads = Object.keys(record.readSet).length;
  const dependencies = Object.keys(record.dependencies).length;
  const parts = [
    ...(reads > 0 ? [countText(reads, 'read')] : []),
    ...(dependencies > 0 ? [countText(dependencies, 'dependency', 'dependencies')] : []),
  ];
  return parts.length === 0 ? '' : `, session carries ${parts.join(' and ')}`;
}

function readEnding({ siblings, rule, outcome, from, worker, commitsAfter }: ReadRecord): string {
  if (siblings === 0) return ': there is none';
  if (siblings === 2) return ': two values, and neither knows the other';
  if (siblings > 2) return `: ${siblings} values, and none knows the others`;
  if (rule === 'session/own-write') return ' from this run’s own writes';
  if (commitsAfter !== undefined) return ' from another run, before it is stored';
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
  return `Counted, but not listed individually: ${parts.join(' and ')}`;
}
