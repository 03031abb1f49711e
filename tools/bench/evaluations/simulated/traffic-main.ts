/**
 * `npm run simulate:traffic -- --machines N`: prints the messages and the engine's statements per call in clusters
 * of several sizes (docs/simulator.md#traffic).
 */
import { parseArgs } from 'node:util';
import { MACHINES_MAX } from '@stormglass/core';
import { countTraffic, LOADS } from './traffic/count-traffic.ts';

const CALLERS = { callersPerMachine: 8, callsPerCaller: 20 };

const { values } = parseArgs({
  options: { machines: { type: 'string', multiple: true, default: ['1', '4', '16', '32'] } },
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

if (sizes.every((size) => Number.isInteger(size) && size >= 1 && size <= MACHINES_MAX)) {
  print('Machines', 'Call', 'Messages', 'Between machines', 'Statements', 'Beats a second');
  print(...Array.from({ length: 6 }, () => '---'));
  for (const machines of sizes) await printSize(machines);
} else {
  process.stderr.write(
    `--machines takes a number from 1 to ${MACHINES_MAX}, and may be repeated.\n`,
  );
  process.exitCode = 2;
}
