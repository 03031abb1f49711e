/**
 * CPU time and memory of processes, from Linux's `/proc`. Unlike elapsed time, CPU time hardly
 * depends on what else runs.
 */
import { readdirSync, readFileSync } from 'node:fs';
import { cpus } from 'node:os';
import { setTimeout as sleep } from 'node:timers/promises';

function taskCpuNs(pid: number, task: number | string): number {
  try {
    return Number(readFileSync(`/proc/${pid}/task/${task}/schedstat`, 'latin1').split(' ')[0]);
  } catch {
    // The thread has just ended.
    return 0;
  }
}

/** Process → thread → its CPU time when it was last read. */
const lastReadNs = new Map<number, Map<string, number>>();

/**
 * The CPU time of all threads; 0 without `/proc`. A thread or process that has ended keeps its last reading,
 * or its whole time would be missing from the difference of two.
 */
export function cpuNs(pid: number): number {
  const threads = lastReadNs.get(pid) ?? new Map<string, number>();
  lastReadNs.set(pid, threads);
  for (const task of namesIn(`/proc/${pid}/task`))
    threads.set(task, Math.max(threads.get(task) ?? 0, taskCpuNs(pid, task)));
  return threads.values().reduce((sum, ns) => sum + ns, 0);
}

export const mainThreadCpuNs = (pid: number): number => taskCpuNs(pid, pid);

/** `RssAnon`, which leaves out the page cache of mapped files; 0 without `/proc`, or after the exit. */
export function anonymousMb(pid: number): number {
  try {
    const status = readFileSync(`/proc/${pid}/status`, 'latin1');
    return Number(/RssAnon:\s*(?<kb>\d+)/u.exec(status)?.groups?.['kb'] ?? 0) / 1_024;
  } catch {
    return 0;
  }
}

const SAMPLE_MS = 2_000;

/** The cores that all programs keep busy now. The load average remembers work for minutes after its end. */
export async function busyCores(): Promise<number> {
  const workedMs = (): number =>
    cpus().reduce((sum, { times }) => sum + times.user + times.nice + times.sys + times.irq, 0);
  const [before, startMs] = [workedMs(), performance.now()];
  await sleep(SAMPLE_MS);
  return (workedMs() - before) / (performance.now() - startMs);
}

function namesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}
