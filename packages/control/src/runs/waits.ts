/**
 * Requests about the waits of runs (docs/internals/runs.md#waits): resuming one, and looking at the open
 * ones.
 */
import type { EndedWait, OpenWait } from '@stormglass/contract';
import {
  type Dag,
  fail,
  type Failure,
  type InvocationId,
  isWaitPath,
  readResume,
  type Result,
  succeed,
  waitAnswersOf,
  isRoundlessPath,
} from '@stormglass/core';
import {
  alreadyResumed,
  type BroughtDefinitions,
  differingParts,
  type GivenOutcomes,
  keyReused,
  type RequestIdentity,
  type Resume,
  withResume,
  type EarlyRule,
} from '@stormglass/runtime';
import { isWaitingRun, type WaitEnd, type WaitingRun } from '../protocol/accepted-records.ts';
import type { RunRecord } from '../protocol/run-record.ts';
import { isoTimeOf } from '../service/calendar.ts';
import type { AcceptedRuns, AcceptedRunsDependencies } from './accepted-runs.ts';
import { suspendedRecordOf } from './bound-request.ts';
import { currentPathOf } from './former-paths.ts';
import { type Run, segmentOf } from './run.ts';
import { timeOfWaits } from './step.ts';
import { KEPT_DAYS, valueTagOf } from './wait-ends.ts';
import { openWaitsOf, progressOf, resumedWaitsOf, sealedValue } from './waiting-record.ts';

export const unknownWait = (node: string): Failure => ({
  type: 'unknown-node',
  node,
  detail: `The run has no wait ${JSON.stringify(node.slice(0, 200))}. Use a path from its "waits".`,
});

const isPathIn = (dags: readonly Dag[], path: string, isPath: typeof isWaitPath): boolean =>
  dags[0] !== undefined && isPath(dags[0], path, (name) => dags.find((dag) => dag.name === name));

export const hasWaitAt = ({ dags }: Pick<BroughtDefinitions, 'dags'>, path: string): boolean =>
  isPathIn(dags, path, isWaitPath) || isPathIn(dags, path, isRoundlessPath);

/**
 * The rule for a value that arrives early at a path that names no round; `undefined` for other paths. A wait
 * with a declared answer refuses such a value, because a duplicate yes must not approve the next round.
 */
function earlyRuleOf(dags: readonly Dag[], path: string): EarlyRule | undefined {
  if (!isPathIn(dags, path, isRoundlessPath)) return undefined;
  return waitAnswersOf(dags, path).wait?.answer === undefined ? 'keep' : 'refuse';
}

/** Whether every value sent to this path counts separately, so that none is treated as a duplicate. */
export const takesEachValue = (dags: readonly Dag[], path: string): boolean =>
  earlyRuleOf(dags, path) === 'keep';

/** The delivery details of a resume that a function sent. */
interface Delivery {
  /** Every signal that was sent before it has been delivered. */
  readonly isInOrder: boolean;
  readonly sentAtMs?: number | undefined;
}

/**
 * `unordered`: the path names no round, so the caller must first wait for earlier signals to be delivered.
 */
type Resumed = Result<'resumed' | 'replayed' | 'unordered'>;

/** The problem `already-resumed`. If on record, it says what ended the wait, and when (in ISO 8601). */
export interface LateResume extends Failure {
  readonly endedBy?: WaitEnd['by'];
  readonly endedAt?: string;
  /** Set if the path names no round. */
  readonly early?: EarlyRule;
}

const withRule = (refusal: Failure, early: EarlyRule): LateResume => ({ ...refusal, early });

const ENDED_BY: Readonly<Record<WaitEnd['by'], string>> = {
  request: 'a request resumed it',
  link: 'it was resumed through its link',
  timeout: 'it has timed out',
  cancellation: 'its run was cancelled',
};

function endedFailure(node: string, { by, atMs }: Pick<WaitEnd, 'by' | 'atMs'>): LateResume {
  const endedAt = isoTimeOf(atMs);
  return { ...alreadyResumed(node, `${ENDED_BY[by]} at ${endedAt}`), endedBy: by, endedAt };
}

const pathIn = (
  { saved }: Run,
  definitions: BroughtDefinitions | undefined,
  path: string,
): string =>
  currentPathOf(saved.request?.family, path, (one) => !!definitions && hasWaitAt(definitions, one));

export class Waits {
  /** Set by the moves of deploys. A resume waits for the promise, if there is one. */
  beforeResume: ((id: InvocationId) => Promise<unknown> | undefined) | undefined;
  readonly #deps: AcceptedRunsDependencies;
  readonly #runs: AcceptedRuns;

  constructor(deps: AcceptedRunsDependencies, runs: AcceptedRuns) {
    this.#deps = deps;
    this.#runs = runs;
  }

  /**
   * Resolves when the value is durable, or with `undefined` if no such run is suspended or has a segment. A
   * run that has been retried passes the value on to its retry.
   * @param identity a duplicate of the request that ended the wait succeeds again, and changes nothing
   */
  async resume(
    id: InvocationId,
    node: string,
    resume: Resume,
    identity?: RequestIdentity,
    signal: Delivery = { isInOrder: true },
  ): Promise<Resumed | undefined> {
    const resumed = await this.#inFamily(id, (memberId) => {
      const send = () => this.#resume(memberId, node, resume, { ...signal, identity });
      return this.beforeResume?.(memberId)?.then(send) ?? send();
    });
    if (resumed?.ok !== false || 'early' in resumed.failure) return resumed;
    const { failure } = resumed;
    return failure.type === 'already-resumed'
      ? fail(await this.whyEnded(id, node, failure))
      : resumed;
  }

  /** The first result of `ask` that is not `undefined`, trying the run and then each of its retries. */
  async #inFamily<T>(
    id: InvocationId,
    ask: (id: InvocationId) => Promise<T | undefined>,
  ): Promise<T | undefined> {
    const answer = await ask(id);
    const retry = answer === undefined ? await this.#runs.store.retries.retryOf(id) : undefined;
    return retry === undefined ? answer : this.#inFamily(retry, ask);
  }

  #resume(
    id: InvocationId,
    named: string,
    { value, ...source }: Resume,
    {
      identity,
      isInOrder,
      sentAtMs = Infinity,
    }: Delivery & { identity: RequestIdentity | undefined },
  ): Promise<Resumed | undefined> {
    const { masking } = this.#deps;
    const { table, store } = this.#runs;
    return table.withRun(id, async (run, take) => {
      // Check for a duplicate first, because a retry may have reopened the same wait.
      const days = source.caller === undefined ? 1 : KEPT_DAYS;
      const ends = identity && (await store.ends.find(id, named, days));
      const first = ends?.find(({ request }) => request?.key === identity?.key)?.request;
      if (first !== undefined && identity !== undefined) {
        const differs = differingParts(first, identity);
        return differs.length > 0 ? fail(keyReused(identity.key, differs)) : succeed('replayed');
      }
      if (run === undefined || !isWaitingRun(run.saved)) return undefined;
      const definitions = await this.#definitionsOf(run);
      const node = pathIn(run, definitions, named);
      if (definitions === undefined || !hasWaitAt(definitions, node))
        return fail(unknownWait(node));
      const early = earlyRuleOf(definitions.dags, node);
      if (early !== undefined && !isInOrder) return succeed('unordered');
      // The answer was meant for a question that has since ended.
      if (early === 'refuse' && ends?.some(({ atMs }) => atMs > sentAtMs) === true)
        return fail(withRule(alreadyResumed(node, 'its round has ended'), early));
      const read = readResume(waitAnswersOf(definitions.dags, node).answers, value);
      // Report a schema error only if the wait is open. A late answer is refused as late, whatever it
      // contains.
      if (!read.ok && this.#isOpen(run, run.saved, node))
        return fail({
          ...read.failure,
          node,
          detail: `${read.failure.detail} The wait is still open.`,
        });
      const resume = { value: sealedValue(read.ok ? read.value : value, masking), ...source };
      const { refusal } = await take({
        type: 'resumed',
        node,
        resume,
        request: identity,
        early,
        valueTag: valueTagOf(value),
      });
      if (refusal === undefined) return succeed('resumed');
      // No earlier value has ended this path, so the refusal must not name one.
      if (early !== undefined) return fail(withRule(refusal, early));
      const wait = progressOf(run.saved).given.get(node);
      const isOverdue = wait?.status === 'waiting' && wait.untilMs <= this.#timeOf(run);
      return fail(isOverdue ? endedFailure(node, { by: 'timeout', atMs: wait.untilMs }) : refusal);
    });
  }

  /**
   * The refusal of a resume that arrives too late.
   * @param otherwise returned if no end of the wait is on record
   */
  async whyEnded(id: InvocationId, node: string, otherwise: Failure): Promise<LateResume> {
    const { ends, retries } = this.#runs.store;
    const family = await retries.familyFrom(id);
    let end: WaitEnd | undefined;
    for (const run of family) end ??= (await ends.find(run, node, KEPT_DAYS)).at(-1);
    end ??= (await ends.find(family[0], '', KEPT_DAYS)).at(0);
    return end === undefined ? otherwise : endedFailure(node, end);
  }

  /** The path that a wait has now in the run or its retry, which may have renamed it. */
  async pathOf(id: InvocationId, named: string): Promise<string> {
    const path = await this.#inFamily(id, (memberId) =>
      this.#runs.table.withRun(memberId, async (run) =>
        run && isWaitingRun(run.saved)
          ? pathIn(run, await this.#definitionsOf(run), named)
          : undefined,
      ),
    );
    return path ?? named;
  }

  /** The wait as a link shows it: `undefined` if it has ended, and without `until` if it has not begun. */
  findWait(id: InvocationId, node: string): Promise<Partial<OpenWait> | undefined> {
    return this.#inFamily(id, (one) => this.#findWait(one, node));
  }

  #findWait(id: InvocationId, node: string): Promise<Partial<OpenWait> | undefined> {
    const { masking } = this.#deps;
    return this.#runs.table.withRun(id, async (run) => {
      const saved = segmentOf(run)?.isCancelled === true ? undefined : run?.saved;
      if (run === undefined || saved === undefined || !isWaitingRun(saved)) return undefined;
      if (!this.#isOpen(run, saved, node)) return undefined;
      return openWaitsOf(saved, masking, false).find((wait) => wait.node === node) ?? { node };
    });
  }

  /** Whether the wait accepts a value now. It also accepts one before it has begun. */
  #isOpen(run: Run, saved: WaitingRun, node: string): boolean {
    return withResume(progressOf(saved), node, { value: '', by: 'link' }, this.#timeOf(run)).ok;
  }

  #timeOf(run: Run): number {
    return timeOfWaits(run, { nowMs: this.#deps.nowMs(), isOnHold: this.#runs.isOnHold });
  }

  /** The DAG and sub-DAGs of the run or its retry, while that can be suspended and has not ended. */
  dagsOf(id: InvocationId): Promise<readonly Dag[] | undefined> {
    return this.#inFamily(id, (memberId) =>
      this.#runs.table.withRun(memberId, async (run) =>
        run && isWaitingRun(run.saved) ? (await this.#definitionsOf(run))?.dags : undefined,
      ),
    );
  }

  /** The outcomes, by path, that the run's next segment begins with; empty unless it is suspended. */
  outcomesOf(id: InvocationId): Promise<GivenOutcomes> {
    return this.#runs.table.withRun(id, async (run) =>
      run && isWaitingRun(run.saved) ? progressOf(run.saved).given : new Map(),
    );
  }

  /**
   * The waits that have received a value which the run has not used yet, for example because it is on hold.
   * Their ends are not in any trace yet.
   */
  async resumedOf(id: InvocationId): Promise<readonly EndedWait[]> {
    const { table, store } = this.#runs;
    const resumed = await table.withRun(id, async (run) =>
      run && isWaitingRun(run.saved) ? resumedWaitsOf(run.saved, this.#deps.masking) : [],
    );
    const withTime = async (wait: EndedWait): Promise<EndedWait> => {
      const end = (await store.ends.find(id, wait.node, KEPT_DAYS)).at(-1);
      return { ...wait, at: end && isoTimeOf(end.atMs) };
    };
    return Promise.all(resumed.map(withTime));
  }

  async #definitionsOf(run: Run): Promise<BroughtDefinitions | undefined> {
    const kept = await this.#runs.programs.definitionsOf(run);
    return kept ?? this.#deps.catalog.waitingDefinitionsOf(run.saved.target);
  }

  /** The run, if it is suspended. */
  find(id: InvocationId): Promise<RunRecord | undefined> {
    return this.#runs.table.withRun(id, async (run) =>
      run?.state.status === 'suspended' && isWaitingRun(run.saved)
        ? suspendedRecordOf(run, run.saved, this.#deps.masking, false)
        : undefined,
    );
  }
}
