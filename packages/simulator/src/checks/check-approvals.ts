/**
 * The promises of a run that waits: each segment takes effect once, and its wait takes one value (ADR 38).
 */
import type { EffectsEntry } from '../history/controller-entries.ts';
import type { SimHistory } from '../history/history.ts';
import type { Scenario } from '../schedule/scenario.ts';
import { type ApproveStep, dueNameOf } from '../schedule/service-steps.ts';
import { effectOf } from './check-accepted.ts';
import type { Violation } from './violation.ts';

export function checkApprovals(history: SimHistory, { clients }: Scenario): readonly Violation[] {
  const effects = history.find((entry) => entry.kind === 'effects');
  if (effects === undefined) return [];
  return clients
    .flat()
    .filter((step) => step.do === 'approve')
    .flatMap((step) => [...wrongEffects(step, history, effects), ...wrongStatuses(step, history)])
    .map((sentence) => ({ kind: 'waiting-run', sentence }));
}

function wrongEffects(
  { name, resumesAfterMs }: ApproveStep,
  history: SimHistory,
  effects: EffectsEntry,
): readonly string[] {
  const answered = history
    .filter((entry) => entry.kind === 'requested')
    .filter((one) => one.name === name && one.outcome === 'ok');
  const taken = answered.filter(({ what }) => what === 'resume').map(({ version }) => version);
  const before = effectOf(effects, `${name}/before`);
  const timedOut = effectOf(effects, `${name}/after`);
  const resumed = resumesAfterMs.map((_, at) =>
    effectOf(effects, dueNameOf(`${name}/after`, `${at}`)),
  );
  const after = [timedOut, ...resumed].reduce((sum, { count }) => sum + count, 0);
  const isOnce = before.count === after && (after === 1 || after + answered.length === 0);
  return [
    ...(isOnce
      ? []
      : [
          `${name} has taken effect ${before.count} times before its wait, and ${after} times after`,
        ]),
    ...[before, timedOut, ...resumed].flatMap(({ torn }) => torn),
    ...taken
      .filter((at) => resumed[at ?? -1]?.count !== 1)
      .map((at) => `${name} has taken the value ${at}, and has not gone on with it`),
  ];
}

const wrongStatuses = ({ name }: ApproveStep, history: SimHistory): readonly string[] =>
  history
    .filter((entry) => entry.kind === 'looked-up')
    .filter((one) => one.name === name && one.status !== 'succeeded')
    .filter(({ status, isLast }) => isLast || (status !== 'running' && status !== 'suspended'))
    .map(
      ({ run, status = 'not found', output = '' }) => `${name} as ${run} is ${status} ${output}`,
    );
