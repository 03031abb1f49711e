/**
 * Records why a run needs attention, regardless of how it ends (docs/internals/runs.md#concerns). Any machine
 * can report a concern, and the controller stores it beside the run.
 */
import { groupNodeOf } from '@stormglass/contract';
import { backOffMs, type InvocationId } from '@stormglass/core';
import {
  ignoreRefusal,
  type InvocationAnswer,
  lostWorkIn,
  type RequestMark,
  textOfMark,
  responseStatusOf,
} from '@stormglass/runtime';
import type { ControlCluster } from '../ports/cluster.ts';
import type { RunMasking } from '../ports/masking.ts';
import { unlessAborted } from '../ports/within.ts';
import type { AcceptedInvocation, Concern } from '../protocol/accepted-records.ts';
import { ADD_CONCERN } from '../protocol/run-topics.ts';
import { repeat, type Scope } from '../service/repeat.ts';
import { RECORDS } from '../tables/all-tables.ts';
import { withConcerns } from './concern-list.ts';
import type { FailureNotices } from './failure-notices.ts';
import type { RunSideRecords, RunSideStore } from './run-side-records.ts';

interface ConcernsDependencies {
  readonly cluster: ControlCluster;
  readonly scope: Scope;
  readonly scopeOfCalls: Scope;
  readonly masking: RunMasking;
  readonly onBug: (error: unknown) => void;
}

interface Accepted {
  readonly store: { readonly side: RunSideStore };
  readonly notices: Pick<FailureNotices, 'isOfAlert'>;
  /** Whether this machine is the controller. */
  readonly isLeading: boolean;
}

/** The fields of an answer that change its run's concerns. */
export type Marked = Pick<InvocationAnswer, 'marks' | 'withdrawn'>;

export const isMarked = ({ marks, withdrawn }: Marked): boolean =>
  (marks ?? withdrawn) !== undefined;

/**
 * Strips the marks from an answer that is recorded for its caller, because their messages contain keys and
 * are not masked yet.
 */
export const withoutMarks = ({
  marks: _marks,
  openMarks: _openMarks,
  ...answer
}: InvocationAnswer): InvocationAnswer => answer;

const pauseMsAfter = (failures: number): number => backOffMs(failures, 100, 10_000);

const causeAt = (host: string): string => `The service at ${host} may not have acted exactly once.`;

function concernOf(mark: RequestMark): Concern {
  const { mayBeHarmless: _mayBeHarmless, ...fields } = mark;
  return {
    type: 'repeated-request',
    ...fields,
    message: textOfMark(mark),
    cause: causeAt(mark.host),
  };
}

export class Concerns {
  readonly records: RunSideRecords<Concern[]>;
  readonly #deps: ConcernsDependencies;
  readonly #accepted: Accepted;
  readonly #listeners = new Set<(id: InvocationId) => void>();
  /**
   * The accepted runs whose marks are not durable yet. Each resolves with `undefined` if the term ends
   * first.
   */
  readonly #unsaved = new Map<InvocationId, Promise<true | undefined>>();
  /** The first tries to save those marks. */
  readonly #saving = new Map<InvocationId, Promise<unknown>>();
  #owed = 0;

  constructor(deps: ConcernsDependencies, accepted: Accepted) {
    const row = RECORDS.concerns;
    this.#deps = deps;
    this.#accepted = accepted;
    const codec = deps.cluster.ports.codecOf((value) => row.schema.parse(value));
    this.records = accepted.store.side.open(row, codec);
  }

  /** Whether this machine has reports that no controller has taken yet. */
  get isReporting(): boolean {
    return this.#owed > 0;
  }

  /** The listener is called when a run's concerns may have changed. */
  onChanged(listener: (id: InvocationId) => void): void {
    this.#listeners.add(listener);
  }

  /**
   * The run's concerns, or `undefined` if it has none. Call on the controller. Waits for a pending save, so
   * that a caller who has seen a run end also sees its final marks.
   */
  async of(id: InvocationId): Promise<Concern[] | undefined> {
    if (this.#saving.has(id)) await this.#saving.get(id);
    return (await this.records.ids()).has(id) ? this.records.get(id) : undefined;
  }

  /**
   * Call on the controller. Resolves when the concerns are durable, or merged into equivalent earlier ones.
   */
  add(
    id: InvocationId,
    concerns: readonly Concern[],
    withdrawn?: readonly string[],
  ): Promise<void> {
    const isOfAlert = this.#accepted.notices.isOfAlert(id);
    const added = concerns.map((concern) => ({ ...concern, isOfAlert, isDismissed: false }));
    return this.change(id, (before) => withConcerns(before, added, withdrawn));
  }

  /**
   * Call on the controller.
   * @param change must return the same object for each entry that it does not change
   */
  async change(id: InvocationId, change: (before: readonly Concern[]) => Concern[]): Promise<void> {
    try {
      await this.records.change([id], (before = []) => {
        const after = change(before);
        const isSame =
          after.length === before.length && after.every((one, at) => one === before[at]);
        if (isSame) return undefined;
        return after.length === 0 ? null : after;
      });
    } finally {
      for (const listener of this.#listeners) listener(id);
    }
  }

  /** Keeps the values of secrets out of a string for a concern of this run. */
  masked(id: InvocationId, text: string): string {
    return String(JSON.parse(this.#deps.masking.inJson(id, JSON.stringify(text))));
  }

  /** Masks the marks of an answer so that they can be stored. */
  maskedMarks(id: InvocationId, { marks, withdrawn }: Marked): Marked {
    const hide = (text: string): string => this.masked(id, text);
    return {
      marks: marks?.map((mark) => ({
        ...mark,
        host: hide(mark.host),
        message: hide(mark.message),
      })),
      withdrawn,
    };
  }

  /**
   * Updates the run's `repeated-request` entries from an answer. Resolves after the first try, so that a full
   * disk does not delay the answer. Retries continue in the background.
   * @param isAccepted the run is an accepted run of this controller
   */
  noteMarks(id: InvocationId, marked: Marked, isAccepted: boolean): Promise<void> {
    const { marks = [], withdrawn } = this.maskedMarks(id, marked);
    return this.#note(id, marks.map(concernOf), withdrawn, isAccepted);
  }

  /** Adds a concern to an ended accepted run that has resume values which no round used. */
  noteLeftValues({ id, leftValues }: AcceptedInvocation): void {
    if (leftValues === undefined) return;
    const { node, count } = leftValues;
    const textOf = (values: string, at: string): string =>
      `The run ended with ${values} for ${at} that no round consumed.`;
    const message = textOf(count === 1 ? 'a value' : `${count} values`, node);
    const cause = textOf('values', groupNodeOf(node));
    void this.#note(id, [{ type: 'missed-resume', node, message, cause }], undefined, true);
  }

  /**
   * Adds a concern to a run that has committed, although some of its work has failed where no caller hears of
   * it. `undefined` if there is none.
   */
  noteLostWork(
    id: InvocationId,
    answer: InvocationAnswer,
    {
      isAccepted,
      isQueued,
    }: { readonly isAccepted: boolean; readonly isQueued?: true | undefined },
  ): Promise<void> | undefined {
    const [node] = answer.receipts === undefined ? [] : lostWorkIn(answer.receipts);
    const status = isQueued && answer.failure === undefined ? (responseStatusOf(answer) ?? 0) : 0;
    if (node === undefined && status < 400) return undefined;
    const cause =
      node === undefined
        ? `The response has the status ${status}, but the sender has already had its 202, so it will not try again.`
        : "A promise of waitUntil was rejected or abandoned. The run's log has the error.";
    const concern = { type: 'lost-work', node: node ?? '', message: cause, cause } as const;
    return this.#note(id, [concern], undefined, isAccepted);
  }

  async #note(
    id: InvocationId,
    concerns: readonly Concern[],
    withdrawn: readonly string[] | undefined,
    isAccepted: boolean,
  ): Promise<void> {
    const { scope, scopeOfCalls, onBug } = this.#deps;
    const attempt = () => this.#report(id, concerns, withdrawn, isAccepted);
    // A withdrawal must not overtake the mark of an earlier segment.
    const earlier = this.#unsaved.get(id);
    const first = earlier === undefined ? attempt() : Promise.resolve(undefined);
    const taken = first.then(async (isTaken) => {
      if (isTaken === undefined) await earlier;
      return isTaken ?? repeat(isAccepted ? scope : scopeOfCalls, attempt, pauseMsAfter);
    });
    const tried = Promise.allSettled([first]);
    this.#owed += 1;
    if (isAccepted) this.#unsaved.set(id, taken);
    taken
      .then((isTaken) => isTaken && this.#unsaved.get(id) === taken && this.#unsaved.delete(id))
      .finally(() => void (this.#owed -= 1))
      .catch(onBug);
    this.#saving.set(id, tried);
    await tried;
    if (this.#saving.get(id) === tried) this.#saving.delete(id);
  }

  /**
   * Calls `then` once the accepted run's marks are durable: immediately if it has none, and never if the term
   * ends first.
   */
  afterMarks(id: InvocationId, then: () => Promise<unknown>): Promise<unknown> {
    const unsaved = this.#unsaved.get(id);
    if (unsaved === undefined) return then();
    // Do not wait, because a full disk must not block the caller, which may be the controller's startup.
    unsaved.then((isSaved) => isSaved && then()).catch(this.#deps.onBug);
    return Promise.resolve();
  }

  /** `undefined` asks for another try. */
  async #report(
    id: InvocationId,
    concerns: readonly Concern[],
    withdrawn: readonly string[] | undefined,
    isAccepted: boolean,
  ): Promise<true | undefined> {
    const { cluster, scope } = this.#deps;
    if (isAccepted || this.#accepted.isLeading) {
      const added = this.add(id, concerns, withdrawn).then(() => true as const, ignoreRefusal);
      return unlessAborted(scope.signal, added, () => undefined);
    }
    const controller = cluster.machines.controller();
    if (controller === undefined) return undefined;
    for (const concern of concerns)
      if (
        (await cluster.machines.calls.call(controller, ADD_CONCERN, { id, concern })) === undefined
      )
        return undefined;
    return true;
  }
}
