// What a clean sweep cannot show: that its schedules reach every feature, and that a seed means one history.
import { expect, test } from 'vitest';
import { parseScheduleText, scheduleText } from '../schedule/schedule-text.ts';
import { drawShapeScenario } from '../workload/draw-shapes.ts';
import { drawSweptScenario } from '../workload/swept-scenario.ts';
import { WIDE } from '../workload/workload-shapes.ts';
import { drawScenario, workloadFunctions } from '../workload/workload.ts';
import { runSchedule } from './run-schedule.ts';

const SEEDS = Array.from({ length: 2_000 }, (_, index) => `${index + 1}`);
const PLAYS_MAX = 20;

const replicates = ({ clients }) => clients.flat().some((step) => step.do === 'replicate');
const plans = (action) => (scenario) =>
  scenario.clients
    .flat()
    .flatMap((step) => [...(step.arguments?.values() ?? [])])
    .flatMap((args) => args.get('plan')?.value ?? [])
    .some((one) => typeof one === 'object' && action in one);
const hasEvent =
  (matches) =>
  ({ events }) =>
    events.some(({ event }) => matches(event));
const hasEntry =
  (matches) =>
  ({ history }) =>
    history.some(matches);
const hasReplicaWrite = hasEvent((event) => 'isReplica' in event);

test.each([
  ['[STO40] replicas that clients ask for', replicates, hasReplicaWrite],
  ['replicas of a hot key', (one) => one.hotKeyWrites && !replicates(one), hasReplicaWrite],
  [
    'a lent worker',
    ({ machines }) => machines?.labelled,
    ({ faults }) => faults.has('lent worker'),
  ],
  [
    'a full space',
    ({ space }) => space?.roomBytes,
    hasEntry(({ failure }) => failure?.type === 'space-full'),
  ],
  [
    'a response that a new attempt gets again',
    plans('fetch'),
    hasEvent(({ replayed }) => replayed),
  ],
  [
    'a list of several keys',
    plans('list'),
    hasEntry((one) => one.kind === 'listed' && one.keys.length > 1),
  ],
  [
    'larger DAGs',
    ({ dags }) => dags.includes(WIDE.dags[0]),
    hasEntry(({ dag }) => dag === WIDE.dags[0].name),
  ],
  [
    'the journal of a single server with its services',
    ({ hasServices, sharesMachine }) => hasServices && sharesMachine,
    ({ history }) => history.some(({ kind, term }) => kind === 'controller-saved' && term > 1),
  ],
  [
    'closed batches of the joint log',
    ({ machines }) => machines?.hasJointLog,
    hasEntry(({ closedGroups }) => closedGroups > 0),
  ],
  [
    'a call through each machine after healing',
    ({ machines }) => machines?.count === 3,
    ({ history }) => history.filter(({ what }) => what?.startsWith('A call')).length >= 3,
  ],
])('the seeds reach %s', { timeout: 120_000 }, async (_, isDrawn, isMet) => {
  const schedules = SEEDS.values()
    .map((seed) => ({ seed, scenario: drawSweptScenario(seed, 'causal') }))
    .filter(({ scenario }) => isDrawn(scenario))
    .take(PLAYS_MAX);
  let hasMet = false;
  for (const schedule of schedules) {
    const { simulation, violations } = await runSchedule(schedule, { isStrict: false });
    expect([schedule.seed, violations]).toEqual([schedule.seed, []]);
    hasMet = isMet(simulation);
    if (hasMet) break;
  }
  expect(hasMet).toBe(true);
});

test('the options overrule the seed', () => {
  const drawn = (...options) =>
    SEEDS.slice(0, 40).map((seed) => drawSweptScenario(seed, 'lww', ...options));
  const counts = (scenarios) => new Set(scenarios.map(({ machines }) => machines?.count));
  expect(new Set(drawn().map(replicates))).toEqual(new Set([true, false]));
  expect(drawn(undefined, true).every(replicates)).toBe(true);
  expect(drawn(undefined, false).some((one) => replicates(one) || one.hotKeyWrites)).toBe(false);
  expect([counts(drawn(0)), counts(drawn(3))]).toEqual([new Set([undefined]), new Set([3])]);
});

test('with machines a seed means one history, and every message passes the codec of links', async () => {
  const schedule = { seed: '7', scenario: drawSweptScenario('7', 'causal', 3) };
  expect((await runSchedule(schedule, { isTwice: true })).violations).toEqual([]);
});

test('a seed of a single server with services means one history, even when it is read from its file', async () => {
  const schedule = { seed: '1', scenario: drawSweptScenario('1', 'causal') };
  const { simulation, violations } = await runSchedule(schedule);
  const read = parseScheduleText(scheduleText(schedule), workloadFunctions);
  expect(violations).toEqual([]);
  expect((await runSchedule(read, { isStrict: false })).simulation.hash).toBe(simulation.hash);
});

test.each([0, 2])(
  'a seed of shapes means one history with %i machines, however it is played',
  async (machines) => {
    const schedule = { seed: '8', scenario: drawShapeScenario('8', 'causal', machines) };
    const { simulation, violations } = await runSchedule(schedule);
    const read = parseScheduleText(scheduleText(schedule), workloadFunctions);
    expect(violations).toEqual([]);
    const again = await runSchedule(read, { isStrict: false, keepsEvents: false });
    expect(again.simulation.hash).toBe(simulation.hash);
  },
);

// In seeds 74 and 1961 a cache is sent the very object that it has pinned.
test('neither checking messages nor keeping events changes what happens', async () => {
  const hashes = new Set();
  for (const seed of ['1', '2', '3', '74', '1961']) {
    const schedule = { seed, scenario: drawScenario(seed, 'causal') };
    const ways = [{ isStrict: true }, { isStrict: false }, { keepsEvents: false }];
    const runs = await Promise.all(ways.map((way) => runSchedule(schedule, way)));
    const [checked, ...others] = runs.map(({ simulation }) => simulation?.hash);
    expect(others).toEqual([checked, checked]);
    const [strictEvents, events] = runs.map(({ simulation }) => simulation?.events);
    expect(events).toEqual(strictEvents);
    hashes.add(checked);
  }
  expect(hashes.size).toBe(5);
});

// This schedule has an answer that is above 1 KB with the codec of strict mode, and a few bytes without it.
test('the size of a stored answer does not change what happens', async () => {
  const schedule = { seed: '5', scenario: drawSweptScenario('5', 'causal') };
  const strict = await runSchedule(schedule, { isStrict: true });
  const loose = await runSchedule(schedule, { isStrict: false });
  expect(strict.violations).toEqual([]);
  expect(loose.simulation?.hash).toBe(strict.simulation?.hash);
});
