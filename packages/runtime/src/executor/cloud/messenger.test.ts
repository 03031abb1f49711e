// How an executor sends, retries, delivers and acknowledges direct messages.
import { callAddress } from '@stormglass/core';
import { expect, test } from 'vitest';
import {
  INBOX_LENGTH_MAX,
  INBOX_MESSAGES_MAX,
  MAIL_BACKLOG_BYTES_MAX,
  MAIL_RETRY_MS,
  MAIL_TRIES_MAX,
  OUTBOX_LENGTH_MAX,
  RECEIPT_TIMEOUT_MS,
  REQUEST_RETRY_MS,
} from '../../limits.ts';
import type { CallListener, CloudReply } from '../../ports/function-host.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import { ExecutorStage } from '../../testkit/executor-stage.ts';

const HERE = callAddress({ executor: 'w1/e1', invocation: 'i1', attempt: 1, node: 'f' });
const THERE = callAddress({ executor: 'w2/e1', invocation: 'i2', attempt: 1, node: 'g' });
const ELSEWHERE = callAddress({ executor: 'w3/e1', invocation: 'i3', attempt: 1, node: 'h' });

/** A message of the largest size. */
const LARGE = 'x'.repeat(16 * 1024 * 1024);
const LARGE_PER_INBOX = INBOX_LENGTH_MAX / LARGE.length;

type Delivery = Partial<
  Pick<MessageOf<'executor.deliver'>, 'settled' | 'by' | 'sender' | 'message'>
>;

/** One function f runs on w1/e1. */
class MailStage extends ExecutorStage {
  readonly replies: CloudReply[] = [];

  constructor() {
    super('w1', 'lww');
    this.start({ trace: true });
  }

  /** Sends a message that the scheduler allows immediately. */
  send(message: string, to = THERE): void {
    this.ask(message, to);
    this.allow();
  }

  ask(message: string, to = THERE): void {
    this.#request({ type: 'send', to, message });
  }

  allow(): void {
    for (const { request } of this.take('scheduler.effect'))
      this.executor.receive({ type: 'executor.effect-allowed', request });
  }

  recv(timeoutMs = 0): void {
    this.#request({ type: 'recv', timeoutMs });
  }

  finish(): void {
    this.calls[0]!.finished({ status: 'returned', value: undefined });
  }

  receipt(request: number, delivered: boolean): void {
    this.executor.receive({ type: 'executor.receipt', request, delivered });
  }

  /** Delivers g's message with this sequence number. */
  deliver(sequence: number, more: Delivery = {}): void {
    this.executor.receive({
      type: 'executor.deliver',
      request: 100 + sequence,
      from: 'executor/w2/e1',
      sender: THERE,
      recipient: HERE,
      sequence,
      settled: 0,
      message: String(sequence),
      ...more,
    });
  }

  /** The messages that `recv` returns now. */
  mail(): string[] {
    const before = this.replies.length;
    for (let number = 0; number < 5; number += 1) this.recv();
    this.advance(0);
    return this.replies
      .splice(before)
      .flatMap((reply) => (reply.status === 'message' ? [reply.message] : []));
  }

  /** Sequence of g's message → whether it was taken. */
  receipts(): [number, boolean][] {
    return this.take('executor.receipt').map(({ request, delivered }) => [
      request - 100,
      delivered,
    ]);
  }

  #request(request: Parameters<CallListener['request']>[0]): void {
    this.calls[0]!.request(request, (reply) => this.replies.push(reply));
  }
}

const relayed = (stage: MailStage): MessageOf<'storage.relay'>[] => stage.take('storage.relay');

test('[EXEC3] a message without a receipt is retried, directly and through each storage node', () => {
  const stage = new MailStage();
  stage.send('"a"');
  const [first] = stage.take('executor.deliver');
  expect(relayed(stage)).toEqual([]);
  expect(first).toMatchObject({ sequence: 1, settled: 0, sender: HERE, recipient: THERE });
  stage.advance(MAIL_RETRY_MS);
  expect(stage.take('executor.deliver')).toEqual([first]);
  stage.advance(MAIL_RETRY_MS);
  const ways = stage.sent.flatMap(({ to, message }) =>
    message.type === 'storage.relay' ? [[to, message.to, message.message]] : [],
  );
  expect(ways).toEqual([
    ['storage/s1', 'executor/w2/e1', { ...first, by: 'storage/s1' }],
    ['storage/s2', 'executor/w2/e1', { ...first, by: 'storage/s2' }],
  ]);
  expect(stage.replies).toEqual([]);
  stage.receipt(first!.request, true);
  stage.receipt(first!.request, false);
  expect(stage.replies).toEqual([{ status: 'done' }]);
  stage.take('executor.deliver');
  relayed(stage);
  stage.advance(RECEIPT_TIMEOUT_MS);
  expect(stage.take('executor.deliver')).toEqual([]);
  // Once the direct route has failed, messages are relayed from their first try.
  stage.send('"b"');
  expect(relayed(stage)).toMatchObject([{ message: { sequence: 2, settled: 1 } }]);
});

test('[EXEC3] overlapping messages are numbered, and an abandoned one does not delay the others', () => {
  const stage = new MailStage();
  stage.send('"a"');
  stage.send('"b"');
  const sent = stage.take('executor.deliver');
  expect(sent.map(({ sequence, settled }) => [sequence, settled])).toEqual([
    [1, 0],
    [2, 0],
  ]);
  for (let ms = 0; ms < RECEIPT_TIMEOUT_MS; ms += MAIL_RETRY_MS) stage.advance(MAIL_RETRY_MS);
  expect(stage.replies).toMatchObject([
    { status: 'refused', failure: { type: 'unavailable' } },
    { status: 'refused', failure: { type: 'unavailable' } },
  ]);
  stage.take('executor.deliver');
  stage.send('"c"');
  expect(stage.take('executor.deliver')).toMatchObject([{ sequence: 3, settled: 2 }]);
});

test('[EXEC3] mail is delivered once, in order, and acknowledged by the route it came', () => {
  const stage = new MailStage();
  stage.deliver(2);
  expect(stage.receipts()).toEqual([]);
  stage.deliver(1);
  stage.deliver(1);
  expect(stage.receipts()).toEqual([
    [1, true],
    [2, true],
    [1, true],
  ]);
  expect(stage.mail()).toEqual(['1', '2']);
  stage.deliver(2, { by: 'storage/s2' });
  expect(stage.receipts()).toEqual([]);
  expect(relayed(stage)).toMatchObject([
    { to: 'executor/w2/e1', message: { request: 102, delivered: true } },
  ]);
  expect(stage.emitted.filter(({ kind }) => kind === 'message.received')).toHaveLength(2);
});

test('[EXEC3] after a call has ended, only messages delivered earlier are acknowledged', () => {
  const stage = new MailStage();
  stage.deliver(1);
  stage.deliver(3);
  stage.finish();
  stage.receipts();
  for (const sequence of [1, 2, 3]) stage.deliver(sequence);
  expect(stage.receipts()).toEqual([
    [1, true],
    [2, false],
    [3, false],
  ]);
});

test('[EXEC3] a full inbox does not acknowledge until there is room', () => {
  const stage = new MailStage();
  for (let mail = 1; mail <= INBOX_MESSAGES_MAX; mail += 1) stage.deliver(mail);
  expect(stage.receipts()).toHaveLength(INBOX_MESSAGES_MAX);
  stage.deliver(INBOX_MESSAGES_MAX + 1);
  expect(stage.receipts()).toEqual([]);
  expect(stage.mail()).toHaveLength(5);
  stage.deliver(INBOX_MESSAGES_MAX + 1);
  expect(stage.receipts()).toEqual([[INBOX_MESSAGES_MAX + 1, true]]);
});

test('[EXEC3] a full reorder buffer does not keep out the message that it waits for', () => {
  const stage = new MailStage();
  for (let mail = 2; mail <= INBOX_MESSAGES_MAX + 1; mail += 1) stage.deliver(mail);
  stage.deliver(1);
  expect(stage.receipts()).toHaveLength(INBOX_MESSAGES_MAX + 1);
  expect(stage.mail()).toEqual(['1', '2', '3', '4', '5']);
});

test('[EXEC3] a reorder buffer that is full of abandoned messages does not delay a later message', () => {
  const stage = new MailStage();
  for (let mail = 2; mail <= INBOX_MESSAGES_MAX + 1; mail += 1) stage.deliver(mail);
  stage.deliver(30_000, { settled: 29_999 });
  expect(stage.mail()).toEqual(['30000']);
});

test('[EXEC12] an inbox that is full by size does not answer until there is room', () => {
  const stage = new MailStage();
  for (let mail = 1; mail <= LARGE_PER_INBOX + 1; mail += 1)
    stage.deliver(mail, { message: LARGE });
  expect(stage.receipts()).toHaveLength(LARGE_PER_INBOX);
  stage.recv();
  stage.deliver(LARGE_PER_INBOX + 1, { message: LARGE });
  expect(stage.receipts()).toEqual([[LARGE_PER_INBOX + 1, true]]);
});

test('[EXEC12] early messages of all senders share one size limit, and never block a message that is next in sequence', () => {
  const stage = new MailStage();
  for (let mail = 2; mail <= LARGE_PER_INBOX + 1; mail += 1) {
    stage.deliver(mail, { message: LARGE, sender: ELSEWHERE });
  }
  stage.deliver(2);
  stage.deliver(1);
  expect(stage.receipts()).toEqual([[1, true]]);
});

test('[EXEC12] early messages free their room when they are received or given up, even if repeated', () => {
  const stage = new MailStage();
  for (let first = 1; first < 10 * LARGE_PER_INBOX; first += 4) {
    const large = { message: LARGE, settled: first - 1 };
    for (const offset of [1, 1, 3, 3]) stage.deliver(first + offset, large);
    stage.deliver(first, large);
    expect(stage.mail()).toHaveLength(2);
  }
});

test('[EXEC12] a call cannot accumulate unacknowledged messages, regardless of their recipients', () => {
  const stage = new MailStage();
  const fitting = OUTBOX_LENGTH_MAX / LARGE.length;
  for (let mail = 1; mail <= fitting; mail += 1) stage.send(LARGE);
  stage.send(LARGE, ELSEWHERE);
  stage.send(LARGE);
  const refusal = { status: 'refused', failure: { type: 'value-too-large' } };
  expect(stage.replies).toMatchObject([refusal, refusal]);
  const requests = stage.take('executor.deliver').map(({ request }) => request);
  expect(requests).toHaveLength(fitting);
  stage.receipt(requests[0]!, true);
  stage.send(LARGE);
  // A refused message leaves no gap in the sequence.
  expect(stage.take('executor.deliver').map(({ sequence }) => sequence)).toEqual([fitting + 1]);
});

test('[EXEC13] a message waits while the link to its recipient has no room for it', () => {
  const stage = new MailStage();
  const routes = () => stage.sent.splice(0).map(({ to }) => to);
  routes();
  stage.backlogs.set('executor/w2/e1', MAIL_BACKLOG_BYTES_MAX - 1_000);
  stage.send(LARGE);
  stage.advance(MAIL_RETRY_MS);
  expect(routes()).toEqual([]);
  stage.backlogs.clear();
  stage.backlogs.set('storage/s2', MAIL_BACKLOG_BYTES_MAX - 1_000);
  stage.advance(MAIL_RETRY_MS);
  expect(routes()).toEqual(['executor/w2/e1']);
  stage.advance(MAIL_RETRY_MS);
  expect(routes()).toEqual(['executor/w2/e1', 'storage/s1']);
});

test('[EXEC13] a message that never finds room is given up in time, and a small one is still sent', () => {
  const stage = new MailStage();
  stage.backlogs.set('executor/w2/e1', MAIL_BACKLOG_BYTES_MAX - 1_000);
  stage.send(LARGE);
  for (let tries = 0; tries < MAIL_TRIES_MAX; tries += 1) stage.advance(MAIL_RETRY_MS);
  expect(stage.replies).toMatchObject([{ status: 'refused', failure: { type: 'unavailable' } }]);
  stage.send('"a"');
  expect(stage.take('executor.deliver').map(({ sequence }) => sequence)).toEqual([2]);
});

test('[POOL10] messages and the call’s result wait until the scheduler has allowed the first one', () => {
  const stage = new MailStage();
  for (const message of ['1', '2']) stage.ask(message);
  stage.finish();
  expect(stage.sent.splice(0)).toMatchObject([
    { message: { type: 'scheduler.effect', node: 'f' } },
  ]);
  // The request was lost.
  stage.advance(REQUEST_RETRY_MS);
  stage.allow();
  expect(stage.sent.map(({ message }) => message)).toMatchObject([
    { type: 'executor.deliver', message: '1' },
    { type: 'executor.deliver', message: '2' },
    { type: 'executor.trigger' },
  ]);
});

test('[POOL10] a call asks the scheduler once, and sends nothing if its attempt is moved instead', () => {
  const allowed = new MailStage();
  allowed.send('1');
  allowed.ask('2');
  expect(allowed.take('executor.deliver')).toHaveLength(2);
  const moved = new MailStage();
  moved.ask('1');
  moved.executor.receive({ type: 'executor.cancel', invocation: 'i1', attempt: 1 });
  moved.allow();
  moved.advance(REQUEST_RETRY_MS);
  expect(moved.sent).toEqual([]);
});

test('[POOL10] a held message is dropped if its call is lost with its isolate', () => {
  const stage = new MailStage();
  stage.ask('1');
  const failure = { type: 'unavailable', detail: 'Another call broke the isolate.' } as const;
  stage.calls[0]!.finished({ status: 'failed', failure });
  stage.allow();
  expect(stage.take('executor.deliver')).toEqual([]);
  expect(stage.take('scheduler.restart')).toHaveLength(1);
});

test('[POOL10] a recv does not time out while the message that the call sent before it is held', () => {
  const stage = new MailStage();
  stage.ask('1', HERE);
  stage.recv(0);
  stage.advance(1);
  stage.allow();
  for (const delivery of stage.take('executor.deliver')) stage.executor.receive(delivery);
  stage.advance(1);
  expect(stage.replies).toEqual([{ status: 'message', from: HERE, message: '1' }]);
});
