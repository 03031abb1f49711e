/** The CPU time that a server and its processes, or a command, spend on one piece of work. */
import { join } from 'node:path';
import type { ChildServer } from './child-server.ts';
import { cpuNs } from './process-usage.ts';
import { run } from './programs.ts';

/** The command `stormglass`. */
export const STORMGLASS = join(import.meta.dirname, '../../launch/package/stormglass.mjs');

/** A jailed process that has ended is missing from its parent's times, so each is read while it lives. */
const SAMPLE_MS = 50;

export interface Cost {
  readonly cpuMs: number;
  /** How many processes started meanwhile, with those of their jails. */
  readonly started: number;
}

export async function costOf(server: ChildServer, work: () => Promise<unknown>): Promise<Cost> {
  const pids = new Set<number>();
  const sampleNs = (): number => {
    for (const pid of server.processes()) pids.add(pid);
    return pids.values().reduce((sum, pid) => sum + cpuNs(pid), 0);
  };
  const [beforeNs, known] = [sampleNs(), pids.size];
  const timer = setInterval(sampleNs, SAMPLE_MS);
  await work().finally(() => clearInterval(timer));
  return { cpuMs: (sampleNs() - beforeNs) / 1e6, started: pids.size - known };
}

/** Runs a line of the shell in a folder, and resolves to the CPU time of its processes. */
export async function ownCpuMs(
  line: string,
  folder: string,
  env?: NodeJS.ProcessEnv,
): Promise<number> {
  const output = await run('bash', ['-ec', `cd "$0"; ${line} >/dev/null; times`, folder], env);
  const [, , user = 0, system = 0] = [...output.matchAll(/(\d+)m([\d.]+)s/gu)].map(
    ([, minutes, seconds]) => Number(minutes) * 60 + Number(seconds),
  );
  return (user + system) * 1_000;
}
