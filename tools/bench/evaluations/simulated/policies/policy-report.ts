/**
 * `npm run simulate -- --policy`: compares the scaling policies, and writes their plot.
 */
import { writeFile } from 'node:fs/promises';
import { resolve } from 'node:path';
import { comparePolicies, type PolicyRun } from './compare-policies.ts';
import { plotPolicies } from './policy-plot.ts';

const PLOT_FILE = 'policy.svg';
/** The seconds that a machine takes to start, for the table. The first is plotted. */
const START_TIMES_S = [90, 5, 300];
const HEADINGS = ['objective held', 'machine hours', 'most machines', 'most replicas'];

const rowOf = (name: string, cells: readonly (string | number)[]): string =>
  `${name.padEnd(26)}${cells.map((cell) => String(cell).padStart(16)).join('')}\n`;

const lineOf = ({ policy, held, machineHours, points }: PolicyRun): string =>
  rowOf(`  ${policy}`, [
    `${(100 * held).toFixed(1)} %`,
    machineHours.toFixed(1),
    Math.max(...points.map(({ machines }) => machines)),
    Math.max(...points.map(({ replicas }) => replicas)),
  ]);

const clockOf = (minute: number): string =>
  new Date(Math.round(minute * 60_000)).toISOString().slice(12, 19);

export async function reportPolicies(): Promise<void> {
  const trials = START_TIMES_S.map((startS) => ({ startS, runs: comparePolicies(startS) }));
  const runs = trials[0]?.runs ?? [];
  const reasons = runs[0]?.reasons.map(({ minute, text }) => `${clockOf(minute)}  ${text}\n`) ?? [];
  process.stdout.write(`The decisions of Stormglass:\n${reasons.join('')}`);
  for (const trial of trials) {
    const heading = rowOf(`Machines start in ${trial.startS} s`, HEADINGS);
    process.stdout.write(`\n${heading}${trial.runs.map(lineOf).join('')}`);
  }
  const file = resolve(process.env['INIT_CWD'] ?? '.', PLOT_FILE);
  await writeFile(file, await plotPolicies(runs));
  process.stdout.write(`\nThe plot is in ${file}\n`);
}
