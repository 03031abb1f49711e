import { expect, test } from 'vitest';
import { edgeWarningsOf } from './edge-warnings.ts';
import { signaturesOf } from './signature.ts';
import { validateDag } from './validate-dag.ts';
import { isQuestion } from './wait-answers.ts';
import { unreadAnswersOf } from './wait-problems.ts';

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

test('a wait is a question if it has an answer or a prompt, or if a condition reads a field', () => {
  const asks = (node: object, when?: string, path = 'w') => {
    const dag = dagWith(node, { when });
    return isQuestion(dag, path.replace('w', dag.nodes[0]?.id ?? ''), () => ({
      nodes: [{ id: 'inside', wait: {} }],
      edges: [],
    }));
  };
  expect([asks(YES_NO), asks({ wait: { prompt: 'Pay?' } })]).toEqual([true, true]);
  for (const when of ['!result.rejected', "result !== 'no'", 'result !== false'])
    expect(asks({ wait: {} }, when), when).toBe(true);
  expect(asks({ dag: 'inner' }, '!result.rejected', 'w/inside')).toBe(true);
  expect(asks({ wait: {}, each: 'question' }, '!result[0].rejected', 'w[0]')).toBe(true);
  expect(asks({ wait: {}, each: 'question' }, 'result.length > 0', 'w[0]')).toBe(false);
  expect([asks({ wait: {} }), asks({ wait: {} }, 'result == null')]).toEqual([false, false]);
});

test.each([
  [YES_NO, {}, 1],
  [YES_NO, { parameter: 'x', value: 'result.question' }, 1],
  [YES_NO, { when: 'result.note' }, 1],
  [{ dag: 'inner' }, {}, 1],
  [YES_NO, { when: 'result.ok' }, 0],
  [YES_NO, { parameter: 'x' }, 0],
  [YES_NO, { when: 'timeout' }, 0],
  [{ wait: { answer: ['seen'] } }, {}, 0],
])('behind %j, the edge %j leaves %i answers unread', (node, edge, count) => {
  expect(unreadAnswersOf(dagWith(node, edge), signaturesOf(functionOf, dagOf), dagOf)).toHaveLength(
    count,
  );
});

test.each([
  ['timeout', 0],
  ['error', 0],
  [undefined, 1],
])('a node that gets the question and comes after %s leaves %i answers unread', (when, count) => {
  const question = { parameter: 'x', value: 'result.question', required: false };
  const dag = dagWith(YES_NO, question, { when });
  expect(unreadAnswersOf(dag, signaturesOf(functionOf, dagOf), dagOf)).toHaveLength(count);
});

test('a timeout and an answer are alternatives, so no warning asks for "required"', () => {
  const dag = dagWith(YES_NO, { when: 'else' }, { when: 'timeout' });
  expect(edgeWarningsOf(dag, signaturesOf(functionOf, dagOf))).toEqual([]);
});
