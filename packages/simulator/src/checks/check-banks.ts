/**
 * Checks that the runs of a bank are strictly serializable. The accounts at rest list the transfers in their
 * serial order, so each statement names its own place in that order.
 */
import type { RequestedEntry } from '../history/controller-entries.ts';
import type { SimHistory } from '../history/history.ts';
import {
  bankKeyOf,
  type BankRun,
  type BankStep,
  isWriting,
  lateNameOf,
  type Statement,
} from '../schedule/bank-step.ts';
import { exitNameOf } from '../schedule/exit-step.ts';
import type { Scenario } from '../schedule/scenario.ts';
import { calmRequestsIn } from './calm-requests.ts';
import { type Meet, UNCOUNTED } from './promises.ts';
import type { Violation } from './violation.ts';

/** After these a run may have committed or not. */
const OPEN_OUTCOMES = new Set(['unanswered', 'unavailable', 'stream-broken']);
/** A run that waits for the key `closed` reads it twice more after this time. */
const WAITS_US = 1_000_000;
/** A run that neither writes nor sends takes no lock in this many attempts. */
const LOCK_FREE_ATTEMPTS = 3;

interface Run extends BankRun {
  readonly request: RequestedEntry;
  readonly statements: readonly (Statement & { readonly atUs: number })[];
  readonly paymentsAtUs: readonly number[];
  readonly hasLocked: boolean;
}

const lengthOf = ({ accounts }: Statement): number => accounts[0]?.length ?? 0;

export function checkBanks(
  history: SimHistory,
  scenario: Pick<Scenario, 'clients' | 'network'>,
  meet: Meet = UNCOUNTED,
): readonly Violation[] {
  const values = history.find((entry) => entry.kind === 'effects')?.values;
  const steps = scenario.clients.flat().filter((step) => step.do === 'bank');
  if (values === undefined || steps.length === 0) return [];
  const isCalm = calmRequestsIn(history, scenario);
  return steps.flatMap((step) => {
    const [debits = [], credits = []] = (['debits', 'credits'] as const).map((part): string[] =>
      JSON.parse(values.get(bankKeyOf(step.name, part)) ?? '[]'),
    );
    const runs = runsOf(step, history);
    const closed = requestOf(step.name, history);
    const closedUs = closed?.outcome === 'ok' ? closed.atUs : Infinity;
    const isWhole = debits.join() === credits.join() && new Set(debits).size === debits.length;
    for (const run of runs) notePromises(run, runs, meet);
    return [
      ...(isWhole ? [] : [`${step.name} ends with [${debits.join()}] and [${credits.join()}]`]),
      ...runs.flatMap((run) =>
        [
          ...wrongOrder(run, runs, debits),
          ...wrongEffects(run, debits),
          ...wrongLocks(run),
          ...(isCalm(run.request) ? wrongWithoutFault(run, closedUs) : []),
        ].map((what) => `${run.request.name}, which ${run.manner}, ${what}`),
      ),
    ].map((sentence) => ({ kind: 'bank', sentence }));
  });
}

const requestOf = (name: string, history: SimHistory): RequestedEntry | undefined =>
  history.filter((entry) => entry.kind === 'requested').findLast((entry) => entry.name === name);

const runsOf = (step: BankStep, history: SimHistory): readonly Run[] =>
  step.runs.flatMap((run, index) => {
    const name = exitNameOf(step.name, index);
    const request = requestOf(name, history);
    const statements = history.flatMap((entry): Run['statements'] =>
      entry.kind === 'chunk' && entry.name === name
        ? [{ ...JSON.parse(entry.value), atUs: entry.atUs }]
        : [],
    );
    const paymentsAtUs = history.flatMap((entry) =>
      entry.kind === 'parcel' && entry.name === name ? entry.atUs : [],
    );
    const hasLocked = history.some(
      (entry) => entry.kind === 'queued-for-locks' && entry.holder === request?.run,
    );
    return request === undefined ? [] : [{ ...run, request, statements, paymentsAtUs, hasLocked }];
  });

function* wrongOrder(run: Run, runs: readonly Run[], order: readonly string[]): Iterable<string> {
  const { name, sinceUs } = run.request;
  const earlier = runs.flatMap(({ statements }) => statements.filter(({ atUs }) => atUs < sinceUs));
  const lengthAtStart = Math.max(0, ...earlier.map(lengthOf));
  let lengthBefore = lengthAtStart;
  for (const statement of run.statements) {
    const length = lengthOf(statement);
    if (statement.accounts.some((names) => names.join() !== order.slice(0, length).join()))
      yield `has shown ${JSON.stringify(statement.accounts)}, which the accounts never held`;
    if (length < lengthBefore)
      yield `has shown ${length} transfers after ${lengthBefore} were shown`;
    lengthBefore = length;
  }
  if (order.slice(0, lengthAtStart).includes(name))
    yield 'comes before a transfer that was shown before it began';
}

function* wrongEffects(run: Run, order: readonly string[]): Iterable<string> {
  const { manner, paymentsAtUs, statements } = run;
  const { name, outcome } = run.request;
  const hasCommitted = order.includes(name);
  const isEarly = manner === 'responds early';
  if (paymentsAtUs.length > 1) yield `has paid ${paymentsAtUs.length} times`;
  if (manner === 'flushes' && (outcome === 'ok' || hasCommitted)) yield 'was not refused';
  if (outcome === 'ok' && isWriting(manner) && !hasCommitted)
    yield 'has succeeded without its transfer';
  if (outcome === 'ok' && isEarly && !order.includes(lateNameOf(name)))
    yield 'has succeeded without its second transfer';
  const mayHaveCommitted = outcome === 'ok' || OPEN_OUTCOMES.has(outcome);
  if (hasCommitted && !mayHaveCommitted && !(isEarly && statements.length > 0))
    yield `has failed with ${outcome}, and left its transfer`;
}

function* wrongLocks({ manner, hasLocked, statements }: Run): Iterable<string> {
  const { attempts = Infinity } = statements.at(-1) ?? {};
  if (manner === 'audits' && hasLocked && attempts <= LOCK_FREE_ATTEMPTS)
    yield `has taken a lock in its first ${attempts} attempts`;
}

function* wrongWithoutFault(run: Run, closedUs: number): Iterable<string> {
  const { manner, request, statements } = run;
  const { isClosed, messages = 0 } = statements.at(-1) ?? {};
  if (request.outcome !== (manner === 'flushes' ? 'not-serializable' : 'ok'))
    yield `has ended with ${request.outcome} without a fault`;
  if (messages > 1) yield `has sent its message ${messages} times`;
  if (isClosed === false && closedUs < request.sinceUs + WAITS_US)
    yield 'has not seen the change that it waited for';
  if (manner === 'responds early' && statements.length < 2) yield 'has responded only at its end';
}

function notePromises(run: Run, runs: readonly Run[], meet: Meet): void {
  const { manner, request, statements, paymentsAtUs, workMs } = run;
  const [first] = statements;
  if (request.outcome !== 'ok' || first === undefined) return;
  const others = runs.filter((other) => other !== run);
  const wasOvertaken = others
    .flatMap((other) => other.statements)
    .some((other) => other.atUs < first.atUs && lengthOf(other) > lengthOf(first));
  const [paidUs = Infinity] = paymentsAtUs;
  const paysMeanwhile = (other: Run): boolean =>
    other.manner === manner &&
    other.paymentsAtUs.some((atUs) => atUs >= paidUs && atUs < paidUs + workMs * 1_000);
  const isContended = first.accounts.some((names) => names.length > 1);
  meet('a reader passes at an instant in the past', manner === 'audits' && wasOvertaken);
  meet('a run pays once before a contended write', manner === 'pays first' && isContended);
  meet(
    'a restart repeats the timestamp of a payment',
    manner === 'pays with a timestamp' && (first.attempts ?? 1) > 1,
  );
  meet(
    'runs that cannot write pay side by side',
    manner === 'pays and cannot write' && others.some(paysMeanwhile),
  );
  meet('a run sends before a contended write', manner === 'sends first' && isContended);
  meet(
    'runs that share their locks pay side by side',
    manner === 'pays under shared locks' && others.some(paysMeanwhile),
  );
  meet('a polling run sees a change', manner.startsWith('polls') && first.isClosed === true);
  meet(
    'a stream shows a transfer between two chunks',
    !isWriting(manner) && new Set(statements.map(lengthOf)).size > 1,
  );
  meet(
    'an early response follows its commit',
    manner === 'responds early' && statements.length > 1,
  );
}
