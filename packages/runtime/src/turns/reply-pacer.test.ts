import { expect, test, vi } from 'vitest';
import { BYTES_PER_TURN_MAX } from '../limits.ts';
import { RoleStage } from '../testkit/role-stage.ts';
import { Pieces } from './pieces.ts';
import { ReplyPacer } from './reply-pacer.ts';

/** Replies are named by a letter, which is also their request number. `|` separates turns. */
function pacing() {
  const stage = new RoleStage();
  const unread = new Map<string, number>();
  const pacer = new ReplyPacer(new Pieces(stage.ports.timers), {
    ...stage.ports.transport,
    backlogBytes: (to) => unread.get(to) ?? 0,
  });
  let sent = '';
  return {
    stage,
    unread,
    reply: (from: string, names: string, bytes = BYTES_PER_TURN_MAX / 2) => {
      for (const name of names)
        pacer.reply({ from, request: 1, key: name }, bytes, () => (sent += name));
    },
    afterTurns: (count: number) => {
      for (let turn = 0; turn < count; turn += 1) {
        sent += '|';
        stage.advance(0);
      }
      return sent;
    },
  };
}

test('[STO19] large replies keep their order over turns, and a small one passes them', () => {
  const { reply, afterTurns } = pacing();
  reply('cache/w1', 'ABCDE');
  reply('cache/w1', 's', 100);
  expect(afterTurns(3)).toBe('ABs|CD|E|');
});

test('[STO19] recipients take turns', () => {
  const { reply, afterTurns } = pacing();
  reply('cache/w1', 'ABCDE');
  reply('cache/w2', 'xy');
  expect(afterTurns(3)).toBe('AB|Cx|Dy|E');
});

test('[STO19] a recipient that does not read delays only itself, and its retries add nothing', () => {
  const { reply, afterTurns, unread } = pacing();
  unread.set('cache/w1', 16 * BYTES_PER_TURN_MAX);
  reply('cache/w1', 'AB');
  reply('cache/w2', 'x');
  reply('cache/w1', 'AB');
  expect(afterTurns(2)).toBe('x||');
  unread.clear();
  expect(afterTurns(2)).toBe('x|||AB|');
});

test('[STO19] waiting for a recipient that does not read does not count as long work', () => {
  const { stage, reply, afterTurns, unread } = pacing();
  const inLaterTurn = vi.spyOn(stage.ports.timers, 'inLaterTurn');
  unread.set('cache/w1', 16 * BYTES_PER_TURN_MAX);
  reply('cache/w1', 'A');
  expect(afterTurns(3)).toBe('|||');
  expect(inLaterTurn).not.toHaveBeenCalled();
});
