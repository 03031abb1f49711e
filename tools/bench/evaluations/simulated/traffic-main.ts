/**
 * `npm run simulate:traffic -- --machines N`: prints the messages and the engine's statements per call in clusters
 * of several sizes (docs/internals/simulator.md#traffic). With `--controller` it prints what the controller
 * handles.
 */
import { parseArgs } from 'node:util';
import { MACHINES_MAX } from '@stormglass/core';
import { countController } from './traffic/count-controller.ts';
import { countTraffic, LOADS } from './traffic/count-traffic.ts';

const CALLERS = { callersPerMachine: 8, callsPerCaller: 20 };

/** The calls a second of each machine, and whether somebody watches. */
const CONTROLLER_LOADS = [
  [250, false],
  [1_000, false],
  [1_000, true],
] as const;
const CONTROLLER_SECONDS = 0.512;

const { values } = parseArgs({
  options: {
    machines: { type: 'string', multiple: true, default: ['1', '4', '16', '32'] },
    controller: { type: 'boolean', default: false },
  },
});
const sizes = values.machines.map(Number);

const print = (...cells: readonly (string | number)[]): void =>
  void process.stdout.write(`| ${cells.join(' | ')} |\n`);

async function printSize(machines: number): Promise<void> {
  for (const load of LOADS) {
    const traffic = await countTraffic({ ...CALLERS, machines, load });
    const { calls, seconds, messages, linkMessages, statements, beats } = traffic;
    const each = (count: number): string => (count / (calls || seconds)).toFixed(calls ? 2 : 0);
    const figures = [messages, linkMessages, statements].map(each);
    print(machines, calls ? load : 'idle, a second', ...figures, Math.round(beats / seconds));
  }
}

async function printController(machines: number): Promise<void> {
  for (const [callsPerSecond, isWatched] of CONTROLLER_LOADS) {
    const options = { machines, callsPerSecond, isWatched, seconds: CONTROLLER_SECONDS };
    const { seconds, foreignCalls, messages, bytes, items } = await countController(options);
    const both = (count: number): string =>
      `${Math.round(count / seconds)} / ${foreignCalls === 0 ? 'none' : (count / foreignCalls).toFixed(2)}`;
    print(
      machines,
      callsPerSecond,
      isWatched ? 'yes' : 'no',
      ...[messages, bytes / 1_000, items].map(both),
    );
  }
}

if (sizes.every((size) => Number.isInteger(size) && size >= 1 && size <= MACHINES_MAX)) {
  if (values.controller) {
    process.stdout.write(
      'Each cell has the count a second / for each call of another machine.\n\n',
    );
    print('Machines', 'Calls a second of each', 'Watched', 'Messages', 'KB', 'Items');
  } else print('Machines', 'Call', 'Messages', 'Between machines', 'Statements', 'Beats a second');
  print(...Array.from({ length: 6 }, () => '---'));
  for (const machines of sizes) await (values.controller ? printController : printSize)(machines);
} else {
  process.stderr.write(
    `--machines takes a number from 1 to ${MACHINES_MAX}, and may be repeated.\n`,
  );
  process.exitCode = 2;
}
