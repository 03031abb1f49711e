/**
 * Checks the history that clients observe while processes are killed, with the independent checkers.
 */
import { writeFile } from 'node:fs/promises';
import { checkHistory, parseHistory } from '@stormglass/checker';
import { allLevels, type ConsistencyLevel } from '@stormglass/core';
import { expect, test } from '../fixtures/contract-fixture.ts';
import { historyOf } from './faults/history-of.ts';
import { recordRun, type RecordedInvocation, type Fault } from './faults/record-run.ts';
import { USUAL_PROBES } from '../drivers/server-process.ts';
import { SEED } from './seed.ts';

const FAULTS: readonly Fault[] = ['worker killed', 'worker paused', 'everything killed'];

const ANSWERED_MIN = 6;

test.use({ serverEnv: USUAL_PROBES });

const answeredAt = (level: ConsistencyLevel, invocations: readonly RecordedInvocation[]): number =>
  invocations.filter(
    (invocation) => invocation.level === level && invocation.outcome.status === 'ok',
  ).length;

test('every level keeps its promises while workers are killed and the server starts again', async ({
  ownServer,
}) => {
  let injected = 0;
  const run = await recordRun(ownServer, {
    seed: SEED,
    levels: allLevels,
    clientsPerLevel: 1,
    durationMs: 30_000,
    faultEveryMs: 1_000,
    isEnough: ({ invocations, faults }) =>
      FAULTS.every((fault) => faults.has(fault)) &&
      allLevels.every((level) => answeredAt(level, invocations) >= ANSWERED_MIN),
    nextFault: () => {
      const fault = FAULTS[injected % FAULTS.length];
      injected += 1;
      return fault ?? 'worker killed';
    },
  });
  // No seed repeats a run of real processes, so a failed one leaves its history behind.
  const text = JSON.stringify(historyOf(run));
  await writeFile(test.info().outputPath('history.json'), text);
  const history = parseHistory(text);
  expect(checkHistory(history).map(({ sentence }) => sentence)).toEqual([]);
  expect([...run.faults.keys()].toSorted()).toEqual([...FAULTS].toSorted());
  for (const level of allLevels) {
    expect(answeredAt(level, run.invocations), level).toBeGreaterThanOrEqual(ANSWERED_MIN);
  }
  expect(run.invocations.filter(({ outcome }) => outcome.status === 'unknown')).toEqual([]);
});
