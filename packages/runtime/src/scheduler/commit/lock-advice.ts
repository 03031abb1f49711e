/**
 * Remembers what runs have waited for at locks, to say so in their events and in the errors of runs that time
 * out or are refused (docs/internals/commits.md#shared-locks).
 */
import { type Failure, type Key, localName, shownKeyOf } from '@stormglass/core';
import type { Clock } from '../../ports/clock.ts';
import type { Invocation } from '../state/invocation.ts';
import type { RuntimeEvent } from '@stormglass/contract';

/** How long a key counts as one that a function's runs queue for without writing it. */
const ONLY_READ_TTL_US = 60_000_000;

interface Facts {
  /** When the run last began to wait for its locks. */
  sinceUs?: number | undefined;
  /** The run and its latest unsafe request. */
  activity?: string;
  /** The run waits for a change while it has to keep its locks. */
  isPolling?: boolean;
  /** A key whose lock the run holds and another run waits for. */
  awaited?: Key;
  /** The key that the run waits for, and the activity of its holder. */
  blocker?: { readonly key: Key; readonly activity: string };
}

export type LockWait = Extract<RuntimeEvent, { kind: 'invocation.started' }>['lock'];

const quoted = (key: Key): string => JSON.stringify(localName(shownKeyOf(key)));

const CALLBACK_ADVICE =
  'If that service calls one of your endpoints before it answers, set "async": true on that endpoint.';

const POLLING_ADVICE =
  'It was polling while it held the locks of the keys that it had read, so no other run could change them. ' +
  'Call cloud.commit() before the loop.';

export class LockAdvice {
  readonly #clock: Clock;
  readonly #facts = new WeakMap<Invocation, Facts>();
  /** By plan: a key that runs have queued for and only read, and when that last happened. */
  readonly #onlyRead = new WeakMap<object, { readonly key: Key; readonly atUs: number }>();

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** The run's own record, which the caller may change. */
  factsOf(invocation: Invocation): Facts {
    const facts = this.#facts.get(invocation) ?? {};
    this.#facts.set(invocation, facts);
    return facts;
  }

  activityOf(invocation: Invocation): string | undefined {
    return this.#facts.get(invocation)?.activity;
  }

  /** Call when an attempt that had to wait for an exclusive lock has its result. */
  onResult({ plan, externalEffects }: Invocation, key: Key, isWritten: boolean): void {
    const owner = plan.registered ?? plan;
    if (isWritten) this.#onlyRead.delete(owner);
    else if (externalEffects.senders !== undefined)
      this.#onlyRead.set(owner, { key, atUs: this.#clock.nowUs() });
  }

  /** The `lock` field for the event of an attempt that begins, if the attempt has waited for locks. */
  takeWait(invocation: Invocation): LockWait {
    const { lost } = invocation.contention;
    const facts = lost && this.#facts.get(invocation);
    if (lost === undefined || facts?.sinceUs === undefined) return undefined;
    const waitedUs = Math.round(this.#clock.nowUs() - facts.sinceUs);
    facts.sinceUs = undefined;
    const isOnlyRead = this.#onlyReadKeyOf(invocation.plan) === lost.key;
    return { key: localName(lost.key), waitedUs, ...(isOnlyRead && { isOnlyRead }) };
  }

  /** Adds the cause and the remedy to a failure that waiting for a lock may have led to. */
  explain(failure: Failure, plan: Invocation['plan'], invocation?: Invocation): Failure {
    const isLate = failure.type === 'timeout' || failure.timedOutAfterMs !== undefined;
    if (!isLate && failure.type !== 'overloaded') return failure;
    const advice = this.#adviceOf(plan, invocation && this.#facts.get(invocation));
    return advice === undefined ? failure : { ...failure, detail: `${failure.detail} ${advice}` };
  }

  #adviceOf(
    plan: Invocation['plan'],
    { blocker, awaited, activity, isPolling }: Facts = {},
  ): string | undefined {
    if (isPolling === true) return POLLING_ADVICE;
    const key = this.#onlyReadKeyOf(plan);
    if (key !== undefined)
      return (
        `Its runs take turns at the lock of ${quoted(key)}, which they read before a request and do not write. ` +
        `Read it with cloud.get(${quoted(key)}, { shared: true }), or shared=True in Python, so that they overlap.`
      );
    if (blocker !== undefined)
      return `The lock of ${quoted(blocker.key)} was held by ${blocker.activity}. ${CALLBACK_ADVICE}`;
    if (awaited === undefined || activity === undefined) return undefined;
    return `Another run was waiting for the lock of ${quoted(awaited)}, which was held by ${activity}. ${CALLBACK_ADVICE}`;
  }

  #onlyReadKeyOf(plan: Invocation['plan']): Key | undefined {
    const found = this.#onlyRead.get(plan.registered ?? plan);
    return found && this.#clock.nowUs() - found.atUs < ONLY_READ_TTL_US ? found.key : undefined;
  }
}
