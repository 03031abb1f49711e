/** The pictures `replicas` and `architecture`, on the stories of the built-in lessons. */
import { playStory } from '@stormglass/lessons/engine';
import { parseLesson } from '@stormglass/lessons/read';
import { assert, expect, it } from 'vitest';
import { replicasViewOf } from '../pictures/replicas-view.ts';
import { lessonText } from '../testkit/lesson-text.ts';
import { restOf } from './playback.ts';
import { eventsOf } from './rows.ts';
import { buildScene } from './scene.ts';
import { scriptOf, wholeScript } from './script.ts';

function sceneAt(text: string, step: number, isAnswerHidden = false) {
  const parsed = parseLesson(text);
  assert(parsed.ok);
  const script = scriptOf(parsed.lesson, step, isAnswerHidden);
  return buildScene(script, [script.level], playStory);
}

const likes = lessonText('likes-in-any-order');

async function replicasAt(step: number, moment: 'asked' | 'travelling' | 'over') {
  const { stories, rows, replicatedKey, script } = await sceneAt(likes, step, moment === 'asked');
  const past = eventsOf(rows, 0);
  const coming = moment === 'travelling' ? past.pop() : undefined;
  const { replicas } = replicasViewOf(
    stories[0]!,
    replicatedKey!,
    past,
    coming,
    script.messagesIndex,
  );
  const gossip = replicas.flatMap(({ name, routes }) =>
    routes.flatMap(({ sender, gossip: message }) =>
      message ? `s${sender + 1}>${name} ${message.shares.join('+')} ${message.status}` : [],
    ),
  );
  return { replicas, values: replicas.map(({ copy }) => copy?.value).join(), gossip };
}

it('shows four messages that wait after two likes', async () => {
  expect(await replicasAt(2, 'over')).toMatchObject({
    values: '11,11,10',
    gossip: [
      's2>s1 0+1+10 waiting',
      's1>s2 1+0+10 waiting',
      's1>s3 1+0+10 waiting',
      's2>s3 0+1+10 waiting',
    ],
  });
});

it.each([
  ['asked', '11,12,12', 'waiting'],
  ['travelling', '11,12,12', 'travelling'],
  ['over', '11,13,12', 'arrived'],
] as const)(
  'changes a replica only when its gossip has arrived: %s',
  async (moment, values, status) => {
    const shown = await replicasAt(5, moment);
    expect(shown.values).toBe(values);
    expect(shown.gossip).toContain(`s3>s2 1+0+11 ${status}`);
  },
);

it("keeps the gossip of a step in view after the step's last event", async () => {
  expect((await replicasAt(6, 'over')).gossip).toEqual([
    's2>s1 0+1+10 merged',
    's3>s1 1+0+11 merged',
    's2>s3 0+1+10 merged',
  ]);
});

it('divides the whole ring among three replicas, with the owner that the story fixes', async () => {
  const { replicas } = await replicasAt(1, 'over');
  expect(replicas.map(({ isOwner }) => isOwner)).toEqual([true, false, false]);
  for (const { ringShare } of replicas) expect(ringShare).toBeCloseTo(1 / 3, 1);
});

it('gives a plain value no shares', async () => {
  const { replicas } = await replicasAt(7, 'over');
  for (const { copy } of replicas) expect(copy).toEqual({ value: '11', shares: [] });
});

it('keeps the fixed stage where the replicas would hide a cache or another key', async () => {
  const scenes = await Promise.all([
    sceneAt(likes.replace('s1 → A: 1, C: 10', 'A'), 3),
    sceneAt(likes.replace('replicate likes', 'replicate likes\ninit other=1'), 3),
    buildScene(wholeScript(['init k=1', 'replicate k', 'ann@A get k'], 'lww'), ['lww'], playStory),
  ]);
  expect(scenes.map(({ replicatedKey }) => replicatedKey)).toEqual([
    undefined,
    undefined,
    undefined,
  ]);
});

it('plays each message of the architecture in one step only', async () => {
  const scenes = await Promise.all(
    [1, 2, 3, 4].map((step) => sceneAt(lessonText('one-call'), step)),
  );
  expect(scenes.map((scene) => `${restOf(scene)}-${scene.rows.length}`)).toEqual([
    '0-0',
    '0-2',
    '2-8',
    '8-8',
  ]);
  expect(scenes[3]?.rows.map(({ head }) => head.outcome ?? head.id)).toEqual([
    'call',
    'start',
    'hit',
    'trigger',
    'miss',
    'result',
    'commit',
    'answer',
  ]);
});
