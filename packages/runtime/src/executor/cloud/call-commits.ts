/**
 * Serves the `cloud.commit()` of one call. A commit begins when the call's earlier requests and callees have
 * ended. Its later requests have to wait for the reply, since they belong to the next session.
 */
import {
  droppable,
  hasChanges,
  isValidating,
  type Key,
  recordReceipts,
  recordValidated,
  sessionAfterCommit,
  undroppable,
  type VectorClock,
  versionOf,
} from '@stormglass/core';
import type { CloudReply, CloudRequest } from '../../ports/function-host.ts';
import {
  type Call,
  type Committing,
  type SendCommit,
  whenAnswered,
} from '../attempt/local-attempt.ts';

type Reply = (reply: CloudReply) => void;

export const NOT_THE_SINK: CloudReply = {
  status: 'threw',
  error: {
    name: 'Error',
    message:
      'cloud.commit() is only for a function that is called alone, or is the only sink of its DAG, and not for ' +
      'an item, a round or a callee. To commit between two nodes, put a wait with "timeoutMs": 0 between them.',
    stack: '',
    code: 'commit-not-allowed',
  },
};

export class CallCommits implements Committing {
  readonly #call: Call;
  #hasCommitted = false;
  /**
   * For each key, the version that an update read before the latest commit. The update's put may still
   * follow.
   */
  readonly #updated = new Map<Key, VectorClock>();

  constructor(call: Call) {
    this.#call = call;
  }

  get isAllCommitted(): boolean {
    const { session, writesWaiting } = this.#call;
    return (
      this.#hasCommitted &&
      writesWaiting === 0 &&
      !hasChanges(session) &&
      session.validated === undefined
    );
  }

  onRequest(request: CloudRequest): void {
    if (request.type === 'get' && request.isValidated === true)
      for (const key of request.keys) this.#updated.delete(key);
    const read =
      request.type === 'put' && request.isValidated === true
        ? this.#updated.get(request.key)
        : undefined;
    if (read === undefined || request.type !== 'put') return;
    this.#call.session = recordValidated(this.#call.session, request.key, read);
    this.#call.updates?.delete(request.key);
  }

  commit(reply: Reply, send: SendCommit): void {
    const call = this.#call;
    const { local, nesting, node } = call;
    if (nesting !== undefined || !local.outgoing(node).isSink || !local.hasOneSink)
      reply(NOT_THE_SINK);
    else if (local.start.isDryRun === true) reply({ status: 'done' });
    else {
      const commit = (): void => whenAnswered(call, () => this.#commitSession(reply, send));
      const afterCallees = (): void =>
        call.callings === undefined ? commit() : call.callings.whenIdle(commit);
      if (call.keyOrder === undefined) afterCallees();
      else call.keyOrder.flush(afterCallees);
    }
  }

  #commitSession(reply: Reply, send: SendCommit): void {
    const call = this.#call;
    const { local } = call;
    const session = recordReceipts(call.session, call.receipts?.splice(0));
    local.lockedKeys = new Set();
    local.isFinal = true;
    send(undroppable(session), () => {
      for (const key of isValidating(session) ? (call.updates?.keys() ?? []) : []) {
        const own = session.writes.get(key);
        const version = own === undefined ? session.validated?.get(key) : versionOf(own);
        if (version !== undefined) this.#updated.set(key, version);
      }
      const next = sessionAfterCommit(session);
      call.session = session.lasting === undefined ? next : droppable(next);
      call.flushedWrites = undefined;
      call.queries?.clear();
      local.requestBases = undefined;
      this.#hasCommitted = true;
      reply({ status: 'done' });
    });
  }
}
