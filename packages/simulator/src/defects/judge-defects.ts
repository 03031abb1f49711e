/**
 * Defects of the repeat guard (docs/internals/runs.md#the-repeat-guard). Each keeps one fact from it, or its
 * findings from the scheduler.
 */
import { pathOfCallName, segmentOfId } from '@stormglass/core';
import type { MessageOf, RoleMessage } from '@stormglass/runtime';
import type { Defect } from './defect.ts';
import { withPorts } from './payment-defects.ts';

type Change = (message: RoleMessage) => RoleMessage;
type Key = NonNullable<Extract<MessageOf<'outbound'>['ask'], { type: 'fetch' }>['key']>;

const withKeys =
  (change: (key: Key, run: string) => Key): Change =>
  (message) => {
    if (message.type !== 'outbound' || message.ask.type !== 'fetch') return message;
    const { ask, invocation } = message;
    return ask.key ? { ...message, ask: { ...ask, key: change(ask.key, invocation) } } : message;
  };

const withoutTries: Change = (message) =>
  message.type === 'outbound' && message.ask.type === 'next-try'
    ? { ...message, ask: { ...message.ask, call: '' } }
    : withKeys((key) => ({ ...key, call: pathOfCallName(key.call) }))(message);

const withoutEarlier =
  (isHit: (segment: number) => boolean): Change =>
  (message) =>
    message.type === 'scheduler.invoke' && isHit(segmentOfId(message.invocation).segment)
      ? { ...message, keyedRequests: undefined }
      : message;

const defect = (name: string, source: string, what: string, change: Change): Defect => ({
  name,
  source,
  what,
  plant: withPorts(({ transport }) => ({
    transport: { send: (to, message) => transport.send(to, change(message)) },
  })),
  level: 'causal',
  hasShapes: true,
});

export const judgeDefects: readonly Defect[] = [
  defect(
    'unjudged-retry',
    'FIT1',
    'a retry does not know the requests of its failed run',
    withoutEarlier((segment) => segment === 1),
  ),
  defect(
    'unjudged-segment',
    'FIT2',
    'a checkpoint forgets the keyed requests',
    withoutEarlier((segment) => segment > 1),
  ),
  defect('unjudged-try', 'FIT2', "a node's retry passes for its first try", withoutTries),
  defect('unmarked-misfit', 'FIT1', 'a run whose requests do not fit gets no mark', (message) =>
    message.type === 'scheduler.outbound-ended' ? { ...message, findings: undefined } : message,
  ),
  defect('forgotten-receipt', 'FIT5', 'a call gets no receipt with its answer', (message) =>
    message.type === 'executor.fetched' ? { ...message, receipts: undefined } : message,
  ),
  defect(
    'receipt-of-each-call',
    'FIT1',
    'a call counts although its writes are dropped',
    (message) =>
      message.type === 'outbound-end' && message.judged !== undefined
        ? { ...message, judged: { ...message.judged, receipts: undefined } }
        : message,
  ),
  defect(
    'key-of-no-call',
    'FIT2',
    "cloud.invocation.key passes for a key of the user's own",
    withKeys((key) => ({ ...key, hasCallKey: false })),
  ),
  defect(
    'key-of-each-run',
    'FIT3',
    'the same key is another one in a retry',
    withKeys((key, run) => ({ ...key, text: `${key.text} ${run}` })),
  ),
];
