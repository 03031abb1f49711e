/**
 * Decides whether the order of two steps of different runs can change what anybody sees.
 */
import { must } from '@stormglass/core';
import { keysOf } from '@stormglass/simulator/scripted';
import { isRead, isWrite, type Program, type Step } from './program.ts';

export type Dependence = (a: Step, b: Step) => boolean;

/** `cluster`: a commit or a fault. `cache`: a read. `session`: a write that waits for its commit. */
type Reach = 'cluster' | 'cache' | 'session';

export function dependenceIn(program: Program): Dependence {
  return (a, b) => {
    const reaches = [reachOf(a, program), reachOf(b, program)];
    if (reaches.includes('session'))
      return affectsWrite(a, b, program) || affectsWrite(b, a, program);
    return reaches.includes('cluster') || workerOf(a) === workerOf(b);
  };
}

const workerOf = (step: Step): string | undefined => ('worker' in step ? step.worker : undefined);

function reachOf(step: Step, { runs, optional }: Program): Reach {
  if (step.kind === 'warm' || step.kind === 'evict') return 'cache';
  if (step.kind !== 'run' || optional.includes(step)) return 'cluster';
  const { steps } = must(runs.get(step.run), step.run);
  if (steps.at(-1) === step && steps.some(isWrite)) return 'cluster';
  if (isWrite(step)) return 'session';
  return isRead(step) ? 'cache' : 'cluster';
}

function affectsWrite(write: Step, other: Step, program: Program): boolean {
  return (
    reachOf(write, program) === 'session' &&
    other.kind === 'run' &&
    isWrite(other) &&
    keysOf(other)[0] === keysOf(write)[0]
  );
}
