/**
 * Accepted runs in any state, for the tests of their state machine and their queue.
 */
import type { GivenOutcomes } from '@stormglass/runtime';
import { makeProgram } from '../protocol/program.ts';
import { NEW_SEGMENT, type Run, type RunState } from '../runs/run.ts';

export const SEGMENT = NEW_SEGMENT;
export const QUEUED: RunState = { status: 'queued', segment: SEGMENT };

interface RunOptions {
  readonly id?: string;
  readonly name?: string;
  readonly given?: GivenOutcomes;
  readonly hasRequest?: boolean;
  readonly waiting?: Partial<Run['saved']['waiting']>;
}

export function makeRun(state: RunState, options: RunOptions = {}): Run {
  const { id = 'r', name = 'f', given, hasRequest = true, waiting } = options;
  const program = makeProgram('function', { id: name, name, version: 1 }, []);
  const identity = { key: id, digests: new Map() };
  const saved: Run['saved'] = {
    ...{ id, ordinal: 1, startedAtMs: 0, consistency: 'lww', program: program.text },
    target: { kind: 'function', name },
    request: hasRequest ? { arguments: new Map(), identity, trace: true, given } : undefined,
    waiting: waiting && { segment: 1, segmentAtMs: 0, firstBlock: 0, kept: new Map(), ...waiting },
  };
  return { saved, program, firstBlock: 0, state };
}
