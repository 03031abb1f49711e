/**
 * Draws runs that book parcels and stream answers, and has their functions.
 */
import { isRecord } from '@stormglass/control';
import type { ConsistencyLevel } from '@stormglass/core';
import type { Random } from '@stormglass/runtime';
import {
  EXIT_FUNCTION,
  EXIT_HANDLER,
  EXIT_NODE,
  exitKeyOf,
  type ExitRun,
  type ExitStep,
} from '../schedule/exit-step.ts';
import type { ScenarioFunction } from '../schedule/scenario.ts';
import { bookUnlessBooked } from '../world/carrier.ts';
import { drawChance, drawOne } from '../world/draws.ts';
import { callId, commit, merge, stream, update, work } from '../world/script.ts';
import { retryOf } from './drawn-plan.ts';

const namesIn = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

const serveCustomer: ScenarioFunction = {
  name: EXIT_FUNCTION,
  isOfServices: true,
  parameters: ['name', 'step', 'credits', 'kind', 'commits', 'throwsOnce', 'workMs', 'listens'],
  *script(name, step, credits, kind, commits, throwsOnce, workMs, listens) {
    yield* update(exitKeyOf(String(step), 'credits'), (takers) => {
      if (namesIn(takers).length >= Number(credits)) throw new Error('No credit is left.');
      return [...namesIn(takers), name];
    });
    if (commits === true) yield* commit();
    if (kind === 'parcel') yield* bookUnlessBooked(String(name));
    else yield* stream(['first', 'last'], Number(workMs));
    if (kind === 'answer' && listens === true) yield { type: 'chunk', chunk: { kind: 'hang-up' } };
    yield* work(Number(workMs));
    yield* update(exitKeyOf(String(step), 'usage'), (users) => [...namesIn(users), name]);
    if (throwsOnce === true && retryOf(yield* callId()) === 0) throw new Error('Planned.');
  },
};

const apologise: ScenarioFunction = {
  name: EXIT_HANDLER,
  isOfServices: true,
  parameters: ['arguments'],
  *script(args) {
    const { name } = isRecord(args) && isRecord(args[EXIT_NODE]) ? args[EXIT_NODE] : {};
    yield* merge(exitKeyOf(String(name), 'handled'), { kind: 'counter', add: 1 });
  },
};

export const exitFunctions = [serveCustomer, apologise];

export function drawExits(random: Random, name: string, level: ConsistencyLevel): ExitStep {
  const commitShare = drawOne(random, [0, 0.5, 1]);
  const runs = Array.from({ length: 4 }, (): ExitRun => ({
    kind: drawOne(random, ['parcel', 'answer'] as const),
    commits: drawChance(random, commitShare),
    throwsOnce: drawChance(random, 0.15),
    workMs: drawOne(random, [1, 20, 150]),
    afterMs: drawOne(random, [0, 0, 0, 10, 100]),
    cancelsAfterMs: drawChance(random, 0.15) ? drawOne(random, [0, 10, 50, 200]) : undefined,
  }));
  const leaving = random.fork('hang-ups');
  const withHangUp = (run: ExitRun): ExitRun =>
    run.kind === 'answer' && drawChance(leaving, 0.3)
      ? { ...run, hangsUpAfterMs: drawOne(leaving, [0, 10, 100]) }
      : run;
  return {
    ...{ do: 'exits', name, level, runs: runs.map(withHangUp) },
    credits: drawOne(random, [2, 4]),
    concurrent: drawOne(random, [undefined, undefined, 2, 3]),
    hasRetry: drawChance(random, 0.5),
    retriesRuns: drawChance(random, 0.4),
  };
}
