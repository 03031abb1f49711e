import type { ConsistencyLevel } from '@stormglass/core';
import { expect, test } from 'vitest';
import { playStory } from './play-story.ts';

const play = (text: string, level: ConsistencyLevel = 'lww') =>
  playStory(text.split(/[;\n]/u), level);

const photo = `init audience=everyone; # Cleo comes first.; cleo.ask@C get audience
  ann@A put audience=family; ann-later continues ann; ann-later@A put photo=baby; cleo.show@D get photo`;

test('a restart shows the read that did not fit, and both attempts', async () => {
  const story = await play(photo, 'causal-cut');
  expect(story.events).toMatchObject([
    { kind: 'stage', verb: 'init' },
    {
      text: 'Cleo reads audience',
      value: 'everyone',
      outcome: 'miss',
      caption: 'Cleo comes first.',
    },
    { text: 'Ann writes audience', value: 'family' },
    { text: 'Ann writes photo', value: 'baby' },
    { kind: 'conflict', machine: 'D', conflictIndex: 1 },
    {
      text: 'Cleo restarts and reads audience',
      value: 'family',
      lineIndex: 2,
      turnIndex: 6,
      reason: expect.stringContaining('set aside'),
    },
    { text: 'Cleo reads photo', value: 'baby', attempt: 2 },
  ]);
  expect(story.gives[2]).toBe('family');
  expect(structuredClone(story)).toEqual(await play(photo, 'causal-cut'));
});

test('versions have their causes even at a level that ignores them', async () => {
  const { versions, events } = await play(photo);
  expect(versions).toMatchObject([
    { key: 'photo', value: 'nothing' },
    { value: 'everyone' },
    { value: 'family', replaces: [1] },
    { value: 'baby', replaces: [0], dependsOn: [2] },
  ]);
  expect(events.map((event) => event.versions)).toEqual([[1], [1], [2], [3], [3]]);
  expect(events.at(-1)?.copies).toContainEqual({
    version: { lww: expect.any(Number) },
    machine: 'C',
    key: 'audience',
    value: 'everyone',
    siblings: ['everyone'],
  });
});

test('a read of siblings names each version', async () => {
  const { events } = await play(
    'a@A get k; b@B get k; a@A put k=1; b@B put k=1; c@C all k',
    'causal',
  );
  expect(events.at(-1)).toMatchObject({ value: '1|1', siblings: ['1', '1'], versions: [1, 2] });
});

test.each([
  ['a@A get l; a@A put k=1 if l=nothing; b@B get k', '1'],
  ['a@A get l; a@A put k=1 if l=2; b@B all k', 'nothing'],
  ['init k=1; a@A all k; a@A put k=k+1; b@B get k', '2'],
  ['clock A +60min; a@A put k=1; wait 600000; b@B put k=2; c@C get k', '1'],
  ['warm B:k; a@A put k=1; wait 5000; b@B get k', 'nothing'],
  ['warm B:k; a@A put k=1; push k; b@B get k', '1'],
  ['warm A:k; late A; a@A put k=1; b@A get k', 'nothing'],
  ['a@A count k 1; crash A; a@A get l; b@B get k', '1'],
  ['a@A count k 1; a@A flush; crash A; a@A get l; b@B get k', '2'],
  ['a@A count k 1; warm B:k; erase k; b@B count k 1; b@B get k', 'refused'],
  ['a@A fail; a@A get k', 'refused'],
])('"%s" gives %s', async (text, value) => {
  expect((await play(text)).gives.at(-1)).toBe(value);
});

test.each([
  ['; # A remark; a@A read k', 'After the worker, write one of: get, all, put'],
  ['a@A put k=1 if l!=2', '"put KEY=VALUE if KEY=VALUE"'],
  ['warm A k', 'Write "warm WORKER:KEY".'],
  ['maybe crash A', 'Only a program'],
  ['a.f@A get k; a.f@B get k', 'A function runs on one worker'],
  ['a.f@A get k; a.g@A get k; a.f@A get k', 'comes after g'],
  ['a continues a; a@A get k', 'needs the session of a'],
  ['a@store get k', 'Use a letter'],
  ['a@A get k; lose A>Z', 'names Z, where nothing runs'],
  ['restore s1', 'Write "backup s1" before it.'],
  ['wait 99999999', 'waits too long'],
])('the last line of "%s" is refused with a remedy', async (text, message) => {
  await expect(play(text)).rejects.toMatchObject({
    lineIndex: text.split(';').length - 1,
    message: expect.stringContaining(message),
  });
});

test.each([
  ['init k=1; gossip k from s1 to s2', 'Write "replicate k"'],
  ['replicate k; gossip k from s1 to s4', 'Use two of: s1, s2, s3'],
  ['replicate k; gossip k to s2', 'gossip KEY from NODE to NODE'],
  ['replicate k; a@s3 get k', 'cannot use s3 as a worker'],
])('the story "%s" is told how to use replicas', async (text, remedy) => {
  await expect(playStory(text.split('; '), 'lww')).rejects.toThrow(remedy);
});
