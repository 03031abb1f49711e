/**
 * Compares what has left the runs of an `exits` step with what they have committed
 * (docs/internals/runs.md#what-leaves-a-run).
 */
import { UNCONFIRMED_COMMIT } from '@stormglass/runtime';
import type { EffectsEntry, RequestedEntry } from '../history/controller-entries.ts';
import type { SimHistory } from '../history/history.ts';
import { exitKeyOf, exitNameOf, type ExitStep } from '../schedule/exit-step.ts';
import type { Scenario } from '../schedule/scenario.ts';
import { calmRequestsIn } from './calm-requests.ts';
import { type Meet, UNCOUNTED } from './promises.ts';
import type { Violation } from './violation.ts';

/** After these a synchronous run may have committed or not, and a retry may have begun or not. */
const OPEN_OUTCOMES = new Set(['unanswered', 'unavailable']);

interface Facts {
  readonly effects: EffectsEntry;
  /** Whether no fault was near while the request was open. */
  readonly isCalm: (request: RequestedEntry) => boolean;
  readonly hasFaults: boolean;
  readonly meet: Meet;
}

export function checkExits(
  history: SimHistory,
  { clients, network }: Pick<Scenario, 'clients' | 'network'>,
  meet: Meet = UNCOUNTED,
): readonly Violation[] {
  const effects = history.find((entry) => entry.kind === 'effects');
  if (effects === undefined) return [];
  const isCalm = calmRequestsIn(history, { network });
  const hasFaults =
    (network.lossShare ?? 0) > 0 || history.some(({ kind }) => kind === 'disturbance');
  return clients
    .flat()
    .filter((step) => step.do === 'exits')
    .flatMap((step) => violationsOfStep(step, history, { effects, isCalm, hasFaults, meet }));
}

/** `ok`, the type of its failure, or `unanswered`. */
function outcomeOf(
  history: SimHistory,
  request: RequestedEntry | undefined,
): { outcome: string; isAccepted: boolean; isUnconfirmed?: boolean } {
  if (request?.isAccepted !== true)
    return { outcome: request?.outcome ?? 'unanswered', isAccepted: false };
  const { status = 'missing', output = '' } =
    history
      .filter((entry) => entry.kind === 'looked-up')
      .findLast((one) => one.name === request.name) ?? {};
  const type = /"type":"([^"]+)"/u.exec(output)?.[1];
  const isUnconfirmed = output.includes(UNCONFIRMED_COMMIT.detail);
  return {
    outcome: status === 'succeeded' ? 'ok' : (type ?? status),
    isAccepted: true,
    isUnconfirmed,
  };
}

/**
 * The outcome of the last request for a retry (SIM46). `sendRetry` records `invocation-not-found` from a full
 * history as `ok`, which does not tell whether an earlier request without an answer has started a retry.
 */
function outcomeOfRetries(history: SimHistory, requests: readonly RequestedEntry[]): string {
  const outcomes = requests.filter(({ what }) => what === 'retry').map(({ outcome }) => outcome);
  const last = outcomes.at(-1) ?? 'none';
  const first = requests.find(({ what }) => what === 'exits');
  const knowsRetry = history.some(
    (entry) => entry.kind === 'looked-up' && entry.name === first?.name && entry.run !== first.run,
  );
  const mayBeForgotten =
    last === 'ok' && !knowsRetry && history.some(({ kind }) => kind === 'history-full');
  return mayBeForgotten ? (outcomes.find((outcome) => OPEN_OUTCOMES.has(outcome)) ?? last) : last;
}

function violationsOfStep(
  step: ExitStep,
  history: SimHistory,
  { effects, isCalm, hasFaults, meet }: Facts,
): readonly Violation[] {
  const violations: Violation[] = [];
  const countIn = (part: 'credits' | 'usage', name: string): number =>
    (effects.values.get(exitKeyOf(step.name, part)) ?? '').split(JSON.stringify(name)).length - 1;
  const hasLostMachine = history.some(({ kind }) => kind === 'machine-end');
  for (const [index, run] of step.runs.entries()) {
    const name = exitNameOf(step.name, index);
    const broken = (kind: string, what: string): void =>
      void violations.push({ kind, sentence: `${name} ${what}` });
    const requests = history
      .filter((entry) => entry.kind === 'requested')
      .filter((entry) => entry.name === name);
    const request = requests.find(({ what }) => what === 'exits');
    const retry = outcomeOfRetries(history, requests);
    const { outcome, isAccepted, isUnconfirmed } = outcomeOf(history, request);
    const wasCalm = !isAccepted && request !== undefined && isCalm(request);
    const [credits, usage] = [countIn('credits', name), countIn('usage', name)];
    const handled = Number(effects.values.get(exitKeyOf(name, 'handled')) ?? 0);
    const parcels = history.filter((entry) => entry.kind === 'parcel' && entry.name === name);
    const chunks = history.filter((entry) => entry.kind === 'chunk' && entry.name === name);
    const calls = history
      .filter((entry) => entry.kind === 'service-call')
      .filter((entry) => entry.name === name);
    const firstExit = parcels[0] ?? chunks[0];
    // SIM42: a call without a lease is judged by its effects alone.
    const isCalledAfter =
      firstExit &&
      calls.some(({ atUs, isWithoutLease }) => atUs > firstExit.atUs && isWithoutLease !== true);
    const tookMs = request === undefined ? 0 : (request.atUs - request.sinceUs) / 1_000;
    const hasLeft = (run.hangsUpAfterMs ?? Infinity) <= tookMs;
    const has = `${credits} credits and ${usage} entries of usage`;

    // A machine that is taken for lost may still send the request whose intent it has saved.
    if (parcels.length > (hasLostMachine && !run.commits ? 2 : 1))
      broken('booked-twice', `has asked first, and booked ${parcels.length} parcels`);
    if (chunks.length > 2) broken('streamed-twice', `has sent ${chunks.length} chunks, not two`);
    if (credits > 1 || usage > 1 || handled > 1)
      broken('exit-effect', `has taken ${has}, and had ${handled} handlers`);
    if (outcome === 'ok') {
      if (credits + usage !== 2 || handled > 0 || (firstExit === undefined && !hasLeft))
        broken(
          'exit-effect',
          `has succeeded with ${has}, and sent ${parcels.length + chunks.length}`,
        );
    } else if (!OPEN_OUTCOMES.has(isAccepted ? retry : outcome)) {
      if (usage > 0 || (credits > 0 && !run.commits))
        broken('exit-effect', `has failed with ${outcome}, and left ${has}`);
      if (isAccepted && handled === 0 && step.retriesRuns !== true)
        broken('exit-effect', `has failed without its handler`);
    }
    if (run.commits && firstExit !== undefined && credits === 0)
      broken('unpaid-exit', 'has continued after cloud.commit(), and its credit is not taken');
    // SIM37: a retry could repeat a commit whose outcome is unknown. Only a fault can hide that outcome.
    if (retry === 'retry-does-not-fit' && credits === 0 && !(isUnconfirmed === true && hasFaults))
      broken('refused-retry', 'was refused its retry, although it has committed nothing');
    if (isCalledAfter === true && run.commits)
      broken('ran-after-commit', 'was called again after cloud.commit()');
    // Only a fault breaks a run that cannot restart, and none ends an accepted run that can.
    const isOwnDoing = ['ok', 'function-failed', 'cancelled', 'too-many-runs'].includes(outcome);
    // `checkBudgets` judges whether the queue was full.
    const isRefused =
      run.kind === 'parcel' && request?.outcome === 'overloaded' && calls.length === 0;
    if (
      !isOwnDoing &&
      !isRefused &&
      (wasCalm || (isAccepted && (!run.commits || outcome !== 'stream-broken')))
    )
      broken('broken-exit', `has failed with ${outcome}`);

    meet(
      'a run that asks first books one parcel over a restart',
      parcels.length === 1 && isCalledAfter === true && !run.throwsOnce,
    );
    meet(
      'a stream whose caller has left commits',
      outcome === 'ok' && run.hangsUpAfterMs !== undefined && chunks.length < 2,
    );
    meet('a retry is refused after cloud.commit()', retry === 'retry-does-not-fit');
    meet(
      'streams that contend get no more answers than there are credits',
      wasCalm && chunks.length > 0 && calls.length > 1,
    );
    meet(
      'a run that fails after cloud.commit() keeps its credit, and does not run again',
      isAccepted && credits === 1 && outcome === 'stream-broken',
    );
  }
  return violations;
}
