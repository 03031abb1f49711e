import type { InvocationStatus, Problem } from '@stormglass/contract';
import { expect, test } from 'vitest';
import { sentStatusOf, type StatusEvidence } from './sent-status.ts';

const RUN: InvocationStatus = {
  invocation: 'a',
  dag: 'orders',
  status: 'succeeded',
  consistency: 'causal',
  startedAt: '2027-01-04T09:00:00Z',
  durationMs: 3,
  attempts: 1,
  wasAwaited: true,
};

const dag = { sinks: ['keep', 'yes', 'no'], respondWith: ['yes', 'no'] };

const failed = (type: string, fields: Partial<Problem> = {}): Partial<InvocationStatus> => ({
  status: 'failed',
  error: { type, title: '', detail: '', status: 422, ...fields },
});
const badField = (code?: string) => ({ error: { code: 'bad-field', cause: { code } } });

test.each<[string, Partial<InvocationStatus>, StatusEvidence, number | undefined]>([
  ['a request that the start refuses', failed('invalid-request', { parameter: 'total' }), {}, 400],
  [
    'a field that a later block refuses',
    failed('function-failed', badField('unfit-in-request')),
    {},
    400,
  ],
  ['a field of a service’s answer', failed('function-failed', badField()), {}, 500],
  ['a fault of the platform', failed('overloaded', { status: 503 }), {}, 503],
  ['a rolled-back response', failed('rolled-back'), { rolledBack: '{"statusCode":502,"he' }, 502],
  ['a rolled-back response without a trace', failed('rolled-back'), {}, undefined],
  ['one Respond of several', { results: { keep: 1, no: { statusCode: 404 } } }, {}, 404],
  [
    'data that looks like a response',
    { result: { statusCode: 404 }, results: { keep: {} } },
    {},
    200,
  ],
  ['no result', {}, {}, 204],
  ['a version that is gone', { result: { statusCode: 404 } }, { dag: undefined }, undefined],
  ['a function', { dag: undefined, result: { statusCode: '302' } }, { dag: undefined }, 302],
  ['a waiting run', { status: 'suspended' }, {}, 202],
  ['a failure after a wait', { ...failed('function-failed'), waitedMs: 9 }, {}, 202],
  ['a queued request', { ...failed('function-failed'), wasAwaited: false }, {}, 202],
  ['a skipped wait', { results: { yes: { statusCode: 201 } }, queuedMs: 4 }, {}, 201],
  [
    'a queued run whose record lacks the status',
    { wasAwaited: undefined, queuedMs: 4 },
    {},
    undefined,
  ],
  ['a retry, which has no caller', { retryOf: 'b' }, {}, undefined],
])('the status sent for %s', (_, run, evidence, status) => {
  expect(sentStatusOf({ ...RUN, ...run }, { dag, ...evidence })).toBe(status);
});
