// Random DAGs with waits and public state machines, segment by segment, beside interpreters.
import { allLevels, valueOf } from '@stormglass/core';
import { expect, test } from 'vitest';
import { runSimulation } from '../run/run-simulation.ts';
import { FAULT_FREE_SCENARIO } from '../schedule/scenario.ts';
import { playSegments } from '../testkit/play-segments.ts';
import {
  callbackValue,
  dagsOfMachine,
  interpret,
  readStateMachines,
  stateFunctions,
} from '../testkit/state-machines.ts';
import { times } from '../testkit/transactions.ts';
import {
  comparable,
  counted,
  drawWaitingFlow,
  interpretFlow,
  waitValue,
} from '../testkit/waiting-flows.ts';
import { seededRandom } from '../world/seeded-random.ts';

const FLOWS = Number(process.env['FLOWS'] ?? 8);
const OPTIONS = { keepsEvents: false, recordsRest: false, turnsMax: 5_000_000 };

test.each(allLevels)(
  '[WAIT1] random DAGs with waits compute what the interpreter says at %s',
  async (level) => {
    const random = seededRandom(level);
    const flows = times(FLOWS, (index) => drawWaitingFlow(random, `flow${index}`));
    const network = { ...FAULT_FREE_SCENARIO.network, duplicateShare: 0.05 };
    const scenario = { ...FAULT_FREE_SCENARIO, network, functions: [counted], dags: flows.flat() };
    let checkpoints = 0;
    await runSimulation(level, scenario, {
      ...OPTIONS,
      isStrict: level === 'causal',
      async steer(handle) {
        const { cluster, wait } = handle;
        for (const [index, dags] of flows.entries()) {
          const id = `flow${index}`;
          if (index % 4 === 1) void wait(3 + (index % 9)).then(() => cluster.crashWorker('w1', 5));
          const { answer, waits } = await playSegments(handle, {
            id,
            dag: id,
            level,
            answer: waitValue,
          });
          const due = interpretFlow(dags);
          checkpoints += waits.length;
          const made = new Map(
            [...cluster.stored()].flatMap(([key, capsule]) =>
              key.startsWith(`${id} `)
                ? [[key.slice(id.length + 1), valueOf(capsule)] as const]
                : [],
            ),
          );
          expect({
            id,
            end: answer.failure === undefined ? comparable(answer.results) : 'failed',
            wrong: [...made].filter(([call, count]) => count !== '1' || !due.calls.has(call)),
            missing: [...due.calls].filter(
              ([call, isDue]) => isDue && !due.hasFailed && !made.has(call),
            ),
          }).toEqual({ id, end: due.hasFailed ? 'failed' : due.results, wrong: [], missing: [] });
          await wait(20);
        }
      },
    });
    expect(checkpoints).toBeGreaterThan(FLOWS);
  },
);

test('[WAIT1] 225 state machines of Step Functions take the way that an interpreter takes', async () => {
  const machines = readStateMachines();
  const dags = machines.flatMap((machine, index) => [
    ...dagsOfMachine(`m${index}`, machine),
    {
      name: `run${index}`,
      nodes: [{ id: 'm', dag: `m${index}`, arguments: { trail: `t${index}` } }],
      edges: [],
    },
  ]);
  const ends: unknown[] = [];
  let suspended = 0;
  await runSimulation(
    '1',
    { ...FAULT_FREE_SCENARIO, functions: stateFunctions, dags },
    {
      ...OPTIONS,
      isStrict: false,
      async steer(handle) {
        for (const index of machines.keys()) {
          const id = `run${index}`;
          const { answer, result, waits } = await playSegments(handle, {
            id,
            dag: id,
            answer: (_path, question) => callbackValue(question),
          });
          ends.push(answer.failure === undefined ? result : undefined);
          if (waits.length > 0) suspended += 1;
        }
      },
    },
  );
  expect(ends).toHaveLength(225);
  expect(ends).toEqual(machines.map((machine, index) => interpret(machine, `t${index}`)));
  expect(suspended).toBeGreaterThan(50);
});
