/**
 * Restores the promises of two-phase commits when one storage node fails over while the others keep running
 * (docs/internals/machines.md#take-over). Each start of a node begins a new *term*.
 *
 * An owner's promise to accept a prepared write is held only in memory, so a restart forgets it:
 *
 *   1. Coordinator A prepares an update of `stock` at owner B. B checks its version, and promises.
 *   2. A saves its commit record. The commit can no longer abort.
 *   3. B restarts without the promise, and accepts another update of `stock`, based on the same version.
 *   4. A merges its write. Both updates have passed validation against one version, so one is lost.
 *
 * So a node that begins a term first sends `storage.reopen` to every other node. Each of them repeats the
 * prepares that the earlier term had granted, and then answers. The same message lists the sender's own
 * recorded commits. The receiver releases its other promises to the sender, whose commits ended with the
 * crash, and from then on ignores messages from the sender's earlier terms.
 *
 * Invariant: while a node is reopening, it accepts only restored prepares. It serves reads, but
 * waiting-messages.ts holds back every other write until all nodes have answered. In step 3, the second
 * update then meets the restored promise.
 *
 * Tests: reopening.test.ts covers the exchange. The planted defect `no-reopen` lets a node take writes
 * without restoring its prepared writes, to prove that the checker notices.
 */
import { InFlightMap, type StorageId } from '@stormglass/core';
import { REOPEN_RETRY_MS } from '../../limits.ts';
import { Requests } from '../../messaging/requests.ts';
import type { Ports } from '../../ports/ports.ts';
import type { Address } from '../../ports/transport.ts';
import { parseAddress } from '../../protocol/address.ts';
import type { MessageOf } from '../../protocol/role-message.ts';

export interface ReopeningOptions {
  readonly address: Address;
  readonly term: number;
  readonly ports: Ports;
  /** The ids of the parts of this node's commits that `owner` has prepared but not yet merged. */
  readonly promisedBy: (owner: Address) => readonly string[];
  /** Makes `owner` prepare those parts again, then calls `done`. */
  readonly restoreAt: (owner: Address, done: () => void) => void;
  /** Releases a write that this node has prepared. */
  readonly release: (commit: string) => void;
}

/** The sender of a message between storage nodes. Messages from gateways and schedulers have no term. */
interface Sender {
  readonly from: Address;
  readonly term?: number | undefined;
}

export class Reopening {
  readonly #options: ReopeningOptions;
  readonly #requests: Requests<undefined>;
  /** The newest known term of each other node. */
  readonly #terms = new Map<Address, number>();
  /** The latest reopening of each other node. */
  readonly #others = new Map<Address, { readonly term: number; isRestored: boolean }>();
  /** Commit id → the coordinator for which this node has prepared writes. */
  readonly #promisedTo = new InFlightMap<string, Sender>();
  /**
   * Whether this node began its term while the others kept running, so that prepares for its earlier terms
   * may still arrive.
   */
  #isAlone = false;

  constructor(options: ReopeningOptions) {
    this.#options = options;
    this.#requests = new Requests(options.ports, options.term);
  }

  /** Calls `then` when every other node has restored the writes that this node had prepared for it. */
  begin(others: readonly Address[], then: () => void): void {
    const { address, term, promisedBy } = this.#options;
    this.#isAlone = true;
    let left = others.length;
    if (left === 0) then();
    const onAnswer = (): void => {
      left -= 1;
      if (left === 0) then();
    };
    for (const to of others) {
      const request = this.#requests.nextNumber();
      const recorded = [...promisedBy(to)];
      const message = { type: 'storage.reopen', request, from: address, term, recorded } as const;
      this.#requests.send(to, message, onAnswer, { retryMs: REOPEN_RETRY_MS });
    }
  }

  /** The newest known term of a node, or 0 if it has not reopened or replied since this node started. */
  termOf(node: Address): number {
    return this.#terms.get(node) ?? 0;
  }

  /** Whether the sender has been replaced by a later term. */
  isOutdated({ from, term }: Sender): boolean {
    return term !== undefined && term < this.termOf(from);
  }

  /**
   * Whether the prepare comes from an earlier term or is addressed to an earlier term. Its commit may already
   * have ended, in which case nothing would release the prepared write. A coordinator that still needs it
   * sends it again.
   */
  isLate(prepare: MessageOf<'storage.prepare'>): boolean {
    const isForEarlier = this.#isAlone && (prepare.ownerTerm ?? 0) < this.#options.term;
    return isForEarlier || this.isOutdated(prepare);
  }

  onPromised({ commit, from, term }: MessageOf<'storage.prepare'>): void {
    this.#promisedTo.set(commit, { from, term });
  }

  onReleased(commit: string): void {
    this.#promisedTo.delete(commit);
  }

  /** Call this only after this node's own recorded commits have been resumed. */
  onReopen(message: MessageOf<'storage.reopen'>): void {
    if (this.isOutdated(message)) return;
    const { from, term, request } = message;
    const { address, ports, restoreAt } = this.#options;
    const answer = (): void =>
      ports.transport.send(from, {
        type: 'storage.reopened',
        request,
        from: address,
        term: this.#options.term,
      });
    const known = this.#others.get(from);
    if (known?.term === term) {
      if (known.isRestored) answer();
      return;
    }
    const other = { term, isRestored: false };
    this.#others.set(from, other);
    this.#terms.set(from, term);
    this.#dropUnrecorded(message);
    restoreAt(from, () => {
      other.isRestored = true;
      answer();
    });
    // Resend this node's own request, because the other node may have been down when it was first sent.
    this.#requests.resend([parseAddress(from).id]);
  }

  onReopened(message: MessageOf<'storage.reopened'>): void {
    if (this.isOutdated(message)) return;
    this.#terms.set(message.from, message.term);
    this.#requests.onReply(message.request, undefined);
  }

  /** Resends the pending requests to nodes that may have lost them. */
  resend(nodes: readonly StorageId[]): void {
    this.#requests.resend(nodes);
  }

  close(): void {
    this.#requests.close();
  }

  #dropUnrecorded({ from, term, recorded }: MessageOf<'storage.reopen'>): void {
    const kept = new Set(recorded);
    for (const commit of this.#promisedTo.keys()) {
      const to = this.#promisedTo.get(commit);
      if (to?.from === from && (to.term ?? 0) < term && !kept.has(commit))
        this.#options.release(commit);
    }
  }
}
