import { causalPastOf, heldAt, RunCursor, timelineOf } from '@stormglass/contract';
import { type Experiment, type ExperimentInput, isCallEvent } from '@stormglass/contract/lab';
import { describe, expect, test } from 'vitest';
import { judgeSchedule } from '../rules/judge-schedule.ts';
import { PlayedInterleaving } from '../rules/played-interleaving.ts';
import { code, experimentOf } from '../testkit/lab-experiments.ts';
import { openSession, playExperiment } from './play-experiment.ts';

const functions = {
  take: `(cloud) => cloud.invoke('list')`,
  list: `() => [1, 2, 3]`,
  hold: `(item, cloud) => { await cloud.put('last', item); return item }`,
  pay: `(held, cloud) => { await cloud.put('paid', 1); throw new Error('no') }`,
  pass: `(x) => x`,
};

const flow = (dag: Omit<ExperimentInput['dag'], 'name'>, rest: Partial<ExperimentInput> = {}) =>
  experimentOf(functions, [], { level: 'lww', dag: { name: 'flow', ...dag }, ...rest });

const order = flow(
  {
    nodes: [
      { id: 'take', function: 'take' },
      { id: 'reserve', function: 'hold', each: 'item', concurrency: 1 },
      { id: 'charge', function: 'pay', retry: { maxRetries: 1, delayMs: 200 } },
      { id: 'receipt', function: 'pass' },
      { id: 'release', dag: 'undo' },
    ],
    edges: [
      { from: 'take', to: 'reserve', parameter: 'item' },
      { from: 'reserve', to: 'charge', parameter: 'held' },
      { from: 'charge', to: 'receipt', parameter: 'x' },
      { from: 'charge', to: 'release', parameter: 'x', when: 'error', value: 'error.message' },
    ],
  },
  { dags: [{ name: 'undo', nodes: [{ id: 'say', function: 'pass' }] }] },
);

const finish = (base: Experiment) => playExperiment(base, code, { furtherSteps: 200 });
const played = await finish(order);
const lines = played.steps.map(({ line }) => line);

describe('a flow in the Lab', () => {
  test('has nested calls as nodes, a wait for the back-off, and lines that reproduce it', async () => {
    expect(lines).toEqual(
      expect.arrayContaining([
        'main.take/list[0]@w1 return',
        'main.reserve[2]@w1 put last',
        'wait',
      ]),
    );
    expect(played.runs[0]).toMatchObject({
      status: 'succeeded',
      results: { reserve: [1, 2, 3], 'reserve[1]': 2, release: 'no' },
    });
    expect(played.keys).toMatchObject([{ key: 'last', value: 3 }]);
    expect(await playExperiment({ ...order, schedule: lines.join('\n') }, code)).toEqual(played);
  });

  test('follows the cues of its recording', async () => {
    const counts = new Map<string, number>();
    const cues = played.records.filter(isCallEvent).map(({ node = '' }) => {
      counts.set(node, (counts.get(node) ?? 0) + 1);
      return { kind: 'call', attempt: 1, node, events: counts.get(node)! } as const;
    });
    const replayed = await playExperiment(order, code, { cues: [...cues, { kind: 'end' }] });
    expect(replayed.runs).toEqual(played.runs);
  });

  test('says why a line cannot happen', async () => {
    const schedule = [...lines.slice(0, lines.indexOf('wait')), 'main.charge@w1 put paid'].join(
      '\n',
    );
    const { steps } = await playExperiment({ ...order, schedule }, code);
    expect(steps.at(-1)?.reason).toContain('waits for its retry');
  });

  test('hides dropped writes from rules, also without a trace', async () => {
    const session = await openSession(order, code, { isTraced: false });
    for (const line of lines) await session.take(line);
    const kept = new PlayedInterleaving(order, session.observe()).keptAccesses();
    session.close();
    expect(kept.map(({ key }) => key)).toEqual(['last', 'last', 'last']);
  });

  test('lets a rule ask about nested calls and skipped nodes', async () => {
    const source = `export default ({ results }) => results['reserve[1]'] === 2 && !results.receipt`;
    const judged = { ...order, schedule: lines.join('\n'), rule: { title: '', source } };
    expect(await judgeSchedule(judged, code)).toMatchObject({ verdict: { status: 'holds' } });
  });

  test('deals items to the further workers of a placement', async () => {
    const { accesses } = await finish(
      flow(
        {
          nodes: [
            { id: 'reserve', function: 'hold', each: 'item', arguments: { item: [1, 2, 3] } },
          ],
        },
        { placement: { 'reserve#1': 'w2' } },
      ),
    );
    expect(accesses.map(({ node, worker }) => `${node} ${worker}`).toSorted()).toEqual([
      'reserve[0] w1',
      'reserve[1] w2',
      'reserve[2] w1',
    ]);
  });
});

describe('the events of a flow', () => {
  const timeline = timelineOf({ invocation: 'main', events: played.records });

  test('fold into the nodes of its DAG', () => {
    const { nodes } = new RunCursor().seek(played.records);
    expect([...nodes.values()].map(({ node, status }) => `${node} ${status}`).toSorted()).toEqual([
      'charge failed',
      'receipt skipped',
      'release succeeded',
      'reserve succeeded',
      'take succeeded',
    ]);
    expect(nodes.get('reserve')).toMatchObject({
      items: 3,
      writes: { length: 3 },
      nested: { size: 3 },
    });
    expect(nodes.get('charge')).toMatchObject({ retries: { length: 1 }, uncommitted: { size: 2 } });
  });

  test('make a timeline with steps for skips and retries, and one call for each node', () => {
    const kinds = timeline.steps.map(([{ record }]) => record.kind);
    expect(kinds).toEqual(expect.arrayContaining(['function.skipped', 'function.retried']));
    expect(timeline.calls).toHaveLength(5);
    const dropped = timeline.moments.filter(({ isDropped }) => isDropped);
    expect(dropped.map(({ key }) => key)).toEqual(['paid', 'paid']);
    expect(heldAt(timeline, 'paid', timeline.steps.length).size).toBe(0);
  });

  test('all come before its answer, and items of one chain lose no write', () => {
    const past = causalPastOf(timeline.breaks.at(-1)!);
    const ofCalls = timeline.moments.filter(({ record }) => record.kind.startsWith('function.'));
    expect(ofCalls.filter((moment) => !past.has(moment))).toEqual([]);
    expect(timeline.losses.size).toBe(0);
  });
});
