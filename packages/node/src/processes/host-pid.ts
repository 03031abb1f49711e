/**
 * The process id of a jailed worker as the machine counts: inside its own namespace it has another
 * one.
 */
import { readFileSync } from 'node:fs';

const childPid = /"child-pid": (?<pid>\d+)/u;

/**
 * Finds a jailed worker's pid outside its namespace. `jailInfo`, the output on bubblewrap's info
 * descriptor, names the namespace's first process, whose only child is the worker. Returns `undefined`
 * before the worker exists, or if /proc does not list children.
 */
export function readHostPid(jailInfo: string): number | undefined {
  const first = childPid.exec(jailInfo)?.groups?.['pid'];
  if (first === undefined) return undefined;
  try {
    const children = readFileSync(`/proc/${first}/task/${first}/children`, 'utf8').trim();
    return children === '' ? undefined : Number(children.split(' ')[0]);
  } catch {
    return undefined;
  }
}
