/**
 * The quiz of `examples`, judged by what its players saw while the server was killed.
 */
import { expect, test } from '@playwright/test';
import {
  PLAYERS,
  playGame,
  QUESTIONS,
  signInPlayers,
} from '../../tools/bench/evaluations/quiz-game.ts';
import { connectPlayers } from '../../tools/bench/evaluations/quiz-player.ts';
import { deployQuiz, startGiftService } from '../../tools/bench/evaluations/quiz-service.ts';
import { freePort, ServerProcess } from '../drivers/server-process.ts';

test('no point is lost and no prize is paid twice when the server is killed during answers', async () => {
  await using server = await ServerProcess.start({
    env: { ENDPOINTS_PORT: String(await freePort()) },
  });
  await using cleanUp = new AsyncDisposableStack();
  const gifts = cleanUp.adopt(await startGiftService(), ({ close }) => close());
  const url = await deployQuiz(server.url, gifts);
  const http = cleanUp.adopt(connectPlayers(url), (pool) => pool.destroy());
  const [red, blue] = [await signInPlayers(http), await signInPlayers(http)];
  const killAmidAnswers = async (n: number) => {
    if (n % 2 === 1) return;
    const [{ page }] = red;
    const before = page.get('scores');
    await expect.poll(() => page.get('scores'), { intervals: [5] }).not.toBe(before);
    await server.killEverything();
    await server.start();
  };
  // A game throws if a board, a first answer or a prize is wrong.
  const answers = await Promise.all([
    playGame(red, { gifts, thinkMs: 100, onQuestion: killAmidAnswers }),
    playGame(blue, { gifts, thinkMs: 400 }),
  ]);
  expect([answers.flat().length, gifts.cards.size]).toEqual([2 * PLAYERS * QUESTIONS, 2]);
});
