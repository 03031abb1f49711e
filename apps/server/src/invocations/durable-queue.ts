/**
 * Invocations that were answered with 202 before they had ended. Each is durable before that answer,
 * and how it ended before anybody can ask: so it runs, takes effect once and can be asked for
 * although every process dies in between. It lies here until the history has it, or the book forgets it.
 */
import { consistencyLevels, type InvocationId } from '@stormglass/core';
import { storedCodec } from '@stormglass/node';
import {
  argumentMap,
  type ArgumentMap,
  dag,
  ignoreRefusal,
  invocationAnswer,
  type InvocationAnswer,
  INVOCATIONS_MAX,
  requestIdentity,
  type Store,
  StoreRefusal,
} from '@stormglass/runtime';
import * as z from 'zod';
import type { Program } from '../catalog/program.ts';
import type { Cluster } from '../cluster/cluster.ts';
import { lengthOfArguments } from './invocation-record.ts';

const PREFIX = 'accepted/';
/** Accepted ones that wait for the scheduler; more are not accepted. */
const WAITING_MAX = 10_000;
/** Characters of the arguments of all that wait; more are not accepted. */
const WAITING_CHARACTERS_MAX = 256 * 1024 * 1024;

const target = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('dag'), dag }),
  z.object({ kind: z.literal('function'), name: z.string() }),
]);

const acceptedInvocation = z.object({
  id: z.string(),
  /** As it was when it was invoked. */
  target,
  /** Milliseconds since 1970. */
  startedAtMs: z.number(),
  consistency: z.enum(consistencyLevels),
  /** What is to be run; `undefined` when it has ended. */
  request: z
    .object({
      arguments: argumentMap,
      identity: requestIdentity,
      sessionToken: z.string().optional(),
      store: z.string().optional(),
      timeoutMs: z.number().optional(),
      trace: z.boolean(),
    })
    .optional(),
  answer: invocationAnswer.optional(),
  /** For the history, and absent where an earlier release wrote this. `arguments` come with the answer. */
  program: z.string().optional(),
  ordinal: z.number().optional(),
  arguments: argumentMap.optional(),
});
export type AcceptedInvocation = z.infer<typeof acceptedInvocation>;

const codec = storedCodec((value) => acceptedInvocation.parse(value));

type Accepted = Omit<AcceptedInvocation, 'request'>;

interface QueueEntry {
  readonly characters: number;
  readonly run: () => Promise<InvocationAnswer>;
  readonly resolve: (answer: Promise<InvocationAnswer> | undefined) => void;
}

export class DurableQueue {
  readonly #store: Store;
  readonly #scheduler: Cluster['scheduler'];
  readonly #capacity: number;
  readonly #accepted = new Map<
    InvocationId,
    { readonly accepted: Accepted; readonly durable: Promise<void> }
  >();
  /** In order of acceptance. */
  readonly #waiting = new Map<InvocationId, QueueEntry>();
  #waitingCharacters = 0;
  #running = 0;

  /** @param capacity how many invocations the scheduler takes at a time */
  constructor({ ownStore, scheduler }: Cluster, capacity = INVOCATIONS_MAX) {
    this.#store = ownStore;
    this.#scheduler = scheduler;
    this.#capacity = capacity;
  }

  get waiting(): number {
    return this.#waiting.size;
  }

  get isFull(): boolean {
    return this.waiting >= WAITING_MAX || this.#waitingCharacters >= WAITING_CHARACTERS_MAX;
  }

  /** Those of earlier servers, in the order of their start. */
  async load(): Promise<readonly AcceptedInvocation[]> {
    const range = { prefix: PREFIX, limit: Number.MAX_SAFE_INTEGER };
    const found = (await this.#store.scan(range)).map(({ bytes }) => codec.decode(bytes));
    for (const accepted of found) this.#remember(accepted, Promise.resolve());
    return found.toSorted((a, b) => a.startedAtMs - b.startedAtMs || (a.id < b.id ? -1 : 1));
  }

  /** Resolves when it is durable; only then may it be answered. Known ones stay as they are. */
  accept(accepted: AcceptedInvocation): Promise<void> {
    const known = this.#accepted.get(accepted.id);
    if (known !== undefined) return known.durable;
    const durable = this.#save(accepted);
    this.#remember(accepted, durable);
    durable.catch(() => this.#accepted.delete(accepted.id));
    return durable;
  }

  /** Calls `run` when the scheduler has room. Resolves with `undefined` if the entry is withdrawn first. */
  enqueue(
    id: InvocationId,
    args: ArgumentMap,
    run: QueueEntry['run'],
  ): Promise<InvocationAnswer | undefined> {
    return new Promise((resolve) => {
      const characters = lengthOfArguments(args);
      this.#waiting.set(id, { characters, run, resolve });
      this.#waitingCharacters += characters;
      queueMicrotask(() => this.dispatch());
    });
  }

  /** Returns whether the invocation was still waiting. */
  withdraw(id: InvocationId): boolean {
    const entry = this.#waiting.get(id);
    if (entry === undefined) return false;
    this.#dequeue(id, entry);
    entry.resolve(undefined);
    return true;
  }

  /**
   * Starts waiting invocations while there is room; call it whenever any invocation ends. The queue takes at
   * most half of the capacity, so that synchronous callers are still served.
   */
  dispatch(): void {
    for (const [id, entry] of this.#waiting) {
      if (this.#running >= this.#capacity / 2) return;
      if (this.#scheduler.statistics().running >= this.#capacity) return;
      this.#dequeue(id, entry);
      entry.resolve(this.#run(entry));
    }
  }

  /** Resolves when it is durable that one that was accepted has ended so. */
  async saveAnswer(answer: InvocationAnswer, args: ArgumentMap, program: Program): Promise<void> {
    const known = this.#accepted.get(answer.invocation);
    if (known === undefined) return;
    const ended = { ...known.accepted, program: program.text, answer };
    // A full disk does not change how it has ended. Without the arguments the record fits into the reserve.
    await this.#save({ ...ended, arguments: args })
      .catch((error: unknown) => ignoreRefusal(error) ?? this.#save(ended))
      .catch(ignoreRefusal);
  }

  has(id: InvocationId): boolean {
    return this.#accepted.has(id);
  }

  /** The history has it, or nobody can ask for it any more. */
  async forget(id: InvocationId): Promise<void> {
    if (this.#accepted.delete(id))
      await this.#store.remove([`${PREFIX}${id}`]).catch(ignoreRefusal);
  }

  #dequeue(id: InvocationId, { characters }: QueueEntry): void {
    this.#waiting.delete(id);
    this.#waitingCharacters -= characters;
  }

  async #run({ run }: QueueEntry): Promise<InvocationAnswer> {
    this.#running += 1;
    try {
      return await run();
    } finally {
      this.#running -= 1;
    }
  }

  #remember({ request: _request, ...accepted }: AcceptedInvocation, durable: Promise<void>): void {
    this.#accepted.set(accepted.id, { accepted, durable });
  }

  #save(accepted: AcceptedInvocation): Promise<void> {
    const bytes = codec.encode(accepted);
    const refused = accepted.request && this.#store.reserve?.(bytes.length);
    if (refused !== undefined) return Promise.reject(new StoreRefusal(refused));
    return this.#store.save([{ key: `${PREFIX}${accepted.id}`, bytes }]);
  }
}
