// The programs that enter To do, and those that start a failure trigger.
import { ManualClock } from '@stormglass/control/testkit';
import { startMockService } from '@stormglass/outbound/testkit';
import { expect, test } from 'vitest';
import { call, endpointsOf, postJson } from '../../testkit/test-endpoints.ts';
import { makeTestApp } from '../../testkit/test-app.ts';

const THROW = "throw new Error('Sold out.')";
const WRITE = "await cloud.put('order', 1)";
const REFUSE = 'return { statusCode: 409 }';

interface Program {
  /** The body of the DAG's first node. `post(status)` sends a keyed request, and throws on a 5xx. */
  readonly code: string;
  /** The nodes that follow that node. */
  readonly next?: 'error edge' | 'error edge and wait' | 'question' | 'throw';
  readonly onFailure?: 'undo' | 'undoRequests';
  /** The reason in To do. A failure trigger is notified of all but a question. */
  readonly reason?: string;
  /** The status of the run, as the failure trigger gets it. */
  readonly status?: string;
}

const UNACCOUNTED = { reason: 'repeated-request', status: 'succeeded' };

const PROGRAMS: Record<string, Program> = {
  'succeeds after a request': { code: `await post(200); ${WRITE}` },
  throws: { code: THROW, reason: 'function-failed', status: 'failed' },
  'answers 500': { code: 'return { statusCode: 500 }', reason: 'rolled-back', status: 'failed' },
  'throws, and has a handler': { code: THROW, onFailure: 'undo' },
  'asks a person': { code: '', next: 'question', reason: 'question' },
  'refuses after a write': { code: `${WRITE}; ${REFUSE}` },
  'refuses after a request, and writes nothing': { code: `await post(200); ${REFUSE}` },
  'pays, refunds and refuses, and writes nothing': {
    code: `await post(200, 'pay'); await post(422, 'ship'); await post(200, 'refund'); ${REFUSE}`,
  },
  'refuses after a request and a write': {
    code: `await post(200); ${WRITE}; ${REFUSE}`,
    ...UNACCOUNTED,
  },
  'refuses after a request and a start': {
    code: `await post(200); await cloud.start('undo'); ${REFUSE}`,
    ...UNACCOUNTED,
  },
  'refuses after a request and a committed write': {
    code: `await post(200); ${WRITE}; await cloud.commit(); ${REFUSE}`,
  },
  'commits the answer 500': { code: `await post(500).catch(() => {}); ${WRITE}`, ...UNACCOUNTED },
  'handles a 502 by an error edge': { code: 'await post(502)', next: 'error edge', ...UNACCOUNTED },
  'handles a 503 by an error edge': { code: 'await post(503)', next: 'error edge' },
  'handles a 502, and then waits': {
    code: 'await post(502)',
    next: 'error edge and wait',
    reason: 'repeated-request',
    status: 'suspended',
  },
  'pays and fails, and its handler lacks the port requests': {
    code: 'await post(200)',
    next: 'throw',
    onFailure: 'undo',
    reason: 'repeated-request',
    status: 'failed',
  },
  'pays and fails, and its handler has the port requests': {
    code: 'await post(200)',
    next: 'throw',
    onFailure: 'undoRequests',
  },
  'resumes a name that no run has': {
    code: "await cloud.resume({ dag: 'order', name: 'nobody' }, 'ask', 1)",
    reason: 'missed-resume',
    status: 'succeeded',
  },
  'resumes an unknown id': { code: "await cloud.resume('i0', 'ask', 1)" },
};

const fromFirst = (to: string, more = {}) => ({ from: 'first', to, ...more });
const RECOVER = { id: 'recover', function: 'undo' };
const WAIT = { id: 'ask', wait: {} };

const SHAPES = {
  'error edge': { nodes: [RECOVER], edges: [fromFirst('recover', { when: 'error' })] },
  'error edge and wait': {
    nodes: [RECOVER, WAIT],
    edges: [fromFirst('recover', { when: 'error' }), { from: 'recover', to: 'ask' }],
  },
  question: { nodes: [{ id: 'ask', wait: { prompt: 'Ship it?' } }], edges: [fromFirst('ask')] },
  throw: { nodes: [{ id: 'ship', function: 'fail' }], edges: [fromFirst('ship')] },
};

test.each(Object.entries(PROGRAMS))('a run that %s', async (_, program) => {
  const { code, next, onFailure, reason, status } = program;
  const clock = new ManualClock(Date.now);
  await using app = await makeTestApp({ clock });
  const service = await startMockService(({ url = '' }, response) => {
    response.writeHead(Number(url.split('/')[1])).end();
  });
  const { put, trigger } = endpointsOf(app.send);
  const get = async (path: string) => (await app.send('GET', `/api/v1/${path}`)).json();
  await put('/outbound-hosts', { hosts: [service.host] });
  for (const [name, source] of Object.entries({
    first: `async (cloud) => {
      const post = async (status, step = 'pay') => {
        const headers = { 'idempotency-key': cloud.invocation.key + step };
        const response = await fetch('${service.url}/' + status + '/' + step, { method: 'POST', headers });
        if (response.status >= 500) throw new Error('The service has failed.');
      };
      ${code} }`,
    fail: `() => { ${THROW} }`,
    undo: '() => 1',
    undoRequests: '(requests) => 1',
    page: "(failure, cloud) => cloud.put('paged', [failure.error.type, failure.status])",
  }))
    await put(`/functions/${name}`, { source: `export default ${source}` });
  const { nodes = [], edges = [] } = next === undefined ? {} : SHAPES[next];
  await put('/dags/order', {
    ...{ nodes: [{ id: 'first', function: 'first' }, ...nodes], edges },
    onFailure: onFailure && { function: onFailure },
  });
  await put('/triggers/page', { function: 'page', failure: {} });
  await call(
    `${await trigger('order', { rollbackOn4xx: true }, { dag: 'order' })}/order`,
    postJson({}),
  );
  await app.settled();
  await app.advance(5_000);

  const { groups } = await get('invocations/groups?needsPerson=true&with=concerns');
  const kindOf = (group) => group.concern ?? (group.status === 'failed' ? 'failure' : 'question');
  const expectedKind = status === 'failed' && onFailure === undefined ? 'failure' : reason;
  expect(groups.map(kindOf)).toEqual(reason === undefined ? [] : [expectedKind]);
  expect((await get('keys/paged')).value).toEqual(status && [reason, status]);
});
