/**
 * Who gets the cores first, where more wants to run than there are cores.
 *
 * Each worker process leads a session of its own. Linux usually gives every session the same share
 * (`sched_autogroup_enabled`), and then the priority of a thread counts only among those of its session:
 * it is the session that has to leave the cores to others. Elsewhere the threads have to.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { setPriority } from 'node:os';

/**
 * As `nice` counts: 0 is what other programs have, 19 the lowest. A call that computes keeps half a share
 * of a crowded machine, so that it ends before its time is up.
 */
const NICENESS = { full: 0, computing: 3, starting: 5 } as const;

export type ProcessPriority = keyof typeof NICENESS;

const CAP_SYS_NICE = 23n;
const capabilities = /^CapEff:\s*(?<bits>[0-9a-f]+)$/mu;

/** Anybody may lower the priority of a thread. Who may not raise it again leaves it alone. */
function findWhetherRaising(): boolean {
  try {
    const bits = capabilities.exec(readFileSync('/proc/self/status', 'latin1'))?.groups?.['bits'];
    return ((BigInt(`0x${bits}`) >> CAP_SYS_NICE) & 1n) === 1n;
  } catch {
    return process.getuid?.() === 0;
  }
}

const canRaise = findWhetherRaising();

/** False: not now. Linux changes sessions for ordinary users ten times a second at most. */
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
    // On Linux this is about one thread, and those that it starts later. User code runs on the first.
    for (const thread of niceness === NICENESS.full ? threadsOf(pid) : [pid]) {
      setPriority(thread, niceness);
    }
  } catch {
    // It has just ended, or the system does not let us: then it computes as others do.
  }
}

/**
 * @param pid leads a session, or is alone in one with who leads it
 * @returns false when it has to be tried again
 */
export function prioritise(pid: number, priority: ProcessPriority): boolean {
  const niceness = NICENESS[priority];
  changeThreads(pid, niceness);
  return changeSession(pid, niceness);
}
