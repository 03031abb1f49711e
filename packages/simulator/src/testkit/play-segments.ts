/**
 * Plays runs that wait on the roles alone, with the pure step from one segment to the next.
 */
import { type ConsistencyLevel, must, segmentIdOf } from '@stormglass/core';
import {
  acceptedIdentity,
  atCheckpoint,
  dueMsOf,
  type InvocationAnswer,
  type InvocationRequest,
  isPlatformFault,
  nextSegment,
  type Progress,
  waitsIn,
  withResume,
} from '@stormglass/runtime';
import type { SimulationHandle } from '../run/run-simulation.ts';

/** A number below 2^32 that is the same for the same text. */
export function hashOf(text: string): number {
  let hash = 7;
  for (let at = 0; at < text.length; at += 1) {
    hash = Math.imul(hash ^ text.charCodeAt(at), 0x5b_d1_e9_95);
    hash ^= hash >>> 15;
  }
  return hash >>> 0;
}

export interface WaitingRun extends Partial<
  Pick<InvocationRequest, 'given' | 'only' | 'isDryRun'>
> {
  readonly id: string;
  readonly dag: string;
  readonly level?: ConsistencyLevel;
  /** The value for a wait; `undefined` lets it time out. */
  readonly answer: (path: string, question: unknown) => unknown;
  /** Runs while the run is suspended. */
  readonly meanwhile?: (progress: Progress) => unknown;
}

export interface PlayedRun {
  readonly answer: InvocationAnswer;
  /** `result`, or else `results`, decoded. */
  readonly result: unknown;
  /** The paths of the open waits at each checkpoint. */
  readonly waits: readonly (readonly string[])[];
}

const decoded = (text: string | undefined): unknown => text && JSON.parse(text);

/** Each checkpoint is followed by one resume, or else by the first timeout. */
export async function playSegments(
  { cluster }: SimulationHandle,
  {
    id,
    dag,
    level = 'causal',
    answer: answerTo,
    meanwhile,
    given = new Map(),
    ...more
  }: WaitingRun,
): Promise<PlayedRun> {
  const waits: string[][] = [];
  let progress: Progress = { given, kept: new Map() };
  let sessionToken: string | undefined;
  for (let segment = 1; ; segment += 1) {
    const invocation = segmentIdOf(id, segment);
    const request = {
      ...more,
      invocation,
      identity: acceptedIdentity(invocation),
      target: { dag },
      arguments: new Map(),
      consistency: level,
      trace: true,
      isAccepted: true,
      given: progress.given,
      sessionToken,
      isTokenBinding: true,
    };
    let answer = await cluster.client.invokeUnlocked(request);
    while (isPlatformFault(answer.failure)) {
      const earlier = { attempts: answer.attempts, cause: 'A fault.' };
      answer = await cluster.client.invokeUnlocked({ ...request, earlier });
    }
    if (answer.checkpoint === undefined) {
      const results = Array.from(answer.results, ([sink, text]) => [sink, decoded(text)] as const);
      const result = results.length === 1 ? results[0]?.[1] : Object.fromEntries(results);
      return { answer, result, waits };
    }
    ({ sessionToken } = answer);
    progress = atCheckpoint(progress, answer.checkpoint);
    await meanwhile?.(progress);
    const open = waitsIn(progress.given);
    waits.push(open.map(([path]) => path).toSorted());
    const answered = open
      .map(([path, { question }]) => ({ path, value: answerTo(path, decoded(question)) }))
      .filter(({ value }) => value !== undefined);
    const chosen = answered[hashOf(invocation) % answered.length];
    if (chosen !== undefined) {
      const resume = { value: JSON.stringify(chosen.value), by: 'request' } as const;
      const resumed = withResume(progress, chosen.path, resume, 0);
      progress = must(resumed.ok ? resumed.value : undefined, 'an open wait takes a value');
    }
    const nowMs = chosen === undefined ? dueMsOf(progress.given) : 0;
    progress = must(nextSegment(progress, nowMs), 'a wait has ended');
  }
}
