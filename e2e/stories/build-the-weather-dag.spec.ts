/**
 * The main job: draw the weather DAG with the mouse, run it on the real cluster, and see misses,
 * then hits, and versions that grow.
 */
import type { ApiDriver } from '../drivers/api-driver.ts';
import { isNewer } from '../contract/causal-order.ts';
import type { StudioDriver } from '../drivers/studio-driver.ts';
import { expect, test } from '../fixtures/studio-fixture.ts';

const WEATHER_FUNCTIONS = [
  'loadWeather',
  'parseWeather',
  'groupByMonth',
  'summariseRain',
  'summariseWarmth',
  'rankMonths',
] as const;

/** Copies the example's data to the keys of another city, which no cache holds. Returns those keys. */
async function copySeattle(api: ApiDriver, city: string): Promise<string[]> {
  const parts = ['index', '2012', '2013', '2014', '2015'];
  for (const part of parts)
    await api.putKey(`weather:${city}:${part}`, (await api.key(`weather:seattle:${part}`)).value);
  return parts.map((part) => `weather:${city}:${part}`);
}

async function drawWeather(studio: StudioDriver): Promise<void> {
  await studio.dragToCanvas('loadWeather', 0, 0);
  await studio.dragToCanvas('parseWeather', 1, 0);
  await studio.dragToCanvas('groupByMonth', 2, 0);
  await studio.dragToCanvas('summariseRain', 3, 0);
  await studio.dragToCanvas('summariseWarmth', 3, 1);
  await studio.dragToCanvas('rankMonths', 1, 2);
  await studio.link('loadWeather', 'parseWeather', 'file');
  await studio.link('parseWeather', 'groupByMonth', 'weather');
  await studio.link('groupByMonth', 'summariseRain', 'grouped');
  await studio.link('groupByMonth', 'summariseWarmth', 'grouped');
  await studio.link('summariseRain', 'rankMonths', 'rain');
  await studio.link('summariseWarmth', 'rankMonths', 'warmth');
}

test('draw the weather DAG, run it twice: misses, then hits, and newer versions', async ({
  studio,
  api,
  unique,
}) => {
  const [dag, city] = [unique('drawn'), unique('city')];
  await api.installExample('weather');
  const weatherKeys = await copySeattle(api, city);
  await studio.open();
  await studio.startEmpty();
  await studio.renameDag(dag);
  await drawWeather(studio);
  await studio.expectLinks(6);
  await studio.save();
  await studio.expectSaved();
  const saved = (await api.http.get(`/api/v1/dags/${dag}`)).body;
  expect(saved).toMatchObject({ sources: ['loadWeather'], sinks: ['rankMonths'] });
  const edges = saved['edges'] as readonly unknown[];
  expect(edges).toHaveLength(6);
  expect(edges).toContainEqual({ from: 'summariseWarmth', to: 'rankMonths', parameter: 'warmth' });

  for (const node of ['loadWeather', 'rankMonths']) await studio.setArgument(node, 'city', city);

  const first = await studio.run();
  await studio.expectSucceeded(...WEATHER_FUNCTIONS);
  await studio.expectEveryReadIs('loadWeather', 'miss');
  await studio.expectEveryReadIs('rankMonths', 'miss');
  const [ranking] = await studio.writes('rankMonths');
  expect(ranking).toMatchObject({ key: `weather:${city}:ranking` });
  const coldReads = await studio.reads('loadWeather');
  expect(coldReads).toHaveLength(5);
  for (const { key, version } of coldReads) {
    expect(weatherKeys).toContain(key);
    expect((await api.key(key)).version).toEqual(version);
  }

  const second = await studio.run();
  expect(second).not.toBe(first);
  await studio.expectSucceeded(...WEATHER_FUNCTIONS);
  await studio.expectEveryReadIs('loadWeather', 'hit');
  await studio.expectEveryReadIs('rankMonths', 'hit');
  expect(await studio.reads('loadWeather')).toEqual(
    coldReads.map((mark) => ({ ...mark, outcome: 'hit' })),
  );
  const [read] = await studio.reads('rankMonths');
  const [written] = await studio.writes('rankMonths');
  expect(read?.version).toEqual(ranking?.version);
  expect(isNewer(written!.version, ranking!.version)).toBe(true);
  expect((await api.key(`weather:${city}:ranking`)).version).toEqual(written?.version);

  const answer = (await api.awaitInvocation(second)).result as {
    readonly sentence: string;
    runs: number;
  };
  expect(answer).toMatchObject({ runs: 2, sentence: expect.stringContaining('wettest month') });
  await studio.expectResult(answer);

  // The run before is still there, as it was.
  await studio.showRun(first);
  await studio.expectEveryReadIs('loadWeather', 'miss');
  expect(await studio.writes('rankMonths')).toEqual([ranking]);
});
