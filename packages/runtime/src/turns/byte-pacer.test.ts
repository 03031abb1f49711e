import { expect, test } from 'vitest';
import { BYTES_PER_TURN_MAX } from '../limits.ts';
import { BytePacer } from './byte-pacer.ts';
import { Pieces } from './pieces.ts';

test('large steps keep their order over turns, and a small one passes them', () => {
  const turns: (() => void)[] = [];
  const after = (_ms: number, turn: () => void) => {
    turns.push(turn);
    return () => undefined;
  };
  const pacer = new BytePacer(new Pieces({ after }));
  let done = '';
  for (const name of 'ABCDE') pacer.run(BYTES_PER_TURN_MAX / 2, () => (done += name));
  pacer.run(100, () => (done += 's'));
  for (const turn of turns) {
    done += '|';
    turn();
  }
  expect(done).toBe('ABs|CD|E|');
});
