/**
 * CPU priorities of worker processes.
 *
 * Each worker leads its own session. Linux usually shares the CPU equally among sessions
 * (`sched_autogroup_enabled`), and a thread's priority then counts only within its session. So both the
 * session's and the thread's niceness are set.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { setPriority } from 'node:os';

/**
 * `nice` values: 0 is normal, 19 the lowest priority. A computing call keeps about half a normal share,
 * so that it can still finish within its time limit.
 */
const NICENESS = { full: 0, computing: 3, starting: 5 } as const;

export type ProcessPriority = keyof typeof NICENESS;

const CAP_SYS_NICE = 23n;
const capabilities = /^CapEff:\s*(?<bits>[0-9a-f]+)$/mu;

/** Whether this process may raise priorities. If not, threads are never lowered, as that would be final. */
function canRaisePriority(): boolean {
  try {
    const bits = capabilities.exec(readFileSync('/proc/self/status', 'latin1'))?.groups?.['bits'];
    return ((BigInt(`0x${bits}`) >> CAP_SYS_NICE) & 1n) === 1n;
  } catch {
    return process.getuid?.() === 0;
  }
}

const canRaise = canRaisePriority();

/** Returns false if rate-limited: Linux allows unprivileged users ten such changes a second. */
function changeSession(member: number, niceness: number): boolean {
  try {
    writeFileSync(`/proc/${member}/autogroup`, String(niceness));
  } catch (error) {
    return !(error instanceof Error && 'code' in error && error.code === 'EAGAIN');
  }
  return true;
}

function threadsOf(pid: number): readonly number[] {
  try {
    return readdirSync(`/proc/${pid}/task`).map(Number);
  } catch {
    return [pid];
  }
}

function changeThreads(pid: number, niceness: number): void {
  if (!canRaise) return;
  try {
    // On Linux a priority applies to one thread and to threads that it starts later. User code runs on
    // the main thread.
    for (const thread of niceness === NICENESS.full ? threadsOf(pid) : [pid]) {
      setPriority(thread, niceness);
    }
  } catch {
    // The process has ended, or the change is not permitted. Priorities are best effort.
  }
}

/**
 * @param pid a session leader, or the worker inside a jail that leads the session
 * @returns false if the change must be retried
 */
export function prioritise(pid: number, priority: ProcessPriority): boolean {
  const niceness = NICENESS[priority];
  changeThreads(pid, niceness);
  return changeSession(pid, niceness);
}
