import { expect, test, vi } from 'vitest';
import { RoleStage } from '../testkit/role-stage.ts';
import { Requests } from './requests.ts';

function setUp() {
  const stage = new RoleStage();
  const requests = new Requests<string>(stage.ports, 1);
  const request = requests.nextNumber();
  const message = { type: 'cache.peek', request, from: 'client', key: 'k' } as const;
  const onReply = vi.fn<(reply: string) => void>();
  return { stage, requests, request, message, onReply, onTimeout: vi.fn<() => void>() };
}

test('a plain request sets no timer and takes only its first reply', () => {
  const { stage, requests, request, message, onReply } = setUp();
  const after = vi.spyOn(stage.ports.timers, 'after');
  requests.send('cache/w1', message, onReply);
  expect(requests.pendingNumbers()).toEqual([request]);
  expect([requests.onReply(request, 'a'), requests.onReply(request, 'b')]).toEqual([true, false]);
  expect(onReply.mock.calls).toEqual([['a']]);
  expect(after).not.toHaveBeenCalled();
});

test('a request is retried under the same number until its reply arrives', () => {
  const { stage, requests, request, message, onReply } = setUp();
  requests.send('cache/w1', message, onReply, { retryMs: 10 });
  stage.advance(10);
  stage.advance(10);
  requests.onReply(request, 'a');
  stage.advance(10);
  expect(stage.take('cache.peek')).toEqual([message, message, message]);
});

test('[MEMBER18] over a lossless transport a request is repeated when a loss is reported, or at growing intervals', () => {
  const { stage, request, message, onReply } = setUp();
  const transport = { send: stage.ports.transport.send, isLossless: true };
  const requests = new Requests<string>({ ...stage.ports, transport }, 1);
  const triesAfter = (ms: number): number => {
    stage.advance(ms);
    return stage.take('cache.peek').length;
  };
  requests.send('storage/s1', { ...message, request }, onReply, { retryMs: 10 });
  expect([0, 9_999, 1, 19_999, 1].map(triesAfter)).toEqual([1, 0, 1, 0, 1]);
  requests.resend(['s1']);
  expect([0, 9_999, 1].map(triesAfter)).toEqual([1, 0, 1]);
});

test('[MEMBER18] no timer repeats a request while its link has a backlog', () => {
  const { stage, message, onReply } = setUp();
  let backlog = 1_000_000;
  const transport = { send: stage.ports.transport.send, backlogBytes: () => backlog };
  new Requests<string>({ ...stage.ports, transport }).send('cache/w1', message, onReply, {
    retryMs: 10,
  });
  stage.advance(10);
  expect(stage.take('cache.peek')).toHaveLength(1);
  backlog = 0;
  stage.advance(10);
  expect(stage.take('cache.peek')).toHaveLength(1);
});

test.each([{ timeoutMs: 15 }, { triesMax: 2 }])(
  'after %o retries stop and a reply is late',
  (limit) => {
    const { stage, requests, request, onReply, onTimeout } = setUp();
    const tries: number[] = [];
    requests.start(request, (count) => tries.push(count), onReply, {
      retryMs: 10,
      onTimeout,
      ...limit,
    });
    for (let step = 0; step < 4; step += 1) stage.advance(10);
    expect(tries).toEqual([1, 2]);
    expect(onTimeout).toHaveBeenCalledOnce();
    expect(requests.onReply(request, 'late')).toBe(false);
    expect(onReply).not.toHaveBeenCalled();
  },
);

test('a reply that arrives during the send cancels the timers', () => {
  const { stage, requests, request, onReply, onTimeout } = setUp();
  const transmit = vi.fn<() => void>(() => void requests.onReply(request, 'a'));
  requests.start(request, transmit, onReply, { retryMs: 10, timeoutMs: 20, onTimeout });
  stage.advance(20);
  expect(transmit).toHaveBeenCalledOnce();
  expect(onReply).toHaveBeenCalledOnce();
  expect(onTimeout).not.toHaveBeenCalled();
});

test.each(['cancel', 'close'] as const)('%s ends a request without a callback', (end) => {
  const { stage, requests, request, message, onReply, onTimeout } = setUp();
  requests.send('cache/w1', message, onReply, { retryMs: 10, timeoutMs: 20, onTimeout });
  requests[end](request);
  stage.advance(20);
  expect(requests.isPending(request)).toBe(false);
  expect(stage.sent).toHaveLength(1);
  expect(onTimeout).not.toHaveBeenCalled();
});

test('a reply to an earlier incarnation is ignored', () => {
  const { stage, request, message, onReply } = setUp();
  const restarted = new Requests<string>(stage.ports, 2);
  restarted.send('cache/w1', { ...message, request: restarted.nextNumber() }, onReply);
  expect(restarted.onReply(request, 'a')).toBe(false);
});
