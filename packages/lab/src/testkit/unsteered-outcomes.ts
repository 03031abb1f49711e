/**
 * Compares what small programs do on the simulated cluster, left to chance, with the interleavings of a
 * search.
 */
import type { Observation } from '@stormglass/contract/lab';
import {
  assert,
  parseCallAddress,
  type ConsistencyLevel,
  consistencyLevels,
  valueOf,
} from '@stormglass/core';
import type { Random } from '@stormglass/runtime';
import {
  FAULT_FREE_SCENARIO,
  type ClientStep,
  placeAsPlanned,
  runSimulation,
  type Scenario,
  seededRandom,
} from '@stormglass/simulator';
import fc from 'fast-check';
import { Exploration } from '../search/exploration.ts';
import * as cloud from '@stormglass/simulator/script';
import { code } from './lab-experiments.ts';
import {
  dagOfRun,
  experimentOfProgram,
  REGISTERS,
  runName,
  type SmallAccess,
  type SmallProgram,
} from './small-programs.ts';

const COUNTER = 'n';
const KEYS = [...REGISTERS, COUNTER];
const END_MS = 900;

const accesses = fc.oneof(
  { weight: 12, arbitrary: drawAccess(['get', 'get', 'put', 'put'], ['x', ...REGISTERS]) },
  { weight: 2, arbitrary: drawAccess(['all', 'delete', 'flush'], REGISTERS) },
  { weight: 1, arbitrary: drawAccess(['get', 'add'], [COUNTER]) },
);

function drawAccess(operations: readonly SmallAccess['operation'][], keys: readonly string[]) {
  return fc.record({ operation: fc.constantFrom(...operations), key: fc.constantFrom(...keys) });
}

const isRead = (operation: SmallAccess['operation']): boolean =>
  operation === 'get' || operation === 'all';

type Programs = fc.Arbitrary<[SmallProgram, ConsistencyLevel]>;

/** Two or three runs. The first reads a key that the second writes, and no two writes are equal. */
export const anyPrograms = (accessesMax: number): Programs => {
  const run = fc.record({
    nodes: fc.array(fc.array(accesses, { minLength: 1, maxLength: 3 }), {
      minLength: 1,
      maxLength: 2,
    }),
    isParallel: fc.constantFrom(false, false, true),
  });
  const program = fc
    .array(run, { minLength: 2, maxLength: 3 })
    .filter((runs) => {
      const { length } = runs.flatMap(({ nodes }) => nodes.flat());
      const keysOf = (index: number, areReads: boolean) =>
        (runs[index]?.nodes.flat() ?? [])
          .filter(({ operation }) => operation !== 'flush' && isRead(operation) === areReads)
          .map(({ key }) => key);
      const hasRace = keysOf(0, true).some((key) => keysOf(1, false).includes(key));
      return hasRace && length > 3 && length <= accessesMax;
    })
    .map((runs) => {
      let value = 0;
      return runs.map(({ nodes, isParallel }) => ({
        isParallel,
        nodes: nodes.map((node) => node.map((access) => ({ ...access, value: (value += 1) }))),
      }));
    });
  // These programs flush, which `serializable` refuses.
  return fc.tuple(program, fc.constantFrom(...consistencyLevels));
};

/**
 * One run reads twice what another writes. A stale cache makes an outcome of its own only if an earlier read
 * has seen the writer, which hardly any of {@link anyPrograms} does.
 */
export const readersOfAWriter: Programs = fc.tuple(
  fc
    .record({
      reads: fc.array(drawAccess(['get', 'all'], REGISTERS), { minLength: 2, maxLength: 2 }),
      isOneNode: fc.boolean(),
      isReversed: fc.boolean(),
    })
    .map(({ reads, isOneNode, isReversed }) => {
      const gets = reads.map((read) => ({ ...read, value: 0 }));
      const keys = [...new Set((isReversed ? reads.toReversed() : reads).map(({ key }) => key))];
      const puts = keys.map((key, at) => ({ operation: 'put', key, value: at + 1 }) as const);
      return [
        { nodes: isOneNode ? [gets] : gets.map((get) => [get]), isParallel: false },
        { nodes: [puts], isParallel: false },
      ];
    }),
  // At `serializable` a stale read is refused, so it makes no outcome.
  fc.constantFrom(...consistencyLevels),
);

/** The reads of each node's last attempt, and the values in the store at the end. */
const outcomeText = (seen: readonly unknown[], storedAt: (key: string) => unknown): string =>
  JSON.stringify([seen, KEYS.map(storedAt)]);

function outcomeOfInterleaving(program: SmallProgram, { runs, keys }: Observation): string {
  const seen = program.flatMap((run, index) =>
    dagOfRun(run, index).nodes.map(({ id }) => runs[index]?.results[id]),
  );
  return outcomeText(seen, (key) => keys.find((candidate) => candidate.key === key)?.value);
}

/** The outcomes of the interleavings that make a search exhaustive, and of the random ones between them. */
export async function searchedOutcomes(
  program: SmallProgram,
  level: ConsistencyLevel,
  plays: number,
) {
  const rule = { title: 'Anything goes', source: 'export default () => true' };
  const experiment = { ...experimentOfProgram(program, level), rule, grain: 'access' } as const;
  const [exhaustive, drawn] = [new Set<string>(), new Set<string>()];
  const exploration = new Exploration(experiment, code, seededRandom('1'));
  for await (const { interleaving, outcome, isDrawn } of exploration.interleavings({
    plays,
    steps: Infinity,
  }))
    if (outcome !== undefined)
      (isDrawn ? drawn : exhaustive).add(outcomeOfInterleaving(program, interleaving.end));
  return { exhaustive, drawn, isComplete: exploration.isComplete };
}

function* perform({ operation, key, value }: SmallAccess): cloud.ScriptRun<unknown[]> {
  if (operation === 'get') return [yield* cloud.get(key)];
  if (operation === 'all')
    return [(yield* cloud.siblings(key)).map(Number).toSorted((a, b) => a - b)];
  if (operation === 'put') yield* cloud.put(key, value);
  else if (operation === 'add') yield* cloud.merge(key, { kind: 'counter', add: value });
  else yield* operation === 'delete' ? cloud.remove(key) : cloud.flush();
  return [];
}

/** Earlier calls leave some keys in the caches. Then all runs start at about the same time. */
function scenarioOf(
  program: SmallProgram,
  level: ConsistencyLevel,
  random: Random,
  seen: Map<string, unknown>,
  lagMs: number,
): Scenario {
  const paceMs = 6 * random.next() ** 2;
  const spreadMs = random.next() < 0.5 ? 2 * paceMs : 40;
  const scriptOf = (node: readonly SmallAccess[]) =>
    function* script(): cloud.ScriptRun {
      const values = [];
      for (const access of node) {
        yield* cloud.work(paceMs * random.next() ** 3);
        values.push(...(yield* perform(access)));
      }
      const call = parseCallAddress(yield* cloud.callId());
      seen.set(`${call?.node} ${call?.attempt}`, values);
    };
  const earlier = [0, 1].map(() => ({
    nodes: [
      KEYS.filter(() => random.next() < 0.6).map(
        (key) => ({ operation: 'get', key, value: 0 }) as const,
      ),
    ],
    isParallel: false,
  }));
  const runs = [...program, ...earlier];
  const startMs = (index: number) => 200 + (index === 0 ? lagMs : 0) + spreadMs * random.next();
  const clients = runs.map((_, index): ClientStep[] => [
    { do: 'wait', durationMs: index < program.length ? startMs(index) : 100 },
    { do: 'invoke', invocation: runName(index), dag: runName(index), level },
  ]);
  return {
    ...FAULT_FREE_SCENARIO,
    network: {
      ...FAULT_FREE_SCENARIO.network,
      slowShare: 0.2,
      slowUs: { min: 500, max: 6_000 },
      // Prompt updates leave a cache stale so briefly that hardly any read meets it.
      refreshMs: random.next() < 0.75 ? 100 : undefined,
    },
    dags: runs.map(dagOfRun),
    functions: runs.flatMap(({ nodes }, index) =>
      nodes.map((node, at) => ({
        name: `r${index}n${at}`,
        parameters: ['after'],
        script: scriptOf(node),
      })),
    ),
    clients: [REGISTERS.map((key) => ({ do: 'put', key, value: 0 })), ...clients],
  };
}

/**
 * Even seeds leave placement to the scheduler. It keeps a chain on one worker, so odd seeds draw it.
 * @param lagMs delays the first run, so that it more often comes between a commit and its updates
 */
export async function simulatedOutcome(
  program: SmallProgram,
  level: ConsistencyLevel,
  seed: number,
  lagMs = 0,
): Promise<string> {
  const random = seededRandom(`${seed}`);
  const seen = new Map<string, unknown>();
  const scenario = scenarioOf(program, level, random, seen, lagMs);
  const plans = new Map(
    scenario.dags.map(({ name, nodes }) => [
      name,
      nodes.map(({ id }) => [id, random.next() < 0.5 ? 'w1' : 'w2'] as const),
    ]),
  );
  const place = (run: string) => placeAsPlanned(plans.get(run) ?? [], ['w1', 'w2']);
  let stored = new Map<string, unknown>();
  const { history } = await runSimulation(`${seed}`, scenario, {
    isStrict: false,
    keepsEvents: false,
    recordsRest: false,
    steering: seed % 2 === 0 ? {} : { place },
    steer: async ({ cluster, wait }) => {
      await wait(END_MS);
      stored = new Map(
        [...cluster.stored()].map(([key, capsule]) => [
          key,
          JSON.parse(valueOf(capsule) ?? 'null'),
        ]),
      );
    },
  });
  const answers = history.filter((entry) => entry.kind === 'answer');
  const reads = program.flatMap((run, index) => {
    const invocation = runName(index);
    const attempt = answers.find((answer) => answer.invocation === invocation)?.attempts ?? 0;
    return dagOfRun(run, index).nodes.map(({ id: node }) => seen.get(`${node} ${attempt}`));
  });
  return outcomeText(reads, (key) => stored.get(key));
}

/**
 * The property that an exhaustive search has every outcome that occurs. A program that takes more than
 * `plays` is replaced by another, since its search claims nothing.
 */
export const searchHasEveryOutcome = (
  programs: Programs,
  plays: number,
  seeds: number,
  lagMs = 0,
) =>
  fc.asyncProperty(programs, async ([program, level]) => {
    const { exhaustive, drawn, isComplete } = await searchedOutcomes(program, level, plays);
    fc.pre(isComplete);
    const occurred = new Map([...drawn].map((outcome) => [outcome, 'a random interleaving']));
    for (let seed = 0; seed < seeds; seed += 1)
      occurred.set(await simulatedOutcome(program, level, seed, lagMs), `seed ${seed}`);
    for (const [outcome, source] of occurred)
      assert(exhaustive.has(outcome), `The search lacks ${outcome}, which ${source} gave.`);
  });
