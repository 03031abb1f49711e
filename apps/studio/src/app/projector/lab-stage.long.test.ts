import { type Experiment, experiment } from '@stormglass/contract/lab';
import { defineFunction, PageFunctions } from '@stormglass/functions/page';
import { playExperiment } from '@stormglass/lab';
import { expect, test } from 'vitest';
import { deposit } from '../../teach/lab/start/deposit.ts';
import { labFrameOf, labLayoutOf, labTripOf, type Showing } from './lab-stage.ts';

const play = (played: Experiment, furtherSteps = 0) =>
  playExperiment(played, { defineFunction, PageFunctions }, { furtherSteps });

/** Both runs read the balance before either writes it. */
async function showingAt(level: Experiment['level']): Promise<Showing> {
  const racing = experiment.parse({ ...deposit, level });
  const { choices } = await play(racing);
  const schedule = [racing.schedule, ...choices.map(({ line }) => line)].join('\n');
  const last = await play({ ...racing, schedule }, 100);
  const lines = last.steps.map(({ line }) => line);
  const plays = [];
  for (let count = 1; count <= lines.length; count += 1)
    plays.push(await play({ ...racing, schedule: lines.slice(0, count).join('\n') }));
  return { level, plays, last };
}

test('a card shows the attempt that counts, and strikes out the first level’s value', async () => {
  const [lost, restarted] = [await showingAt('lww'), await showingAt('serializable')];
  const layout = labLayoutOf(deposit, [lost, restarted]);
  const { cards, tiles } = labFrameOf(layout, restarted, restarted.last, lost.last);
  expect(tiles.get('balance')?.value).toBe('130');
  const again = [...cards.values()].find(({ state, lines }) => state && lines.length > 0)!;
  expect(again.state?.text).toBe('attempt 2');
  expect(again.lines).toMatchObject([{ was: '100' }, { value: '130' }]);
});

test('each committed write travels to the store, and the other cache waits for its update', async () => {
  const showing = await showingAt('lww');
  const layout = labLayoutOf(deposit, [showing]);
  const sent = showing.plays.flatMap((each) => labTripOf(each)?.messages ?? []);
  expect(sent.flatMap(({ to, value }) => (to === 'store' ? value : [])).toSorted()).toEqual([
    '110',
    '120',
  ]);
  const frames = showing.plays.map((each) => labFrameOf(layout, showing, each));
  expect(frames[0]!.messages).toEqual([]);
  expect(frames.flatMap(({ messages }) => messages)).toContainEqual(
    expect.objectContaining({ key: 'balance', isHeld: true }),
  );
});
