/**
 * `npm run bench -- composition`: f(g(x)), the first chart of the Cloudburst paper, on this machine: what one
 * client waits, median and 99th percentile, for Stormglass and for other ways to chain two functions. Draws
 * `docs/images/composition.svg`; with `--no-chart` it only prints.
 */
import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { drawComposition } from './composition-chart.ts';
import { fillStormglass, requests } from './workloads.ts';
import { reportLatency, measureLatency, type Target } from './one-client.ts';
import {
  missingFor,
  startContestant,
  startStormglass,
  type ContestantName,
  type ServerProcess,
} from './server-process.ts';

const others: readonly (readonly [ContestantName, string])[] = [
  ['bare', 'one HTTP route, computed inline'],
  ['redis', 'HTTP route, result handed on in Redis'],
  ['durable-objects', 'two Durable Objects (workerd)'],
  ['bullmq', 'two chained jobs (BullMQ)'],
];

export async function compareCompositions(args: readonly string[]): Promise<void> {
  const { values } = parseArgs({ args: [...args], options: { 'no-chart': { type: 'boolean' } } });
  const running: ServerProcess[] = [];
  const started = async (starting: Promise<ServerProcess>): Promise<ServerProcess> => {
    const server = await starting;
    running.push(server);
    return server;
  };
  try {
    const targets: Target[] = [];
    for (const [contestant, name] of others) {
      const missing = await missingFor(contestant);
      if (missing === undefined) {
        const server = await started(startContestant(contestant));
        targets.push({ name, server, request: requests.composition() });
      } else console.log(missing);
    }
    const server = await started(startStormglass());
    await fillStormglass(server.url);
    const own = [
      { name: 'Stormglass', server, request: requests.composition() },
      { name: 'Stormglass, both results kept', server, request: requests.storedComposition() },
    ];
    targets.splice(1, 0, ...own);
    const figures = await measureLatency(targets, { calls: 1_000, batch: 500, settle: 1_000 });
    reportLatency(figures);
    if (values['no-chart'] === true || figures.length < others.length + own.length) return;
    const file = join(import.meta.dirname, '../../docs/images/composition.svg');
    await writeFile(file, drawComposition(figures));
    console.log(`Drawn: ${file}`);
  } finally {
    for (const server of running) await server.end();
  }
}
