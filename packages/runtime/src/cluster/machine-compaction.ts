/**
 * One machine's part in a compaction: it performs the step that the cluster state specifies, and reports when
 * it is done.
 */
import { fail, type Result, type StorageId, succeed } from '@stormglass/core';
import type { ClusterState } from '../membership/cluster-state.ts';
import { hasVersions } from '../membership/generation-fence.ts';
import { type CallPause, type Compacted, GIVEN_UP } from './compaction.ts';
import type { HeldNodes } from './held-nodes.ts';

interface MachineCompactionOptions {
  readonly nodes: HeldNodes;
  /** Requests an early heartbeat, because the report or the intent has changed. */
  readonly hurry: () => void;
  readonly onStoreFailure: (storage: StorageId, cause: unknown) => void;
}

export class MachineCompaction {
  readonly #options: MachineCompactionOptions;
  #state: ClusterState | undefined;
  /** The generation in which this machine paused, or `undefined` if it is not paused. */
  #pausedIn: number | undefined;
  #doneEpoch: number | undefined;
  #request: PromiseWithResolvers<Result<Compacted>> | undefined;

  constructor(options: MachineCompactionOptions) {
    this.#options = options;
  }

  /** The last epoch whose compaction step this machine has completed. */
  get doneEpoch(): number | undefined {
    return this.#doneEpoch;
  }

  get isWanted(): boolean {
    return this.#request !== undefined && this.#pausedIn === undefined;
  }

  /** Begins a compaction, or joins the one that is in progress. */
  request(): Promise<Result<Compacted>> {
    this.#request ??= Promise.withResolvers();
    this.#options.hurry();
    return this.#request.promise;
  }

  /**
   * Follows a new cluster state. Once the machine is serving, call this for every state, after opening and
   * closing the nodes for that state.
   */
  follow(state: ClusterState, calls: CallPause): void {
    const { compaction, generation, compactedTo } = state;
    if (compactedTo !== this.#state?.compactedTo && compaction !== undefined)
      this.#options.nodes.inbox.drop(hasVersions);
    this.#state = state;
    if (compaction === undefined) this.#resume(generation, calls);
    else {
      this.#pausedIn ??= compaction.step === 'starting' ? generation - 1 : generation;
      void this.#doStep(state, calls);
    }
  }

  /** Called when the machine ends. The other machines finish a compaction that has already begun. */
  close(): void {
    const detail = 'The machine stopped during the compaction. The others may finish it.';
    this.#request?.resolve(fail({ type: 'unavailable', detail }));
    this.#state = undefined;
  }

  /**
   * Performs the current step. It runs again in each epoch, because the machine may have been assigned other
   * nodes.
   */
  async #doStep(state: ClusterState, calls: CallPause): Promise<void> {
    const { nodes, hurry, onStoreFailure } = this.#options;
    const step = state.compaction?.step;
    const paused = calls.begin();
    const steps = (step === 'pausing' ? [] : nodes.open()).map((node) =>
      (step === 'settling' ? node.term.settle() : node.term.compact(state.generation)).then(
        () => true,
        (cause: unknown) => {
          if (nodes.open().includes(node)) onStoreFailure(node.id, cause);
          return false;
        },
      ),
    );
    await paused;
    const isDone = (await Promise.all(steps)).every(Boolean);
    // If a node is moving, only its next holder can report that the step is done.
    if (!isDone || state !== this.#state || nodes.open().length < nodes.size) return;
    this.#doneEpoch = state.epoch;
    hurry();
  }

  #resume(generation: number, calls: CallPause): void {
    const pausedIn = this.#pausedIn;
    if (pausedIn === undefined) return;
    this.#pausedIn = undefined;
    for (const node of this.#options.nodes.open()) node.term.resume();
    const pausedMs = calls.end(generation);
    this.#request?.resolve(
      generation > pausedIn ? succeed({ generation, pausedMs }) : fail(GIVEN_UP),
    );
    this.#request = undefined;
  }
}
