/**
 * Decides whether the order of two steps of different runs can change what anybody sees.
 */
import { must } from '@stormglass/core';
import { keysOf, type RunLine } from '@stormglass/simulator/scripted';
import { isRead, isWrite, type Program, type Step } from './program.ts';

export type Dependence = (a: Step, b: Step) => boolean;

interface Footprint {
  /** `cluster`: a commit or a fault. `cache`: it uses or fills a cache. `session`: it stays in its run. */
  readonly reach: 'cluster' | 'cache' | 'session';
  /** The caches that it may use. A run fetches from its earlier caches, and restarts on them. */
  readonly workers: readonly string[];
  /** The keys that it changes, or that its run has written so far: writes are stamped when they are made. */
  readonly changedKeys: readonly string[];
}

const overlap = (a: readonly string[], b: readonly string[]): boolean =>
  a.some((one) => b.includes(one));

export function dependenceIn(program: Program): Dependence {
  const mayMove = program.optional.some(({ kind }) => kind === 'crash');
  return (first, second) => {
    const a = footprintOf(first, program);
    const b = footprintOf(second, program);
    if (overlap(a.changedKeys, b.changedKeys)) return true;
    if (a.reach === 'session' || b.reach === 'session') return false;
    if (a.reach === 'cluster' || b.reach === 'cluster' || mayMove) return true;
    // Warming only loads a missing key from the store, as a restart would.
    if (first.kind === 'warm' || second.kind === 'warm') return a.workers[0] === b.workers[0];
    return overlap(a.workers, b.workers);
  };
}

function footprintOf(step: Step, program: Program): Footprint {
  if (step.kind === 'warm') return { reach: 'cache', workers: [step.worker], changedKeys: [] };
  if (step.kind === 'evict')
    return { reach: 'cache', workers: [step.worker], changedKeys: step.keys };
  if (step.kind !== 'run' || program.optional.includes(step))
    return { reach: 'cluster', workers: [], changedKeys: keysOf(step) };
  const { steps } = must(program.runs.get(step.run), step.run);
  const made = steps.slice(0, steps.indexOf(step) + 1);
  const changedKeys = made.filter(isWrite).flatMap(keysOf);
  const workers = [step, ...made].map(({ worker }) => worker);
  // After a flush any step may commit, because a restart repeats the flush.
  const mayCommit =
    (steps.at(-1) === step && changedKeys.length > 0) ||
    made.some(({ operation }) => operation.kind === 'flush');
  if (mayCommit) return { reach: 'cluster', workers, changedKeys };
  // Where clocks are wrong, any read at a cache may move the timestamp of its next write.
  const isPrivate =
    staysInSession(step, steps) && program.opening.every(({ kind }) => kind !== 'clock');
  return { reach: isPrivate ? 'session' : 'cache', workers, changedKeys };
}

/** A put fetches nothing if its function has read the key, and sends nothing unless it ends the function. */
function staysInSession(step: RunLine, steps: readonly RunLine[]): boolean {
  const own = steps.filter(({ node }) => node === step.node);
  const keysRead = own.slice(0, own.indexOf(step)).filter(isRead).flatMap(keysOf);
  return (
    step.operation.kind === 'put' && keysRead.includes(step.operation.key) && own.at(-1) !== step
  );
}
