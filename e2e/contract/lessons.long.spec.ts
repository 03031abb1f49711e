/** Lessons on a real server. */
import { spawnSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import * as sdk from '@stormglass/client';
import { expect, test } from '../fixtures/contract-fixture.ts';

const COMMAND = fileURLToPath(
  new URL('../../packages/lessons/src/commands/lesson-main.ts', import.meta.url),
);

/** The result of each lesson's DAG after its other functions have run in one session. */
const results = {
  'why-a-cache': { size: 4, fare: 10 },
  'a-cache-hit': 9,
  'your-own-change': { change: { before: 10, now: 9 }, board: 9 },
  'one-trip-two-prices': { quoted: 12, charged: 12 },
  'the-lost-passenger': 11,
  'two-signs-at-once': ['storm'],
  'the-clock-on-the-wall': ['closed'],
  'an-answer-without-a-question': { question: 'where', answer: 'here' },
  'word-of-mouth': { school: 'closed', weather: 'storm' },
  'half-a-payment': { purse: 6, till: 4, sum: 10 },
  'the-machine-dies': { taken: 1 },
  'nobody-at-the-light': ['no', 'yes'],
  'a-causal-cut': { audience: 'family', photo: 'baby' },
  'likes-in-any-order': 1,
  'before-after-or-concurrent': ['north'],
  'one-call': { size: 12, fare: 40 },
  'three-laws': 1,
};

test('every function and DAG of the built-in lessons installs and runs', async ({
  server: { url },
}) => {
  for (const [lesson, expected] of Object.entries(results)) {
    const client = sdk.createClient({ url, space: lesson });
    await sdk.unwrap(sdk.putSpace(client, lesson, {}));
    const { dag, functions } = await sdk.unwrap(sdk.takeCopy(client, lesson, { from: { lesson } }));
    const { nodes } = await sdk.unwrap(sdk.getDag(client, dag));
    let session: string | undefined;
    for (const name of functions.filter((each) => nodes.every((node) => node.function !== each))) {
      ({ session } = await sdk.unwrap(
        sdk.invokeFunction(client, name, { consistency: 'causal', session }),
      ));
    }
    const { result } = await sdk.unwrap(
      sdk.invokeDag(client, dag, { consistency: 'causal', session }),
    );
    expect.soft(result, lesson).toEqual(expected);
  }
});

test('a lesson and its solutions survive a crash, and the command regrades them', async ({
  ownServer,
}) => {
  const client = sdk.createClient({ url: ownServer.url });
  const id = 'the-lost-passenger';
  const text = (await sdk.unwrap(sdk.getLesson(client, id))).replace(id, 'own');
  await sdk.unwrap(sdk.putLesson(client, 'own', text));
  await sdk.unwrap(
    sdk.putSolution(client, 'own', { solution: 'level causal', verdict: 'holds', ways: 4 }),
  );
  await ownServer.killEverything();
  await ownServer.start();

  const lesson = test.info().outputPath('own.markdown');
  const solutions = test.info().outputPath('class.txt');
  writeFileSync(lesson, await sdk.unwrap(sdk.getLesson(client, 'own')));
  writeFileSync(solutions, await sdk.unwrap(sdk.exportSolutions(client, 'own')));
  const { stdout } = spawnSync(process.execPath, [COMMAND, 'grade', lesson, solutions], {
    encoding: 'utf8',
  });
  expect(JSON.parse(stdout)).toMatchObject({ lesson: 'own', verdict: 'broken', level: 'causal' });
});
