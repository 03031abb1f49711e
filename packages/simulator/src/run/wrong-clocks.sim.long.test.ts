// The scenarios with wrong clocks hold, and find the defects that they exist for.
import { expect, test } from 'vitest';
import { violationsIn } from '../checks/check-workload.ts';
import { drawClockScenario } from '../workload/clock-workload.ts';
import { runSchedule, findViolations } from './run-schedule.ts';

const SEEDS = Array.from({ length: 12 }, (_, index) => `${index + 1}`);
const HOUR_MS = 3_600_000;

const sentencesOf = async (seed, scenario, plant?) =>
  (await findViolations({ seed, scenario }, { isStrict: false, keepsEvents: false, plant })).map(
    ({ sentence }) => sentence.replace(/\d+/u, 'N'),
  );

/** Follows a jump ahead immediately, and slows down after a jump back. */
function neverWaits(keeper) {
  const read = keeper.read.bind(keeper);
  keeper.read = (...given) => {
    read(...given);
    if (keeper.hasStarted) keeper.continueFrom({ watermarkMs: 0 });
  };
}

/** Takes its time from the engine alone. */
function ignoresMembers(keeper) {
  ignoresCommits(keeper);
  keeper.agreeWith = (reports) =>
    void (reports.length > 0 && !keeper.hasStarted && keeper.continueFrom({ watermarkMs: 0 }));
}

/** Goes by its own readings and the members' reports alone. */
function ignoresCommits(keeper) {
  keeper.reach = () => undefined;
}

const onMachines =
  (...defects) =>
  () => ({
    machine: (options, create) => {
      for (const defect of defects) defect(options.timekeeper);
      return create(options);
    },
  });

const onServer = (defect) => () => ({
  server: (options, create) => {
    defect(options.ports.clock.keeper);
    return create(options);
  },
});

function cluster(jump, ...faults) {
  const drawn = drawClockScenario('1', 'lww', 2);
  const all = [{ kind: 'engine clock', id: 'jump', host: 'h1', atMs: 1_000, ...jump }, ...faults];
  return { ...drawn, machines: { ...drawn.machines, faults: all } };
}
const replaced = { kind: 'drain', id: 'replace', host: 'h2', atMs: 5_000, restartAfterMs: 100 };

test.each([
  [
    'a machine is replaced after the engine was an hour ahead',
    cluster({ byMs: HOUR_MS, durationMs: 2_000 }, replaced),
    onMachines(neverWaits, ignoresMembers),
    'The last write of twiceN is lost',
  ],
  [
    'a machine joins after the engine was set back',
    cluster({ byMs: -HOUR_MS }, replaced),
    onMachines(ignoresMembers),
    'The last write of twiceN is lost',
  ],
  ...[
    ["the engine's clock runs fast", { of: 'engine', gain: 1 / 12 }],
    ["a machine's clock runs fast", { of: 'host', gain: 0.1 }],
    ["a machine's clock runs slow", { of: 'host', gain: -0.1 }],
  ].map(([title, rate]) => [
    title,
    cluster({ kind: 'clock rate', durationMs: 11_000, ...rate }),
    onMachines(ignoresCommits),
    'The last write of twiceN is lost',
  ]),
  ...['longN has expired early', 'A repeated request has run again'].map((sentence) => [
    `a server is a year ahead for three seconds (${sentence})`,
    {
      ...drawClockScenario('1', 'lww', 0),
      faults: [
        {
          kind: 'clock-jump',
          id: 'jump',
          machine: 'control',
          atMs: 1_000,
          byMs: 8_760 * HOUR_MS,
          durationMs: 3_000,
        },
      ],
    },
    onServer(neverWaits),
    sentence,
  ]),
])('[CLK1] nothing is lost when %s', async (_, scenario, plant, sentence) => {
  expect(await sentencesOf('1', scenario, plant)).toContain(sentence);
  expect(await sentencesOf('1', scenario)).toEqual([]);
});

const lateJump = () => {
  const drawn = drawClockScenario('1', 'causal', 0);
  return {
    ...drawn,
    clients: [[{ ...drawn.clients[0][0], durationMs: 3_000 }]],
    faults: [{ kind: 'clock-jump', id: 'jump', machine: 'control', atMs: 5_000, byMs: HOUR_MS }],
  };
};

test('values that are still hidden when the client is done break no rule', async () => {
  expect(await sentencesOf('1', lateJump())).toEqual([]);
});

test('the rules for reads and for the state at rest judge a schedule with a wrong clock', async () => {
  const scenario = lateJump();
  const { history } = (await runSchedule({ seed: '1', scenario }, { isStrict: false })).simulation;
  const kindsWith = (change) => violationsIn(history.map(change), scenario).map(({ kind }) => kind);
  const withoutValue = (entry) =>
    entry.kind === 'found' ? { ...entry, capsules: new Map() } : entry;
  expect(kindsWith(withoutValue)).toContain('stale-get');
  const { capsule } = history.find(({ kind, key }) => kind === 'write-result' && key === 'short0');
  const unexpired = (entry) =>
    entry.kind === 'held' && entry.key === 'short0' ? { ...entry, capsule } : entry;
  expect(kindsWith(unexpired)).toContain('not-expired');
});

test.each([0, 3])(
  '[CLK1] drawn jumps and rates lose nothing, with %i machines',
  async (machines) => {
    for (const seed of SEEDS)
      expect([seed, await sentencesOf(seed, drawClockScenario(seed, 'lww', machines))]).toEqual([
        seed,
        [],
      ]);
  },
);
