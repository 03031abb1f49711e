import { expect, test } from 'vitest';
import { edgeWarningsOf } from './edge-warnings.ts';
import { signaturesOf } from './signature.ts';
import { validateDag } from './validate-dag.ts';
import { timeoutWarningsOf } from './wait-problems.ts';

const functionOf = () => ({ parameters: [{ name: 'x', required: false }] });
const inner = { nodes: [{ id: 'ask', wait: { answer: 'yes-no' } }], edges: [] };
const dagOf = (name: string) => (name === 'inner' ? inner : undefined);
const dagWith = (node: object, ...edges: object[]) => ({
  nodes: [
    { id: 'a', ...node },
    { id: 'b', function: 'f' },
  ],
  edges: edges.map((edge) => ({ from: 'a', to: 'b', ...edge })),
});
const reasonsOf = (node: object, edge: object) =>
  validateDag(dagWith(node, edge), functionOf, dagOf).map(({ reason }) => reason);

const YES_NO = { wait: { answer: 'yes-no' } };
const CHOICES = { wait: { answer: ['approve', 'reject'] } };
const EACH = { ...YES_NO, each: 'question' };

test.each([
  [YES_NO, { when: 'result.ok && result.question.total < 5 || result.note.length > 3' }],
  [YES_NO, { when: 'result.ok == false', parameter: 'x', value: 'result' }],
  [YES_NO, { when: 'timeout', parameter: 'x', value: 'result.question.id' }],
  [YES_NO, { when: "error.type == 'timeout'" }],
  [CHOICES, { when: "'reject' != result.choice" }],
  [EACH, { when: 'result.length > 0 && result[0].ok' }],
  [{ wait: {} }, { when: ' timeout ' }],
  [{ wait: {} }, { when: '!result.rejected' }],
  [{ dag: 'inner' }, { when: 'result.ok' }],
])('%j takes the edge %j', (node, edge) => {
  expect(reasonsOf(node, edge)).toEqual([]);
});

test.each([
  [YES_NO, { when: '!result.rejected' }, 'no `rejected`'],
  [YES_NO, { when: "result.choice == 'yes'" }, 'no `choice`'],
  [YES_NO, { when: "result.ok != 'no'" }, 'never "no"'],
  [YES_NO, { when: 'result' }, 'always an object'],
  [YES_NO, { when: 'result != null' }, 'always an object'],
  [YES_NO, { parameter: 'x', value: 'result.reason' }, 'no `reason`'],
  [YES_NO, { when: 'timeout', parameter: 'x', value: 'result.ok' }, 'After a timeout'],
  [{ ...YES_NO, repeat: { while: 'result.later' } }, {}, 'no `later`'],
  [CHOICES, { when: "result.choice != 'rejected'" }, 'never "rejected"'],
  [CHOICES, { when: 'result.ok' }, 'no `ok`'],
  [EACH, { when: '!result.ok' }, 'a list'],
  [EACH, { when: 'timeout' }, "error.type == 'timeout'"],
  [{ function: 'f' }, { when: 'timeout' }, "error.type == 'timeout'"],
  [{ dag: 'inner' }, { when: 'timeout' }, "error.type == 'timeout'"],
  [{ dag: 'inner' }, { when: '!result.rejected' }, 'no `rejected`'],
  [{ wait: {} }, { when: 'timeout || result.ok' }, 'used alone'],
  [{ wait: {}, repeat: { while: 'timeout' } }, {}, 'only in "when" of an edge'],
])('%j refuses the edge %j', (node, edge, reason) => {
  expect(reasonsOf(node, edge)).toEqual([expect.stringContaining(reason)]);
});

test('saving warns where the null of a timeout takes an edge that asks about a field', () => {
  const countOf = (node: object, ...whens: string[]) =>
    timeoutWarningsOf(dagWith(node, ...whens.map((when) => ({ when }))), dagOf).length;
  for (const when of ['!result.rejected', "result.decision != 'reject'"]) {
    expect(countOf({ wait: {} }, when)).toBe(1);
    expect(countOf({ wait: {} }, when, 'timeout')).toBe(0);
  }
  expect(countOf({ wait: {} }, 'result.ok', 'else', 'result == null')).toBe(0);
  expect(countOf(YES_NO, '!result.ok')).toBe(0);
});

test('a timeout and an answer are alternatives, so no warning asks for "required"', () => {
  const dag = dagWith(YES_NO, { when: 'else' }, { when: 'timeout' });
  expect(edgeWarningsOf(dag, signaturesOf(functionOf, dagOf))).toEqual([]);
});
