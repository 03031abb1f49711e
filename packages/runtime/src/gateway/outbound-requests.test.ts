import { expect, test } from 'vitest';
import type { FetchService } from '../ports/fetch-service.ts';
import type { Ports } from '../ports/ports.ts';
import type { MessageOf, RoleMessage } from '../protocol/role-message.ts';
import { fetchFailed, type FetchOutcome } from '../protocol/values/outbound.ts';
import { OutboundRequests } from './outbound-requests.ts';

const settled = () => new Promise((resolve) => setImmediate(resolve));

test.each([
  { isCutShort: false, answers: 1, aborts: 0 },
  { isCutShort: true, answers: 0, aborts: 1 },
])('the open fetch of a run that has ended: %j', async ({ isCutShort, answers, aborts }) => {
  const sent: RoleMessage[] = [];
  const transport = { send: (_to: string, message: RoleMessage) => void sent.push(message) };
  const requests = new OutboundRequests({ transport } as Ports);
  const response = Promise.withResolvers<FetchOutcome>();
  let aborted = 0;
  const send = () => ({ outcome: response.promise, abort: () => void (aborted += 1) });
  requests.connect({ digest: () => 'digest', send } as unknown as FetchService);
  requests.onOutbound({
    ...{ type: 'outbound', from: 'executor/w1/e1', request: 1, invocation: 'run', attempt: 1 },
    ...{ node: 'n', trace: false, ask: { type: 'fetch', fetch: { method: 'GET' }, timeoutMs: 1 } },
  } as MessageOf<'outbound'>);
  await settled();
  requests.onEnd({ type: 'outbound-end', invocation: 'run', isCutShort });
  response.resolve(fetchFailed('The host is down.'));
  await settled();
  expect([sent.length, aborted]).toEqual([answers, aborts]);
});
