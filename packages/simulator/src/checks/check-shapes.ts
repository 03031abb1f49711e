/**
 * The promise of a run's keyed requests (docs/reference/effects.md): a run that ends green and unmarked has
 * made a service that remembers its keys act once for each keyed request that it committed. The ledger of the
 * service decides, so the rule knows no shapes.
 */
import { type InvocationId, segmentOfId } from '@stormglass/core';
import type { SimHistory } from '../history/history.ts';
import type { ChargeEntry } from '../history/service-entries.ts';
import { CONTROL_MACHINE, type Scenario } from '../schedule/scenario.ts';
import {
  allShapesIn,
  type CommittedRequest,
  committedPrefixOf,
  describeShape,
  type Shape,
  type ShapeStep,
} from '../schedule/shape-step.ts';
import { type Meet, UNCOUNTED } from './promises.ts';
import type { Violation } from './violation.ts';

const STOPPED = 'retry-does-not-fit';
const OWN_OUTCOMES = new Set(['succeeded', 'function-failed', 'cancelled', STOPPED]);

/** The first run of a step and its retries. */
interface Family {
  readonly step: ShapeStep;
  /** Oldest first. */
  readonly runs: readonly { id: InvocationId; outcome: string; isMarked: boolean }[];
  readonly arrived: readonly ChargeEntry[];
  readonly committed: readonly CommittedRequest[];
  /** Its last run has succeeded, and is not in *To do* at rest. */
  readonly isSettled: boolean;
  /** A server has died, or a machine has met a fault, so the outcome of a request may be unknown. */
  readonly wasInterrupted: boolean;
}

type Wrong = readonly [kind: string, what: string];

/** Whether a person has been told by the run of this segment, or by a later one. */
function isMarkedFrom({ runs }: Family, segment: InvocationId): boolean {
  const first = runs.findIndex(({ id }) => id === segmentOfId(segment).run);
  return runs.slice(first).some(({ isMarked }) => isMarked);
}

function* ledger(family: Family): Iterable<Wrong> {
  const { runs, arrived, committed } = family;
  if (runs.at(-1)?.outcome !== 'succeeded') return;
  const acts = Map.groupBy(
    arrived.filter(({ hasActed }) => hasActed === true),
    ({ item }) => item,
  );
  // A node's `retry` around a checkpoint commits a request again, which is still one request.
  const isRepeat = ({ isRetried, receipt, run }: CommittedRequest): boolean =>
    isRetried === true &&
    committed.some(
      (other) => other.receipt === receipt && other.run !== run && other.isRetried !== true,
    );
  const answered = committed.filter((one) => one.receipt !== undefined && !isRepeat(one));
  const byItem = Map.groupBy(answered, ({ item }) => item);
  const serviceOf = (item: string): string => item.slice(0, item.indexOf(' '));
  // A program that commits two requests under one key of its own has asked the service to ignore one.
  const sharesKey = ({ key, item }: CommittedRequest): boolean =>
    committed.some(
      (other) =>
        other.key === key && other.item !== item && serviceOf(other.item) === serviceOf(item),
    );
  for (const [item, requests] of byItem) {
    if (requests.some((one) => isMarkedFrom(family, one.run) || sharesKey(one))) continue;
    const wanted = new Set(requests.map(({ key }) => key)).size;
    const made = acts.get(item)?.map(({ receipt }) => receipt) ?? [];
    const got = new Set(requests.map(({ receipt }) => receipt));
    if (made.length !== wanted)
      yield [
        'wrong-charge',
        `has committed ${item} under ${wanted} keys, which was done ${made.length} times`,
      ];
    else if (got.size !== wanted || made.some((receipt) => !got.has(receipt)))
      yield ['wrong-charge', `has committed ${item} with the receipt of another request`];
  }
  for (const [item, made] of acts)
    if (
      committed.every((one) => one.item !== item) &&
      !made.every(({ run }) => isMarkedFrom(family, run))
    )
      yield ['stray-charge', `has had ${item} done, and has not committed it`];
}

/** In the edition, `cloud.invocation.key` leaves with a second request only if a person has said so. */
function* stopsMisfits({ step, runs, arrived }: Family): Iterable<Wrong> {
  const first = runs[0]?.id;
  if (step.edition === undefined || first === undefined) return;
  const sending = new Set(
    runs.filter((_, at) => (step.runs[at] ?? step.runs.at(-1))?.sends).map(({ id }) => id),
  );
  for (const { idempotencyKey: key, item, receipt, status, run } of arrived) {
    if (key?.startsWith(first) !== true || sending.has(segmentOfId(run).run)) continue;
    const act = arrived.find((one) => one.hasActed === true && one.receipt === receipt);
    if (status === 422 || (act !== undefined && act.item !== item))
      yield ['misfit-sent', `has sent ${item} under the key of another request`];
  }
}

function* reachesPerson({ runs, isSettled }: Family): Iterable<Wrong> {
  if (isSettled && runs.at(-1)?.isMarked === true)
    yield ['unseen-mark', 'is marked, and not in To do'];
}

const isParallel = (shape: Shape): boolean =>
  ('isParallel' in shape && shape.isParallel) || (shape.kind === 'list' && shape.concurrency > 1);

/** Whether every try of every run makes the same requests, and a service can tell each repeat. */
function isOrdinary({ step, wasInterrupted }: Family): boolean {
  const { shape, runs, faults, edition, takesNumbers = false } = step;
  const shapes = allShapesIn(shape);
  const lists = new Set(runs.flatMap(({ customers }) => customers.map(String)));
  const [keys, ...otherKeys] = new Set(runs.map((run) => run.keys));
  if (lists.size > 1 || otherKeys.length > 0) return false;
  // Parallel calls take their numbers in any order.
  if (takesNumbers && shapes.some(isParallel)) return false;
  // A node's `retry` takes new numbers for what a checkpoint has committed.
  const waits = (one: Shape): boolean =>
    one.kind === 'wait' || (one.kind === 'rounds' && one.waits);
  if (takesNumbers && shapes.some((one) => one.hasRetry === true && allShapesIn(one).some(waits)))
    return false;
  // A further round has another key, and takes another number.
  const hasRounds = shapes.some((one) => one.kind === 'pay' && one.onFault === 'round');
  if (hasRounds && faults.length > 0 && (keys !== 'id' || takesNumbers)) return false;
  // A key that is drawn anew helps only where the edition lends it the first request's response.
  const isCancelled = runs.some(({ cancelsAfterMs }) => cancelsAfterMs !== undefined);
  const isLent = edition !== undefined && runs.every(({ sends }) => sends !== true);
  const mayBeUnknown =
    wasInterrupted || isCancelled || faults.length > 0 || shapes.some(isParallel);
  return keys !== 'drawn' || (isLent && !mayBeUnknown);
}

function* leavesOrdinaryRuns(family: Family): Iterable<Wrong> {
  const { runs, wasInterrupted } = family;
  for (const { outcome } of runs)
    if (!OWN_OUTCOMES.has(outcome)) yield ['needless-failure', `has ended as ${outcome}`];
  if (!isOrdinary(family)) return;
  if (runs.some(({ outcome }) => outcome === STOPPED))
    yield ['needless-stop', 'was stopped, although nothing has changed'];
  const last = runs.at(-1);
  if (last?.outcome === 'succeeded' && last.isMarked && !wasInterrupted)
    yield ['needless-mark', 'is marked, although nothing has changed'];
}

function noteCases(family: Family, meet: Meet): void {
  const { runs, arrived, committed } = family;
  const last = runs.at(-1);
  const isGreen = last?.outcome === 'succeeded' && !last.isMarked && committed.length > 0;
  const hasRepeated = new Set(arrived.map(({ run }) => segmentOfId(run).run)).size > 1;
  const isUsual = isOrdinary(family);
  meet(
    'a green retry over changed data has acted once for each request',
    isGreen && hasRepeated && !isUsual,
  );
  meet('an ordinary retry is neither stopped nor marked', isGreen && hasRepeated && isUsual);
  meet('a run whose requests do not fit is marked', last?.outcome === 'succeeded' && last.isMarked);
  meet(
    'a run whose requests do not fit is stopped',
    runs.some(({ outcome }) => outcome === STOPPED),
  );
}

export function checkShapes(
  history: SimHistory,
  { clients, machines }: Pick<Scenario, 'clients' | 'machines'>,
  meet: Meet = UNCOUNTED,
): readonly Violation[] {
  const steps = clients.flat().filter((step) => step.do === 'shape');
  const effects = history.find((entry) => entry.kind === 'effects');
  if (steps.length === 0 || effects === undefined) return [];
  const marked = new Set(
    history.flatMap((entry) => (entry.kind === 'marked' ? segmentOfId(entry.run).run : [])),
  );
  const wasInterrupted =
    history.some((entry) => entry.kind === 'crash' && entry.machine === CONTROL_MACHINE) ||
    machines?.faults.some(({ kind }) => kind !== 'worker crash') === true;
  return steps.flatMap((step) => {
    const { name } = step;
    const isSettled = history.some(
      (one) => one.kind === 'looked-up' && one.name === name && one.needsPerson !== true,
    );
    // A mark that has gone with its server is none, so the ledger must be right without it.
    const isMarked = (id: InvocationId, outcome: string): boolean =>
      marked.has(id) && !(wasInterrupted && isSettled && outcome === 'succeeded');
    const family: Family = {
      step,
      wasInterrupted,
      isSettled,
      runs: history
        .filter((entry) => entry.kind === 'billed')
        .filter((entry) => entry.name === name)
        .map(({ run: id, outcome }) => ({ id, outcome, isMarked: isMarked(id, outcome) })),
      arrived: history
        .filter((entry) => entry.kind === 'charge')
        .filter((one) => one.name === name),
      committed: [...effects.values].flatMap(([key, text]): CommittedRequest[] =>
        key.startsWith(committedPrefixOf(name)) ? [JSON.parse(text)] : [],
      ),
    };
    noteCases(family, meet);
    const wrong = [ledger, stopsMisfits, reachesPerson, leavesOrdinaryRuns].flatMap((rule) => [
      ...rule(family),
    ]);
    return wrong.map(([kind, what]) => ({
      kind,
      sentence: `${name} ${what}: ${describeShape(step.shape)}`,
    }));
  });
}
