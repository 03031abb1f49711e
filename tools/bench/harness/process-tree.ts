/** Finds the processes below one, and whether they are alive. */
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';

/** The state and parent from `/proc/<pid>/stat`; `undefined` without such a process or without `/proc`. */
function processState(
  pid: number,
): { readonly state: string; readonly parent: number } | undefined {
  try {
    const text = readFileSync(`/proc/${pid}/stat`, 'utf8');
    const [state = '', parent = '0'] = text.slice(text.lastIndexOf(')') + 2).split(' ');
    return { state, parent: Number(parent) };
  } catch {
    return undefined;
  }
}

/** A zombie counts as dead. */
export function isAlive(pid: number): boolean {
  try {
    process.kill(pid, 0);
  } catch {
    return false;
  }
  const state = processState(pid)?.state;
  return state !== 'Z' && state !== 'X';
}

/** Ignores a process that has already exited. */
export function kill(pid: number): void {
  signalAll([pid], 'SIGKILL');
}

/**
 * Ignores a process that has already exited. A list of a server's processes may have a short-lived one,
 * which even a stopped parent keeps only until it continues.
 */
export function signalAll(pids: readonly number[], signal: NodeJS.Signals): void {
  for (const pid of pids) {
    try {
      process.kill(pid, signal);
    } catch (error) {
      if (isAlive(pid)) throw error;
    }
  }
}

/** Each process's parent. macOS has no /proc, and a small Linux may have no `ps`. */
function parentsOfProcesses(): ReadonlyMap<number, number | undefined> {
  if (process.platform === 'linux') {
    const pids = readdirSync('/proc').map(Number).filter(Number.isInteger);
    return new Map(pids.map((pid) => [pid, processState(pid)?.parent]));
  }
  const table = execFileSync('ps', ['-A', '-o', 'pid=', '-o', 'ppid='], { encoding: 'utf8' });
  return new Map(
    [...table.matchAll(/(\d+) +(\d+)/gu)].map((row) => [Number(row[1]), Number(row[2])]),
  );
}

/** Every process below `root`. */
export function descendantsOf(root: number): readonly number[] {
  const parents = parentsOfProcesses();
  const isBelow = (pid: number): boolean => {
    const parent = parents.get(pid);
    // On macOS process 0 is its own parent.
    return parent !== undefined && parent !== pid && (parent === root || isBelow(parent));
  };
  return [...parents.keys()].filter(isBelow);
}
