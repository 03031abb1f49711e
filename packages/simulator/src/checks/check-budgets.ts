/**
 * The rules of a full queue (docs/operating/operations.md#budgets). All others hold meanwhile, as with a full
 * history.
 */
import type { SimHistory } from '../history/history.ts';
import type { Scenario } from '../schedule/scenario.ts';
import { type Meet, UNCOUNTED } from './promises.ts';
import type { Violation } from './violation.ts';

export function checkBudgets(
  history: SimHistory,
  { budgets }: Scenario,
  meet: Meet = UNCOUNTED,
): readonly Violation[] {
  const { waitingMax = Infinity } = budgets?.queue ?? {};
  const requests = history.filter((entry) => entry.kind === 'requested');
  const wrong: string[] = [];
  for (const entry of history) {
    meet('all promises hold when the history has forgotten runs', entry.kind === 'history-full');
    if (
      entry.kind === 'waited' &&
      entry.failure?.type === 'overloaded' &&
      entry.waiting !== undefined
    ) {
      if (entry.waiting < waitingMax)
        wrong.push(
          `${entry.key} was refused for a full queue, in which ${entry.waiting} runs waited`,
        );
      meet('only a full queue refuses a 202');
    }
    if (entry.kind !== 'held-runs') continue;
    if (entry.gauge !== entry.waiting)
      wrong.push(`The queue has counted ${entry.gauge} runs while ${entry.waiting} waited`);
    meet(
      'held runs take room in the queue',
      entry.runs.some(({ heldBy }) => heldBy),
    );
    if (entry.waiting < 2 * waitingMax) continue;
    // A request with an idempotency key is sent twice, and meets the queue later than its look.
    const [request, again] = requests.filter(
      ({ name, what }) => name === entry.before && what === 'limited',
    );
    if (request?.isAccepted === true && again === undefined)
      wrong.push(`${request.name} was accepted while ${entry.waiting} runs waited in the queue`);
  }
  return wrong.map((sentence) => ({ kind: 'queue-budget', sentence }));
}
