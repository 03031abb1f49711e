/**
 * Judges moves, holds and failure triggers by what the runs of a deployed DAG have called and committed
 * (docs/internals/runs.md#moves, docs/internals/runs.md#holds,
 * docs/internals/runs.md#failure-triggers).
 */
import type { RequestedEntry } from '../history/controller-entries.ts';
import type { SimHistory } from '../history/history.ts';
import { deployKeyOf, type DeployStep, type SeenByLast } from '../schedule/deploy-step.ts';
import { exitNameOf } from '../schedule/exit-step.ts';
import type { Scenario } from '../schedule/scenario.ts';
import { hasChangedController } from './check-accepted.ts';
import { type Meet, UNCOUNTED } from './promises.ts';
import type { Violation } from './violation.ts';

/** A minute, less what the clocks of two controllers may differ by. */
const ALERT_US_MIN = 58_000_000;

interface Facts {
  readonly history: SimHistory;
  readonly step: DeployStep;
  readonly values: ReadonlyMap<string, string>;
  readonly meet: Meet;
}

const requestsOf = ({ history }: Facts, what: RequestedEntry['what'], name: string) =>
  history
    .filter((one) => one.kind === 'requested')
    .filter((one) => one.what === what && one.name === name);

const isOk = ({ outcome, isAccepted }: RequestedEntry): boolean =>
  outcome === 'ok' && isAccepted !== false;

const callsOf = ({ history }: Facts, name: string) =>
  history.filter((one) => one.kind === 'service-call').filter((one) => one.name === name);

function* wrongMoves(facts: Facts, name: string, fails: boolean): Generator<string> {
  const { values, step, meet } = facts;
  if (!requestsOf(facts, 'deployed run', name).some((request) => request.outcome === 'ok')) return;
  const [first, last] = (['first', 'last'] as const).map((part) =>
    Number(values.get(deployKeyOf(name, part)) ?? 0),
  );
  const seen: Partial<SeenByLast> = JSON.parse(values.get(deployKeyOf(name, 'seen')) ?? '{}');
  const links = requestsOf(facts, 'link', name);
  const moved = requestsOf(facts, 'move', name).find(isOk);
  const mustShip = !fails || requestsOf(facts, 'deployed retry', name).some(isOk);
  if (first !== 1 || (last ?? 0) > 1 || (mustShip && last !== 1))
    yield `has committed its first node ${first} times, and its last ${last} times`;
  if (moved !== undefined && last === 1 && seen.version !== 2)
    yield 'was moved, and has continued with the old DAG';
  if (links.some(({ outcome }) => outcome === 'unknown-node'))
    yield 'does not answer to the first path of its wait';
  if (!fails && links.some(isOk) && seen.answer !== 'yes') yield 'has lost the value of its resume';
  const resumed = links.find(isOk);
  meet('a moved run continues with the new DAG', moved !== undefined && last === 1);
  meet(
    'a renamed wait answers to its old path',
    step.isRenamed && moved !== undefined && resumed !== undefined && moved.atUs <= resumed.sinceUs,
  );
}

function* wrongHolds(facts: Facts, name: string): Generator<string> {
  const { history, step, meet } = facts;
  const fromUs = requestsOf(facts, 'hold', step.name).find(isOk)?.atUs ?? Infinity;
  const untilUs = requestsOf(facts, 'unhold', step.name)[0]?.sinceUs ?? Infinity;
  const isOnHold = (atUs: number): boolean => fromUs <= atUs && atUs < untilUs;
  const [accept] = requestsOf(facts, 'deployed run', name);
  const seen = history
    .filter((one) => one.kind === 'looked-up')
    .find((one) => one.name === name && one.status === 'suspended' && isOnHold(one.atUs));
  const isNew = accept !== undefined && isOnHold(accept.sinceUs);
  const stopped = isNew ? ['first', 'last'] : seen === undefined ? [] : ['last'];
  for (const part of stopped)
    if (callsOf(facts, `${name}/${part}`).some(({ atUs }) => isOnHold(atUs)))
      yield `has called its ${part} node on hold`;
  const [link] = requestsOf(facts, 'link', name);
  const [, , deadlineMs = Infinity] = seen?.waits?.[0] ?? [];
  const isInTime =
    seen !== undefined && link !== undefined && seen.atUs <= link.sinceUs && isOnHold(link.atUs);
  if (isInTime && deadlineMs !== Infinity && link.outcome === 'already-resumed')
    yield 'has timed out on hold';
  meet('no segment begins on hold', stopped.length > 0);
  meet(
    'a hold outlives its controller',
    stopped.length > 0 && hasChangedController(history, fromUs, untilUs),
  );
  meet(
    'no wait times out on hold',
    isInTime && isOk(link) && link.sinceUs - seen.atUs > step.timeoutMs * 1_000,
  );
}

function* wrongAlerts(facts: Facts): Generator<string> {
  const { step, values, meet } = facts;
  const accepts = step.runs.flatMap(({ fails }, index) =>
    fails ? [requestsOf(facts, 'deployed run', exitNameOf(step.name, index))] : [],
  );
  const least = accepts.filter((own) => own.some(({ outcome }) => outcome === 'ok')).length;
  const most = accepts.filter((own) => own.length > 0).length;
  const notified = Number(values.get(deployKeyOf(step.name, 'told')) ?? 0);
  if (notified < least || notified > most)
    yield `has told of ${notified} failures, and there were ${least} to ${most}`;
  const calls = callsOf(facts, step.name);
  const runs = new Set(calls.map(({ run }) => run)).size;
  const spanUs =
    (calls.at(-1)?.atUs ?? 0) - (requestsOf(facts, 'alert', step.name)[0]?.sinceUs ?? 0);
  if (runs > 1 && (runs - 1) * ALERT_US_MIN > spanUs)
    yield `has had ${runs} runs for one group in ${spanUs / 1e6} s`;
  meet('a failure trigger counts each failure once', least > 0);
  meet('a group has one run a minute', least > 1);
}

export function checkDeploys(
  history: SimHistory,
  { clients }: Pick<Scenario, 'clients'>,
  meet: Meet = UNCOUNTED,
): readonly Violation[] {
  const values = history.find((entry) => entry.kind === 'effects')?.values;
  if (values === undefined) return [];
  const found = (kind: string, name: string, sentences: Iterable<string>): Violation[] =>
    Array.from(sentences, (sentence) => ({ kind, sentence: `${name} ${sentence}` }));
  return clients
    .flat()
    .filter((step) => step.do === 'deploy')
    .flatMap((step) => {
      const facts = { history, step, values, meet };
      const ofRuns = step.runs.flatMap(({ fails }, index) => {
        const name = exitNameOf(step.name, index);
        return [
          ...found('move', name, wrongMoves(facts, name, fails)),
          ...found('hold', name, wrongHolds(facts, name)),
        ];
      });
      return [...ofRuns, ...found('alert', `The trigger ${step.name}`, wrongAlerts(facts))];
    });
}
