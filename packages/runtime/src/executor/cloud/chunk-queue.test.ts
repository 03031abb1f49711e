import { expect, test } from 'vitest';
import { ChunkQueue } from './chunk-queue.ts';

/** A function that adds each chunk as soon as it may, and a gateway that answers when the test says so. */
function stream(count: number, { bytes = 10, stepUs = 1 } = {}) {
  let nowUs = 0;
  const messages: string[][] = [];
  const unanswered: ((isOpen: boolean) => void)[] = [];
  const queue = new ChunkQueue(
    () => nowUs,
    (parts, then) => {
      messages.push(parts.flatMap(({ texts }) => texts));
      unanswered.push(then);
    },
  );
  const state = { added: 0, isOpen: true, isWaiting: false };
  const run = (): void => {
    while (state.isOpen && !state.isWaiting && state.added < count) {
      nowUs += stepUs;
      state.isWaiting = true;
      queue.add({ texts: [String(state.added++)], bytes }, (isOpen) =>
        Object.assign(state, { isOpen, isWaiting: false }),
      );
    }
  };
  const answer = (times = Infinity, isOpen = true): void => {
    for (let at = 0; at < times && unanswered.length > 0; at += 1) {
      expect(unanswered).toHaveLength(1);
      unanswered.pop()?.(isOpen);
      run();
    }
  };
  run();
  return { queue, messages, state, answer };
}

test('10,000 quick chunks take few messages, and keep their order', () => {
  const { messages, answer } = stream(10_000);
  answer();
  expect(messages.flat()).toEqual(Array.from({ length: 10_000 }, (_, at) => String(at)));
  expect(messages.length).toBeLessThan(20);
});

test.each([
  ['the first few chunks', 8, 1],
  ['chunks between long computations', 100, 11_000],
])('a function waits for each of %s', (_what, count, stepUs) => {
  const { messages, state, answer } = stream(count, { stepUs });
  for (let sent = 1; sent <= count; sent += 1) {
    expect([state.added, messages.length, state.isWaiting]).toEqual([sent, sent, true]);
    answer(1);
  }
});

test.each([
  ['64 KB', { bytes: 1_016 }, 64],
  ['64 KB of empty chunks', { bytes: 0, stepUs: 0 }, 8_192],
  ['10 ms', { stepUs: 1_000 }, 11],
])('a function runs ahead by at most %s', (_what, options, ahead) => {
  const { state, answer } = stream(Infinity, options);
  answer(8);
  expect(state.added).toBe(8 + ahead);
});

test('a hang-up drops the queued chunks, and ends the function', () => {
  const { queue, messages, state, answer } = stream(Infinity);
  answer(8);
  answer(1, false);
  expect([messages.length, state.isOpen]).toEqual([9, false]);
  const answers: boolean[] = [];
  queue.whenSent((isOpen) => answers.push(isOpen));
  expect(answers).toEqual([false]);
});

test('the end of a stream waits for its last chunk', () => {
  const { queue, state, answer } = stream(20);
  answer(8);
  const answers: boolean[] = [];
  queue.whenSent((isOpen) => answers.push(isOpen));
  answer(1);
  expect([state.added, answers]).toEqual([20, []]);
  answer(1);
  expect(answers).toEqual([true]);
});

test('a host that ignores the replies is refused at 1 MB', () => {
  const queue = new ChunkQueue(
    () => 0,
    () => undefined,
  );
  let refused = 0;
  for (let at = 0; at < 10; at += 1)
    queue.add({ texts: [''], bytes: 2 ** 18 }, (isOpen) => (refused += Number(!isOpen)));
  expect(refused).toBe(6);
});
