/**
 * `npm run fuzz`: odd requests to a server of its own. Exit code 1 when something was found.
 */
import { randomInt } from 'node:crypto';
import { parseArgs } from 'node:util';
import { ServerProcess } from '../../drivers/server-process.ts';
import { fuzz } from './fuzz.ts';

const { values, positionals } = parseArgs({
  strict: false,
  options: {
    seed: { type: 'string', default: String(randomInt(1_000_000_000)) },
    requests: { type: 'string', default: '10000' },
  },
});
const [seed, requests] = [Number(values.seed), Number(values.requests)];
if (
  Object.keys(values).length + positionals.length > 2 ||
  ![seed, requests].every(Number.isSafeInteger)
) {
  process.stderr.write('Usage: npm run fuzz -- [--seed N] [--requests 10000]\n');
  process.exit(2);
}

console.log(`${requests} requests from seed ${seed}; one of them again: --seed N --requests 1`);
const server = await ServerProcess.start();
try {
  let findings = 0;
  const onFinding = (sentence: string): void => {
    findings += 1;
    console.log(`  ${sentence}`);
  };
  const { statuses, longestWaitMs } = await fuzz(server, { seed, requests, onFinding });
  const counts = [...statuses]
    .toSorted(([a], [b]) => a - b)
    .map(([status, times]) => `${times} × ${status}`);
  console.log(`answers: ${counts.join(', ')}`);
  console.log(
    `${findings} findings; the second client waited ${longestWaitMs.toFixed(0)} ms at most`,
  );
  process.exitCode = findings === 0 ? 0 : 1;
} finally {
  await server.dispose();
}
