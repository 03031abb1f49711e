import { expect, test } from 'vitest';
import { orderDag } from '../blocks/testkit/order-dag.ts';
import { type JudgedRun, runVerdictOf, verdictText } from './run-verdict.ts';

const textOf = (run: object) =>
  verdictText(
    runVerdictOf({ status: 'succeeded', nodes: new Map(), records: [], ...run } as JudgedRun),
  );

const failing = (node: string, error: object) => ({
  status: 'failed',
  outcome: { error: { type: 'function-failed', detail: 'It threw.', node, error } },
});
const LOST = { marks: { 'lost-update': [{ key: 'stock' }] } };
const TIMED_OUT = {
  kind: 'fetch.finished',
  method: 'POST',
  url: 'https://bank.example/charge',
  delivery: 'unknown',
};
const BOOM = { name: 'Error', message: 'boom', stack: '' };
const writes = ['a', 'b'].map((key, seq) => ({ key, seq, operation: 'put' }));

test.each([
  [{ nodes: new Map([['hold', { reads: [], writes }]]) }, 'Done. Wrote 2 keys.'],
  [{}, 'Done.'],
  [{ records: [TIMED_OUT] }, 'Done. Got no answer to POST /charge.'],
  [LOST, 'Done, but with a lost update on stock.'],
  [{ ...LOST, ...failing('pay', BOOM) }, 'pay failed: boom'],
  [failing('pay', { ...BOOM, name: 'TypeError' }), 'pay failed: TypeError: boom'],
  [{ ...failing('put-order', BOOM), program: orderDag() }, 'Put order:‹id› failed: boom'],
  [{ status: 'suspended', summary: { waitsAt: ['ask'] } }, 'Waiting at ask.'],
  [{ status: 'suspended', outcome: { onHold: true } }, 'On hold.'],
  [{ status: 'running', outcome: { heldBy: { limit: 0 } } }, 'Waiting for its turn.'],
  [{ status: 'cancelled', outcome: { error: { type: 'cancelled' } } }, 'Cancelled.'],
])('the verdict on %j is “%s”', (run, text) => {
  expect(textOf(run)).toBe(text);
});
