/**
 * One machine's calls and notices, by topic. Bodies are encoded and parsed only here. A call to the machine
 * itself skips encoding.
 */
import { assert, type MachineId } from '@stormglass/core';
import type { Codec } from '@stormglass/runtime';
import type * as z from 'zod';
import { isEncoded, type Payload, type RecordCodecs, type Topic } from '../protocol/topic.ts';
import { type Peers, PeerUnreachable } from './peers.ts';
import type { ControlPorts } from './ports.ts';
import { unlessAborted, within } from './within.ts';

type Handler<Request, Answer> = (request: Request, from: MachineId) => Answer | Promise<Answer>;

type CallPorts = Pick<ControlPorts, 'codecOf' | 'warn'> & {
  readonly timers: Pick<ControlPorts['timers'], 'after'>;
};

function ignoreUnreachable(error: unknown): undefined {
  if (error instanceof PeerUnreachable) return undefined;
  throw error;
}

export class Calls {
  readonly #self: () => MachineId;
  readonly #peers: Pick<Peers, 'call' | 'notify' | 'serve'> | undefined;
  readonly #ports: CallPorts;
  readonly #handlers = new Map<string, Handler<never, unknown>>();
  readonly #codecs = new Map<z.ZodType, unknown>();

  /**
   * @param self a function, because a machine serves topics before it has joined
   * @param peers `undefined` for a single server
   */
  constructor(
    self: () => MachineId,
    peers: Pick<Peers, 'call' | 'notify' | 'serve'> | undefined,
    ports: CallPorts,
  ) {
    this.#self = self;
    this.#peers = peers;
    this.#ports = ports;
  }

  /**
   * Resolves with `undefined` if the machine is unreachable, has no handler, fails, or times out. The call
   * may still have taken effect. Calls and notices to the same machine are delivered in order.
   */
  call<Request, Answer>(
    machine: MachineId,
    topic: Topic<Request, Answer>,
    request: Request,
    timeoutMs = topic.timeoutMs ?? Infinity,
  ): Promise<Answer | undefined> {
    const answer =
      machine === this.#self()
        ? this.#callSelf(topic, request)
        : this.#callOther(machine, topic, request);
    return timeoutMs === Infinity ? answer : within(this.#ports.timers, timeoutMs, answer);
  }

  /** A notice is lost if the link is down. */
  notify<Request, Answer>(
    machine: MachineId,
    topic: Topic<Request, Answer>,
    request: Request,
  ): void {
    if (machine === this.#self()) void this.#callSelf(topic, request);
    else this.#peers?.notify(machine, topic.name, this.#encode(topic.request, request));
  }

  /**
   * Handles the calls and notices of a topic until `signal` aborts or the returned function is called. When
   * `signal` aborts, calls in progress fail as if the link had broken.
   */
  serve<Request, Answer>(
    topic: Topic<Request, Answer>,
    handler: Handler<NoInfer<Request>, NoInfer<Answer>>,
    signal?: AbortSignal,
  ): () => void {
    if (signal?.aborted === true) return () => undefined;
    const { name } = topic;
    assert(!this.#handlers.has(name), `Two handlers for ${name}`);
    const cutOff = () =>
      Promise.reject(new PeerUnreachable(`There is no longer a handler for ${name}`));
    const handle: typeof handler = (request, from) => {
      const answer = handler(request, from);
      return signal && answer instanceof Promise ? unlessAborted(signal, answer, cutOff) : answer;
    };
    this.#handlers.set(name, handle);
    const stopForOthers = this.#peers?.serve(name, async (body, from) =>
      this.#encode(topic.answer, await handle(this.#decode(topic.request, body), from)),
    );
    const stop = (): void => {
      if (this.#handlers.get(name) === handle) this.#handlers.delete(name);
      stopForOthers?.();
    };
    signal?.addEventListener('abort', stop);
    return stop;
  }

  async #callSelf<Request, Answer>(
    { name }: Topic<Request, Answer>,
    request: Request,
  ): Promise<Answer | undefined> {
    // Yield first, so that the handler runs asynchronously, as it would on another machine.
    await Promise.resolve();
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- a name belongs to one topic
    const handle = this.#handlers.get(name) as Handler<Request, Answer> | undefined;
    try {
      return await handle?.(request, this.#self());
    } catch (error) {
      if (!(error instanceof PeerUnreachable))
        this.#ports.warn(error, `the handler of ${name} has failed`);
      return undefined;
    }
  }

  async #callOther<Request, Answer>(
    machine: MachineId,
    topic: Topic<Request, Answer>,
    request: Request,
  ): Promise<Answer | undefined> {
    return this.#peers
      ?.call(machine, topic.name, this.#encode(topic.request, request))
      .then((body) => this.#decode(topic.answer, body), ignoreUnreachable);
  }

  #encode<T>(payload: Payload<T>, value: T): unknown {
    return isEncoded(payload) ? payload.encode(value, this.#records) : value;
  }

  #decode<T>(payload: Payload<T>, body: unknown): T {
    return isEncoded(payload) ? payload.decode(body, this.#records) : payload.parse(body);
  }

  readonly #records: RecordCodecs = <T>(schema: z.ZodType<T>): Codec<T> => {
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- each codec is kept under its schema
    const known = this.#codecs.get(schema) as Codec<T> | undefined;
    const codec = known ?? this.#ports.codecOf((value) => schema.parse(value));
    if (known === undefined) this.#codecs.set(schema, codec);
    return codec;
  };
}
