/**
 * Runs the accepted invocations that the controller gives to this machine. A scheduler takes an id once, so
 * an invocation that comes again, after a broken link or from the next controller, gets the first answer.
 */
import type { Failure, InvocationId } from '@stormglass/core';
import {
  differingParts,
  ENDED_ATTEMPTS_MAX,
  failureOfRefusal,
  type InvocationAnswer,
  INVOCATIONS_MAX,
  keyReused,
} from '@stormglass/runtime';
import * as z from 'zod';
import type { Cluster } from '../cluster/cluster.ts';
import type { Machines } from '../cluster/machines.ts';
import { failedAnswer } from './invocation-record.ts';
import { answerCodec, type Assignment, assignmentCodec, encoded, TOPICS } from './peer-topics.ts';

const ANSWER_LOST: Failure = {
  type: 'unavailable',
  detail: 'It has ended, but its answer was lost with the controller. Check what it wrote.',
};

interface Run {
  readonly answer: Promise<InvocationAnswer>;
  readonly hasResponses: boolean;
  isCancelled: boolean;
}

export class AssignedRuns {
  readonly #client: Cluster['client'];
  readonly #running = new Map<InvocationId, Run>();
  /** The ids that the scheduler may remember, oldest first. Storage has no record of a transient failure. */
  readonly #ended = new Map<InvocationId, Failure | undefined>();
  #lookingUp = 0;
  #isClosed = false;
  readonly #stops: readonly (() => void)[];

  constructor({ peers }: Machines, client: Cluster['client']) {
    this.#client = client;
    this.#stops = [
      peers.serve(TOPICS.assign, (body) => this.#take(assignmentCodec.decode(encoded.parse(body)))),
      peers.serve(TOPICS.assigned, () => [...this.#running.keys()]),
      peers.serve(TOPICS.cancelAssigned, (id) => this.#cancel(z.string().parse(id))),
    ];
  }

  /** Whether this machine runs the invocation, and has not closed. */
  has(id: InvocationId): boolean {
    return !this.#isClosed && this.#running.has(id);
  }

  /** Whether the controller had responses of the invocation when it gave it to this machine. */
  hasResponses(id: InvocationId): boolean {
    return this.#running.get(id)?.hasResponses === true;
  }

  close(): void {
    this.#isClosed = true;
    for (const stop of this.#stops) stop();
  }

  async #take(assignment: Assignment): Promise<Uint8Array | null> {
    const id = assignment.invocation;
    let run = this.#running.get(id);
    if (run === undefined) {
      if (!this.#hasRoom() && !this.#ended.has(id)) return null;
      const answer = this.#run(assignment).finally(() => this.#running.delete(id));
      run = { answer, hasResponses: assignment.hasResponses === true, isCancelled: false };
      this.#running.set(id, run);
    }
    if (assignment.isCancelled) this.#cancel(id);
    return answerCodec.encode(await run.answer);
  }

  /** Those that are being looked up may reach the scheduler too. */
  #hasRoom(): boolean {
    return this.#client.unansweredInvocations + this.#lookingUp < INVOCATIONS_MAX;
  }

  #cancel(id: InvocationId): void {
    const run = this.#running.get(id);
    if (run === undefined) return;
    run.isCancelled = true;
    this.#client.cancel(id);
  }

  async #run(assignment: Assignment): Promise<InvocationAnswer> {
    const id = assignment.invocation;
    if (assignment.isRepeated || this.#ended.has(id)) {
      const earlier = await this.#earlierAnswer(assignment);
      if (earlier !== undefined) return earlier;
    }
    const invoked = this.#client.invokeUnlocked(assignment);
    if (this.#running.get(id)?.isCancelled === true) this.#client.cancel(id);
    const answer = await invoked;
    this.#ended.set(id, answer.failure);
    if (this.#ended.size > 2 * ENDED_ATTEMPTS_MAX)
      for (const old of this.#ended.keys().take(ENDED_ATTEMPTS_MAX)) this.#ended.delete(old);
    return answer;
  }

  async #earlierAnswer(assignment: Assignment): Promise<InvocationAnswer | undefined> {
    const { invocation: id, identity, consistency = 'lww' } = assignment;
    const failed = (failure: Failure): InvocationAnswer =>
      failedAnswer({ id, consistency }, failure);
    this.#lookingUp += 1;
    const found = await this.#client.recall(identity.key).catch(failureOfRefusal);
    this.#lookingUp -= 1;
    if (found === undefined)
      return this.#ended.has(id) ? failed(this.#ended.get(id) ?? ANSWER_LOST) : undefined;
    if ('detail' in found) return failed(found);
    const differs = differingParts(found.identity, identity);
    return differs.length > 0 ? failed(keyReused(identity.key, differs)) : found.answer;
  }
}
