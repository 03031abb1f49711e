/**
 * Notes why a run needs a person even if it succeeds (docs/internals/runs.md#concerns). Any machine reports
 * a concern, and the controller keeps it beside the run.
 */
import { backOffMs, type InvocationId } from '@stormglass/core';
import { ignoreRefusal, type InvocationAnswer } from '@stormglass/runtime';
import type { ControlCluster } from '../ports/cluster.ts';
import type { RunMasking } from '../ports/masking.ts';
import { unlessAborted } from '../ports/within.ts';
import type { Concern } from '../protocol/accepted-records.ts';
import { ADD_CONCERN } from '../protocol/run-topics.ts';
import { repeat, type Scope } from '../service/repeat.ts';
import { RECORDS } from '../tables/all-tables.ts';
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

const pauseMsAfter = (failures: number): number => backOffMs(failures, 100, 10_000);

export class Concerns {
  readonly records: RunSideRecords<Concern[]>;
  readonly #deps: ConcernsDependencies;
  readonly #accepted: Accepted;
  readonly #listeners = new Set<(id: InvocationId) => void>();
  /** The accepted runs whose mark is not durable yet. Each resolves with `undefined` if the term ends first. */
  readonly #unsaved = new Map<InvocationId, Promise<true | undefined>>();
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

  /** The listener is called when a run may have got a concern. */
  onAdded(listener: (id: InvocationId) => void): void {
    this.#listeners.add(listener);
  }

  /** On the controller. Resolves when the run durably has a concern of this type: this one, or an earlier. */
  async add(id: InvocationId, concern: Concern): Promise<void> {
    const added = { ...concern, isOfAlert: this.#accepted.notices.isOfAlert(id) };
    try {
      await this.records.change([id], (before = []) =>
        before.some(({ type }) => type === added.type) ? undefined : [...before, added],
      );
    } finally {
      for (const listener of this.#listeners) listener(id);
    }
  }

  /** Keeps the values of secrets out of a text for a concern of this run. */
  masked(id: InvocationId, text: string): string {
    return String(JSON.parse(this.#deps.masking.inJson(id, JSON.stringify(text))));
  }

  /**
   * Adds the concern of a run with the mark `repeated-request`. Resolves after the first try, so that a
   * full disk holds no answer back. Further tries follow.
   * @param isAccepted the run is one of this controller
   */
  async noteMark(
    id: InvocationId,
    { host, node }: NonNullable<InvocationAnswer['repeatedRequest']>,
    isAccepted: boolean,
  ): Promise<void> {
    const { cluster, scope, scopeOfCalls, onBug } = this.#deps;
    const message = this.masked(id, `The service at ${host} may not have acted exactly once.`);
    const concern = { type: 'repeated-request', node, message, cause: message } as const;
    const attempt = async (): Promise<true | undefined> => {
      if (isAccepted || this.#accepted.isLeading) {
        const added = this.add(id, concern).then(() => true as const, ignoreRefusal);
        return unlessAborted(scope.signal, added, () => undefined);
      }
      const controller = cluster.machines.controller();
      return controller === undefined
        ? undefined
        : cluster.machines.calls.call(controller, ADD_CONCERN, { id, concern });
    };
    this.#owed += 1;
    const first = attempt();
    const taken = first.then(
      (isTaken) => isTaken ?? repeat(isAccepted ? scope : scopeOfCalls, attempt, pauseMsAfter),
    );
    if (isAccepted) this.#unsaved.set(id, taken);
    taken
      .then((isTaken) => isTaken && this.#unsaved.delete(id))
      .finally(() => void (this.#owed -= 1))
      .catch(onBug);
    await Promise.allSettled([first]);
  }

  /** Calls `then` once the accepted run's mark is durable: at once without one, never if the term ends first. */
  afterMark(id: InvocationId, then: () => Promise<unknown>): Promise<unknown> {
    const unsaved = this.#unsaved.get(id);
    if (unsaved === undefined) return then();
    // A full disk must not hold up the caller, which may be the controller's start.
    unsaved.then((isSaved) => isSaved && then()).catch(this.#deps.onBug);
    return Promise.resolve();
  }
}
