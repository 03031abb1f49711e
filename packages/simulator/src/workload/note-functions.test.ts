import { expect, test } from 'vitest';
import { watchKeysOf } from '../schedule/note-steps.ts';
import { copier } from './note-functions.ts';

/** The set member with which a run records a delete that the sibling 11 has survived. */
function recordedBy(call) {
  const change = { key: watchKeysOf('each/cart')[0], cause: 'write', before: 11, value: 11 };
  const script = copier.script('each', 20, change);
  let step = script.next();
  while (step.value.type !== 'merge') {
    const value = step.value.type === 'id' ? call : 1_000;
    step = script.next({ status: 'values', values: [JSON.stringify(value)] });
  }
  return step.value.operand.elements[0];
}

test('[SVC7] two runs that record equal changes at the same time leave two members', () => {
  expect(recordedBy('first')).not.toBe(recordedBy('second'));
});
