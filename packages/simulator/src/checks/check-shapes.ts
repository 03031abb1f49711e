/**
 * The promise of a run's keyed requests (docs/reference/effects.md): no ledger is wrong without an entry
 * for its host, and no entry stands for requests that are all accounted for. The ledger of the service
 * decides, so the rules know no shapes.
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
import { SHOP_URLS } from '../world/shop.ts';
import { type Meet, UNCOUNTED } from './promises.ts';
import type { Violation } from './violation.ts';

const STOPPED = 'retry-does-not-fit';
const OWN_OUTCOMES = new Set([
  'succeeded',
  'function-failed',
  'too-many-rounds',
  'cancelled',
  STOPPED,
]);

/** The first run of a step and its retries. */
interface Family {
  readonly step: ShapeStep;
  /** Oldest first. */
  readonly runs: readonly { id: InvocationId; outcome: string; isMarked: boolean }[];
  readonly arrived: readonly ChargeEntry[];
  /** Whether the request's segment had ended before its outcome came, as when another item fails the run. */
  readonly isLate: (request: ChargeEntry) => boolean;
  readonly committed: readonly CommittedRequest[];
  /** The hosts of its last run's entries at rest. Absent if that run has failed, or is forgotten. */
  readonly entries: readonly string[] | undefined;
  /** A server has died, or a machine has met a fault, so the outcome of a request may be unknown. */
  readonly wasInterrupted: boolean;
}

type Wrong = readonly [kind: string, what: string];

const hostOf = (item: string): string => item.split('/')[2] ?? '';

/** The rules of payments judge the marks for requests without a key. */
const KEYLESS_HOST = hostOf(SHOP_URLS.tokens);

/** A server error does not say whether the service has acted. */
const hasAnswer = ({ receipt, status = 503 }: CommittedRequest): boolean =>
  receipt !== undefined || status < 500;

/** Whether the two call names first differ in a node whose later try has the first of the calls. */
function isInLaterTry(call: string, other: string): boolean {
  const [own = [], others = []] = [call, other].map((name) => name.split(/(?=[/[])/u));
  const at = own.findIndex((part, index) => part !== others[index]);
  const [node, retry = '0'] = own[at]?.split('~') ?? [];
  const [otherNode, otherRetry = '0'] = others[at]?.split('~') ?? [];
  return node === otherNode && Number(retry) > Number(otherRetry);
}

function* ledger(family: Family): Iterable<Wrong> {
  const { entries, arrived, committed } = family;
  if (entries === undefined) return;
  const isReported = (item: string): boolean => entries.includes(hostOf(item));
  const acts = Map.groupBy(
    arrived.filter(({ hasActed }) => hasActed === true),
    ({ item }) => item,
  );
  // A node's `retry` around a checkpoint commits a request again, which is still one request.
  const isRepeatedLater = ({ call, receipt, run }: CommittedRequest): boolean =>
    committed.some(
      (other) => other.receipt === receipt && other.run !== run && isInLaterTry(other.call, call),
    );
  const answered = committed.filter((one) => one.receipt !== undefined && !isRepeatedLater(one));
  const byItem = Map.groupBy(answered, ({ item }) => item);
  const serviceOf = (item: string): string => item.slice(0, item.indexOf(' '));
  // A program that commits two requests under one key of its own has asked the service to ignore one.
  const sharesKey = ({ key, item }: CommittedRequest): boolean =>
    committed.some(
      (other) =>
        other.key === key && other.item !== item && serviceOf(other.item) === serviceOf(item),
    );
  for (const [item, requests] of byItem) {
    if (isReported(item) || requests.some(sharesKey)) continue;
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
  for (const item of acts.keys())
    if (!isReported(item) && !committed.some((one) => one.item === item && hasAnswer(one)))
      yield ['stray-charge', `has had ${item} done, and has not committed it`];
}

/** By default, `cloud.invocation.key` leaves with a second request only if a person has said so. */
function* stopsMismatchedRequests({ step, runs, arrived }: Family): Iterable<Wrong> {
  const first = runs[0]?.id;
  if (step.onMismatch === 'send' || first === undefined) return;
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

/** Whether the sender has to take it that the service may have acted on this request. */
function mayHaveActed({ status, course }: ChargeEntry): boolean {
  if (course !== undefined) return course !== 'not connected';
  return status === undefined || status < 400 || status >= 500;
}

/** Whether the requests to one host show why a person should look at them. */
function hasCause(family: Family, host: string): boolean {
  const arrived = family.arrived
    .filter(({ item }) => hostOf(item) === host)
    // A failure waits for no service, so for the run such a request has received no answer.
    .map((one) => (family.isLate(one) ? { ...one, status: undefined, course: undefined } : one));
  const committed = family.committed.filter(({ item }) => hostOf(item) === host);
  const { idempotencyKeys, runs } = family.step;
  const lastRun = family.runs.at(-1)?.id;
  const done = arrived.filter(
    (one) => mayHaveActed(one) && (one.status !== 503 || segmentOfId(one.run).run !== lastRun),
  );
  const isAccountedFor = ({ item, idempotencyKey: key, receipt }: ChargeEntry): boolean =>
    committed.some(
      (charge) =>
        charge.item === item &&
        hasAnswer(charge) &&
        (charge.key === key || (receipt !== undefined && charge.receipt === receipt)),
    );
  const sharesKey = (charge: ChargeEntry): boolean =>
    arrived.some(
      (other) => other.idempotencyKey === charge.idempotencyKey && other.item !== charge.item,
    );
  const isRepeatedInDoubt = (charge: ChargeEntry): boolean =>
    charge.status !== 200 &&
    (charge.status !== 503 ||
      done.some((other) => other.idempotencyKey === charge.idempotencyKey)) &&
    arrived.some(
      (other) => other.item === charge.item && other.idempotencyKey !== charge.idempotencyKey,
    );
  const hasOtherResponse = ({ key, item, receipt }: CommittedRequest): boolean =>
    receipt !== undefined &&
    !arrived.some((one) => one.idempotencyKey === key && one.item === item);
  return (
    done.some((one) => !isAccountedFor(one) || sharesKey(one)) ||
    arrived.some(isRepeatedInDoubt) ||
    ((idempotencyKeys !== 'drawn' || runs.some(({ sends }) => sends)) &&
      committed.some(hasOtherResponse))
  );
}

function* marksTruly(family: Family): Iterable<Wrong> {
  // A fault may come between an intent and its request, which the service then never sees.
  if (family.wasInterrupted) return;
  for (const host of family.entries ?? [])
    if (host !== KEYLESS_HOST && !hasCause(family, host))
      yield ['false-mark', `has an entry for ${host}, whose requests are all accounted for`];
}

function* reachesPerson({ runs, entries }: Family): Iterable<Wrong> {
  if (entries?.length === 0 && runs.at(-1)?.isMarked === true)
    yield ['unseen-mark', 'is marked, and not in To do'];
}

const isParallel = (shape: Shape): boolean =>
  ('isParallel' in shape && shape.isParallel) || (shape.kind === 'list' && shape.concurrency > 1);

const retriesAroundWait = (shape: Shape): boolean =>
  shape.hasRetry === true &&
  allShapesIn(shape).some((one) => one.kind === 'wait' || (one.kind === 'rounds' && one.waits));

/**
 * [SIM47] Whether a request without a usable response may have stayed open behind a wait, while a parallel
 * call made an equal request under its own `cloud.invocation.key`.
 */
function mayMeetOpenRequest({ step: { shape, runs }, arrived, isLate }: Family): boolean {
  const { customers: [list = []] = [], keys = '' } = runs[0] ?? {};
  const twice = list.filter((customer, at) => list.indexOf(customer) !== at);
  return (
    keys.startsWith('call') &&
    allShapesIn(shape).some((one) => isParallel(one) && allShapesIn(one).some(retriesAroundWait)) &&
    arrived.some(
      (one) =>
        (isLate(one) || (one.status !== 200 && mayHaveActed(one))) &&
        twice.some((customer) => one.item.includes(JSON.stringify(customer))),
    )
  );
}

/** Whether every try of every run makes the same requests, and a service can tell each repeat. */
function isOrdinary({ step, wasInterrupted, arrived, isLate }: Family): boolean {
  const { shape, runs, faults, onMismatch, idempotencyKeys, takesNumbers = false } = step;
  const shapes = allShapesIn(shape);
  const lists = new Set(runs.flatMap(({ customers }) => customers.map(String)));
  const [keys, ...otherKeys] = new Set(runs.map((run) => run.keys));
  if (lists.size > 1 || otherKeys.length > 0) return false;
  // The shop draws these keys without the run's seed, so only their author can say that they are random.
  if (keys === 'drawn' && idempotencyKeys === undefined) return false;
  if (runs.some(({ isRolledBack }) => isRolledBack)) return false;
  // What a handled failure drops comes again only in a further round, and only under a key of one's own.
  const hasOwnKeys = keys === 'id' || keys === 'id only in key';
  const drops = (candidate: Shape): boolean =>
    candidate.kind === 'handled'
      ? candidate.by === 'edge' || !hasOwnKeys || takesNumbers
      : 'goesOn' in candidate && candidate.goesOn === true;
  const mayFail =
    faults.length > 0 || runs.some(({ failsAt, throwsAt = 0 }) => failsAt + throwsAt > 0);
  if (mayFail && shapes.some(drops)) return false;
  // Parallel calls take their numbers in any order.
  if (takesNumbers && shapes.some(isParallel)) return false;
  // A node's `retry` takes new numbers for what a checkpoint has committed.
  if (takesNumbers && shapes.some(retriesAroundWait)) return false;
  // A `retry` repeats a rejected request. A fault may hide that outcome, and the next attempt need no retry.
  const hasLostOutcome = wasInterrupted || arrived.some(isLate);
  if (step.correctsBody === true && hasLostOutcome && shapes.some((one) => one.hasRetry))
    return false;
  // A further round has another key, and takes another number.
  const hasRounds = shapes.some(
    (candidate) => candidate.kind === 'pay' && candidate.onFault === 'round',
  );
  if (hasRounds && faults.length > 0 && (!hasOwnKeys || takesNumbers)) return false;
  // A key that is drawn for each try helps only where the default lends it the first request's response.
  const isCancelled = runs.some(({ cancelsAfterMs }) => cancelsAfterMs !== undefined);
  const isLent = onMismatch !== 'send' && runs.every(({ sends }) => sends !== true);
  const mayBeUnknown =
    hasLostOutcome || isCancelled || faults.length > 0 || shapes.some(isParallel);
  return keys !== 'drawn' || (isLent && !mayBeUnknown);
}

function* leavesOrdinaryRuns(family: Family): Iterable<Wrong> {
  const { step, runs, entries = [] } = family;
  const mayTimeOut = step.faults.some(([, fault]) => fault === 'no answer');
  for (const { outcome } of runs)
    if (!OWN_OUTCOMES.has(outcome) && !(mayTimeOut && outcome === 'timeout'))
      yield ['needless-failure', `has ended as ${outcome}`];
  if (!isOrdinary(family)) return;
  if (runs.some(({ outcome }) => outcome === STOPPED) && !mayMeetOpenRequest(family))
    yield ['needless-stop', 'was stopped, although nothing has changed'];
  if (runs.at(-1)?.outcome === 'succeeded' && entries.some((host) => host !== KEYLESS_HOST))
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
  meet(
    'a request that a handled failure has dropped gets an entry',
    runs.length === 1 && !family.wasInterrupted && (family.entries?.length ?? 0) > 0,
  );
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
  const ends = history.filter((entry) => entry.kind === 'judged');
  const isLate = ({ run, atUs, outcomeAtUs }: ChargeEntry): boolean =>
    ends.some((end) => end.run === run && atUs <= end.atUs && end.atUs <= outcomeAtUs);
  const wasInterrupted =
    history.some((entry) => entry.kind === 'crash' && entry.machine === CONTROL_MACHINE) ||
    machines?.faults.some(({ kind }) => kind !== 'worker crash') === true;
  return steps.flatMap((step) => {
    const { name } = step;
    const found = history.findLast((one) => one.kind === 'looked-up' && one.name === name);
    const entries = found?.kind === 'looked-up' ? (found.hosts ?? []) : undefined;
    // A mark that has gone with its server is none, so the ledger must be right without it.
    const isMarked = (id: InvocationId, outcome: string): boolean =>
      marked.has(id) && !(wasInterrupted && entries?.length === 0 && outcome !== 'function-failed');
    const family: Family = {
      step,
      wasInterrupted,
      isLate,
      entries,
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
    const wrong = [
      ledger,
      marksTruly,
      stopsMismatchedRequests,
      reachesPerson,
      leavesOrdinaryRuns,
    ].flatMap((rule) => [...rule(family)]);
    return wrong.map(([kind, what]) => ({
      kind,
      sentence: `${name} ${what}: ${describeShape(step.shape)}`,
    }));
  });
}
