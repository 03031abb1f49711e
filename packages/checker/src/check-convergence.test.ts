import { expect, test } from 'vitest';
import { checkHistory, parseHistory } from './index.ts';

const put = (value: string) => ({ kind: 'write', key: 'k', value, effect: { kind: 'put' } });
const read = (...values: string[]) => ({ kind: 'read', key: 'k', values });

/** One client puts x. Another makes these calls in one session, after which only z is left. */
function violationsAfter(...calls: object[][]) {
  const all = [[put('x')], ...calls];
  const history = {
    isComplete: true,
    invocations: all.map((_, index) => ({
      id: `i${index}`,
      level: 'causal',
      continues: index > 1 ? `i${index - 1}` : undefined,
      attempts: [{ number: 1, status: 'committed' }],
      answers: [{ status: 'ok', attempt: 1 }],
    })),
    sessions: all.map((operations, index) => ({
      id: `i${index}.n`,
      invocation: `i${index}`,
      attempt: 1,
      node: 'n',
      operations,
    })),
    atRest: [{ place: 'storage', held: [{ key: 'k', values: ['z'] }] }],
  };
  return checkHistory(parseHistory(JSON.stringify(history))).map((one) => one.class);
}

test('a value is not lost if a blind put may have replaced it, and a later call replaced that', () => {
  expect(violationsAfter([put('y')], [read('y')], [put('z')])).toEqual([]);
});

test('it is lost if no put on the way was blind or had seen it', () => {
  expect(violationsAfter([read(), put('y')], [read('y')], [put('z')])).toEqual(['lost-update']);
});
