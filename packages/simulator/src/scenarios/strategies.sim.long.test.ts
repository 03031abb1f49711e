// The roles use replaced protocol decisions: a defective decision brings its anomaly back.
import {
  type ConsistencyLevel,
  correctedProtocol,
  decideRead,
  mergeSessions,
  NO_DEPENDENCIES,
  type ProtocolStrategies,
} from '@stormglass/core';
import { describe, expect, test } from 'vitest';
import { checkHistory } from '../checks/check-history.ts';
import { runSimulation } from '../run/run-simulation.ts';
import { drawScenario } from '../workload/workload.ts';

/** Reads are decided as at another level. */
const decidingAt = (level: ConsistencyLevel): ProtocolStrategies => ({
  ...correctedProtocol,
  decideRead: (input) => decideRead({ ...input, session: { ...input.session, level } }),
});

/** Conflicting branches are joined (row 11 of docs/internals/protocol.md#published-defects). */
const withoutConflicts: ProtocolStrategies = {
  ...correctedProtocol,
  mergeSessions: (sessions) => ({
    ...mergeSessions(sessions),
    conflicts: [],
    minimumVersions: NO_DEPENDENCIES,
  }),
};

const SCHEDULES_MAX = 400;
/** Few schedules show the defect at `causal`, so its search begins near one that does. */
const FIRST_SEED_AT_CAUSAL = 480;

/** The first schedule whose history breaks a rule. */
async function firstBroken(
  level: ConsistencyLevel,
  strategies: ProtocolStrategies,
): Promise<number | undefined> {
  const first = level === 'causal' ? FIRST_SEED_AT_CAUSAL : 1;
  for (let seed = first; seed < first + SCHEDULES_MAX; seed += 1) {
    const scenario = drawScenario(`${seed}`, level);
    const { history } = await runSimulation(`${seed}`, scenario, { strategies });
    if (checkHistory(history, scenario).length > 0) return seed;
  }
  return undefined;
}

describe('a replaced decision is found out by the check', () => {
  for (const [level, defect, strategies] of [
    ['repeatable-read', 'whatever is here is served', decidingAt('lww')],
    ['repeatable-read', 'no conflict at fan-in', withoutConflicts],
    ['causal', 'whatever is in the cut is served', decidingAt('multi-key-causal')],
    ['causal-cut', 'only forward checks', decidingAt('causal')],
    ['causal-cut', 'no conflict at fan-in', withoutConflicts],
  ] as const) {
    test(`${level}: ${defect}`, async () => {
      expect(await firstBroken(level, strategies)).toBeDefined();
    });
  }
});
