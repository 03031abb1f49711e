/**
 * Runs the accepted invocations that the controller assigns to this machine. A duplicate assignment, after a
 * broken link or from the next controller, gets the first answer, unless that answer was a platform fault.
 */
import type { ControlCluster } from '../ports/cluster.ts';
import type { Machines } from '../ports/machines.ts';
import {
  ASSIGN,
  type AssignedAnswer,
  type Assignment,
  CANCEL_ASSIGNED,
  LIST_ASSIGNED,
} from '../protocol/run-topics.ts';
import { DEFAULT_LEVEL, type Failure, type InvocationId } from '@stormglass/core';
import {
  differingParts,
  ENDED_ATTEMPTS_MAX,
  failureOfRefusal,
  type InvocationAnswer,
  INVOCATIONS_MAX,
  isPlatformFault,
  keyReused,
} from '@stormglass/runtime';
import { ANSWER_LOST, failedAnswer } from './invocation-record.ts';

/** The run cannot continue without its checkpoint, so it has failed for certain. */
const CHECKPOINT_LOST: Failure = {
  type: 'internal',
  detail:
    'It reached a wait, but its checkpoint was lost with the controller. Check what it wrote.',
};

/** A fault of the platform, after which the controller chooses the run's versions again. */
const NOT_STARTED: Failure = {
  type: 'unavailable',
  detail: 'A deploy happened while the run was being sent to a machine.',
};

interface Run {
  readonly answer: Promise<InvocationAnswer>;
  readonly hasResponses: boolean;
  isCancelled: boolean;
}

interface Ended extends Pick<InvocationAnswer, 'attempts' | 'failure'> {
  readonly marked: Pick<InvocationAnswer, 'marks' | 'openMarks' | 'withdrawn'>;
  /** The idempotency key of that try. A run gets a different key after a synchronous call times out. */
  readonly key: string;
}

export class AssignedRuns {
  readonly #isReady: () => boolean;
  readonly #client: ControlCluster['client'];
  readonly #running = new Map<InvocationId, Run>();
  /**
   * The ids that the scheduler may remember, oldest first. Needed because storage does not record transient
   * failures.
   */
  readonly #ended = new Map<InvocationId, Ended>();
  #lookingUp = 0;
  readonly #signal: AbortSignal;

  /**
   * Answers the controller until `signal` aborts.
   * @param isReady whether the machine has all the settings that a function may need
   */
  constructor(
    { calls }: Machines,
    client: ControlCluster['client'],
    signal: AbortSignal,
    isReady: () => boolean,
  ) {
    this.#isReady = isReady;
    this.#client = client;
    this.#signal = signal;
    calls.serve(ASSIGN, (assignment) => this.#take(assignment), signal);
    calls.serve(LIST_ASSIGNED, () => [...this.#running.keys()], signal);
    calls.serve(CANCEL_ASSIGNED, (id) => this.#cancel(id), signal);
  }

  /** Whether this machine runs the invocation, and has not closed. */
  has(id: InvocationId): boolean {
    return !this.#signal.aborted && this.#running.has(id);
  }

  /** Whether the controller had recorded responses for the invocation when it assigned it to this machine. */
  hasResponses(id: InvocationId): boolean {
    return this.#running.get(id)?.hasResponses === true;
  }

  #take(assignment: Assignment): Promise<InvocationAnswer> | null {
    const id = assignment.invocation;
    let run = this.#running.get(id);
    if (run === undefined) {
      if (!this.#hasRoom() || !this.#isReady()) return null;
      const answer = this.#run(assignment).finally(() => this.#running.delete(id));
      run = { answer, hasResponses: assignment.hasResponses === true, isCancelled: false };
      this.#running.set(id, run);
    }
    if (assignment.isCancelled) this.#cancel(id);
    return run.answer;
  }

  /** Counts the invocations being looked up, because they may reach the scheduler too. */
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
      const first = await this.#earlierAnswer(assignment);
      if (first !== undefined) return first;
    }
    // A new controller does not know about the attempts made here, and this scheduler refuses a repeated
    // attempt number.
    const { attempts = 0, failure } = this.#ended.get(id) ?? {};
    if (assignment.mustNotStart === true)
      return {
        ...failedAnswer({ id, consistency: assignment.consistency ?? DEFAULT_LEVEL }, NOT_STARTED),
        attempts,
      };
    const isAhead = failure !== undefined && attempts > (assignment.earlier?.attempts ?? 0);
    const earlier = isAhead
      ? { ...assignment.earlier, attempts, cause: failure.detail }
      : assignment.earlier;
    const {
      isRepeated: _isRepeated,
      isCancelled: _isCancelled,
      mustNotStart: _mustNotStart,
      ...request
    } = assignment;
    const invoked = this.#client.invokeUnlocked({ ...request, earlier });
    if (this.#running.get(id)?.isCancelled === true) this.#client.cancel(id);
    const answer = await invoked;
    const { marks, openMarks, withdrawn } = answer;
    this.#ended.delete(id);
    this.#ended.set(id, {
      key: assignment.identity.key,
      marked: { marks, openMarks, withdrawn },
      attempts: Math.max(attempts, answer.attempts),
      failure: answer.failure ?? (answer.checkpoint && CHECKPOINT_LOST),
    });
    if (this.#ended.size > 2 * ENDED_ATTEMPTS_MAX)
      for (const old of this.#ended.keys().take(ENDED_ATTEMPTS_MAX)) this.#ended.delete(old);
    return answer;
  }

  async #earlierAnswer(assignment: Assignment): Promise<AssignedAnswer | undefined> {
    const { invocation: id, identity, consistency = DEFAULT_LEVEL } = assignment;
    const failed = (failure: Failure): InvocationAnswer =>
      failedAnswer({ id, consistency }, failure);
    this.#lookingUp += 1;
    const found = await this.#client.recall(identity.key, id).catch(failureOfRefusal);
    this.#lookingUp -= 1;
    if (found === undefined) {
      const ended = this.#ended.get(id);
      const mayRunAgain = assignment.isAccepted === true && isPlatformFault(ended?.failure);
      if (ended?.key !== identity.key || mayRunAgain) return undefined;
      if (ended.failure === undefined) return failed(ANSWER_LOST);
      // Include the attempts. Otherwise the failure would look like a refusal, which starts no handler.
      return { ...failed(ended.failure), attempts: ended.attempts };
    }
    if ('detail' in found) return failed(found);
    const differs = differingParts(found.identity, identity);
    if (differs.length > 0) return failed(keyReused(identity.key, differs));
    // If the try ended on this machine, its scheduler already wrote the trace, and only this map has its
    // marks.
    const ended = this.#ended.get(id);
    const isTold = ended?.key === identity.key && !isPlatformFault(ended.failure);
    return isTold ? { ...found.answer, ...ended.marked } : { ...found.answer, isRecalled: true };
  }
}
