/**
 * `npm run faults -- cluster`: three machines under a seeded mix of faults, which may overlap. Afterwards every
 * accepted invocation and every due time must have taken effect once, and every machine must be back.
 *
 * The seed fixes the faults and their times. It cannot fix what real processes do meanwhile.
 */
import { randomInt } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { RoamingClient } from '../../cluster/roaming-client.ts';
import { withoutPostgres } from '../../cluster/test-engine.ts';
import { withoutNamespaces } from '../../cluster/test-network.ts';
import { Dice } from '../fuzz/dice.ts';
import { waitUntil } from '../../drivers/server-process.ts';
import { AcceptedWork } from './accepted-work.ts';
import { drawClusterFault, FAULT_KINDS, FaultyCluster } from './cluster-faults.ts';

const SHOWN_MAX = 20;
/** The time that the machines get to come back, and then the work to end. */
const HEAL_MS_MAX = 60_000;

const { values } = parseArgs({
  args: process.argv.slice(3),
  options: {
    seed: { type: 'string', default: String(randomInt(1_000_000)) },
    seconds: { type: 'string', default: '60' },
    fault: { type: 'string', multiple: true, default: [...FAULT_KINDS] },
    'fault-every-ms': { type: 'string', default: '8000' },
    'lease-ms': { type: 'string', default: '4000' },
    help: { type: 'boolean', default: false },
    out: { type: 'string' },
  },
});
const kinds = FAULT_KINDS.filter((kind) => values.fault.includes(kind));
const seconds = Number(values.seconds);
const everyMs = Number(values['fault-every-ms']);
const leaseMs = Number(values['lease-ms']);
const areCounts = [seconds, everyMs, leaseMs].every((one) => Number.isSafeInteger(one) && one > 0);
if (values.help || kinds.length < values.fault.length || !areCounts) {
  console.error(
    'Usage: npm run faults -- cluster [--seed N] [--seconds 60] [--fault F]… [--fault-every-ms 8000] ' +
      `[--lease-ms 4000] [--out logs.txt]\nFaults: ${FAULT_KINDS.join(', ')}`,
  );
  process.exit(2);
}
for (const [isMissing, advice] of [withoutPostgres, withoutNamespaces()]) {
  if (!isMissing) continue;
  console.error(advice);
  process.exit(2);
}

const log = (line: string): void =>
  console.log(`${new Date().toISOString().slice(11, 21)} ${line}`);

async function injectFaults(faulty: FaultyCluster): Promise<void> {
  const dice = new Dice(values.seed);
  const faults: Promise<void>[] = [];
  for (
    let atMs = everyMs / 4;
    atMs < seconds * 1_000;
    atMs += everyMs / 4 + dice.below(1.5 * everyMs)
  ) {
    const fault = drawClusterFault(dice, kinds, leaseMs);
    faults.push(delay(atMs).then(() => faulty.inject(fault)));
  }
  await Promise.all(faults);
}

const faulty = await FaultyCluster.create(leaseMs, log);
const { cluster } = faulty;
try {
  await faulty.start();
  const urls = cluster.machines.map(({ url }) => url);
  const work = new AcceptedWork(new RoamingClient(() => urls, seconds * 1_000 + HEAL_MS_MAX));
  await work.start();
  log(`seed ${values.seed}`);
  await injectFaults(faulty);
  log('the faults are over');
  await waitUntil('every machine is back', HEAL_MS_MAX, async () => {
    const { machines = [] } = await cluster.partialStatus();
    const ready = machines.filter(({ state, isSilent }) => state === 'ready' && !isSilent);
    return ready.length === urls.length && cluster.running.length === urls.length;
  });
  await cluster.whenSettled();
  log('every machine is back');
  const { summary, violations } = await work.judge(HEAL_MS_MAX);
  log(`${summary} checked, ${violations.length} violations`);
  for (const violation of violations.slice(0, SHOWN_MAX)) console.log(`  ${violation}`);
  process.exitCode = violations.length === 0 ? 0 : 1;
} finally {
  if (values.out !== undefined) writeFileSync(values.out, cluster.output);
  await faulty.dispose();
}
