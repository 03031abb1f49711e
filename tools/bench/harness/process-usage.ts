/**
 * CPU time and memory of processes, from Linux's `/proc`. Unlike elapsed time, CPU time hardly
 * depends on what else runs.
 */
import { readdirSync, readFileSync } from 'node:fs';

function taskCpuNs(pid: number, task: number | string): number {
  try {
    return Number(readFileSync(`/proc/${pid}/task/${task}/schedstat`, 'latin1').split(' ')[0]);
  } catch {
    // The thread has just ended.
    return 0;
  }
}

/** The CPU time of all threads; 0 without `/proc`. */
export const cpuNs = (pid: number): number =>
  namesIn(`/proc/${pid}/task`).reduce((sum, task) => sum + taskCpuNs(pid, task), 0);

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

function namesIn(folder: string): readonly string[] {
  try {
    return readdirSync(folder);
  } catch {
    return [];
  }
}
