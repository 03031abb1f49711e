/**
 * The gateway role: turns an application's calls into messages, and the replies into promises. A write that
 * it reports as successful is durable. Pending requests are lost with the process.
 */
import {
  artifactBytesOf,
  assert,
  type InvocationId,
  isSpaceId,
  MAIN_SPACE,
  type SpaceId,
  type StorageId,
  type WorkerId,
} from '@stormglass/core';
import type { Role } from '../ports/transport.ts';
import { CLIENT, SCHEDULER } from '../protocol/address.ts';
import type { MessageOf, RoleMessage } from '../protocol/role-message.ts';
import {
  type CallObserver,
  ClusterCalls,
  type GatewayOptions,
  type NodeUsage,
} from './cluster-calls.ts';
import { NoteCalls } from './note-calls.ts';
import { OutboundRequests } from './outbound-requests.ts';
import { SpaceGateway } from './space-gateway.ts';

/** How much a space holds. */
export interface SpaceUsage {
  readonly functions: number;
  readonly dags: number;
  readonly keys: number;
  readonly bytes: number;
}

/** The gateway's own calls address `main`. */
export class Gateway extends SpaceGateway implements Role {
  readonly address = CLIENT;
  /** The requests that functions make on this machine, in all spaces. */
  readonly outbound: OutboundRequests;
  readonly notes: NoteCalls;
  readonly #calls: ClusterCalls;

  constructor(options: GatewayOptions) {
    const calls = new ClusterCalls(options);
    super(calls, MAIN_SPACE);
    this.#calls = calls;
    this.outbound = new OutboundRequests(options.ports);
    this.notes = new NoteCalls(options);
  }

  /**
   * Returns the same API for another space. Spaces need not be created: a space exists as long as it holds
   * something.
   */
  in(space: SpaceId): SpaceGateway {
    assert(isSpaceId(space), `Not a space: ${space}`);
    return space === MAIN_SPACE ? this : new SpaceGateway(this.#calls, space);
  }

  /**
   * The invocations of all spaces that were sent and are not answered yet. A scheduler has one gateway, so
   * it has at most this many in flight.
   */
  get unansweredInvocations(): number {
    return this.#calls.unansweredInvocations;
  }

  /** How an invocation is traced, while it is in progress on this machine. */
  tracingOf(
    invocation: InvocationId,
  ): Pick<MessageOf<'scheduler.invoke'>, 'trace' | 'traceparent'> | undefined {
    return this.#calls.invoking.get(invocation);
  }

  /**
   * The space of an invocation that is in progress on this machine. Returns `main` for any other invocation.
   */
  spaceOfRun(invocation: InvocationId): SpaceId {
    return this.#calls.invoking.get(invocation)?.space ?? MAIN_SPACE;
  }

  /** How long the oldest unanswered request to a storage node has waited. */
  storageWaitMs(): number {
    return this.#calls.storageWaitMs();
  }

  /** Sets the observer for the invocations of all spaces. There can be only one observer. */
  observeCalls(observer: CallObserver): void {
    this.#calls.observer = observer;
  }

  /**
   * Counts a call in `main` that was refused because of `fullForMs`. The target's next call reports the count
   * to the scheduler.
   */
  countRefused(target: MessageOf<'scheduler.invoke'>['target']): void {
    this.#calls.countRefused(target);
  }

  /** Holds back new puts and deletes in all spaces. Resolves when the writes in flight are answered. */
  pauseWrites(): Promise<void> {
    return this.#calls.keys.pause();
  }

  resumeWrites(): void {
    this.#calls.keys.resume();
  }

  /** Resolves when `registry` has the definitions, in every space. From then on it gets each change. */
  async subscribeToRegistry(): Promise<void> {
    const message = { type: 'scheduler.subscribe', ...this.#calls.envelope() } as const;
    await this.#calls.request('subscribed', SCHEDULER, message);
  }

  /** Resolves when the scheduler has finished the loading and the changes that it had begun. */
  async whenRegistryIsCurrent(): Promise<void> {
    const message = {
      type: 'scheduler.subscribe',
      ...this.#calls.envelope(),
      isAgain: true,
    } as const;
    await this.#calls.request('subscribed', SCHEDULER, message);
  }

  schedulerStatus(): Promise<MessageOf<'scheduler-status'>> {
    const message = { type: 'scheduler.status', ...this.#calls.envelope() } as const;
    return this.#calls.request('scheduler-status', SCHEDULER, message);
  }

  /**
   * Makes this machine load a Python function of `main`, if it can run the function.
   * @param keeps how many instances stay loaded from then on
   */
  warm(name: string, keeps: number | undefined, secrets: MessageOf<'scheduler.warm'>['secrets']) {
    return this.#calls.warm({ name, keeps, secrets });
  }

  /** Resolves with the number that the writer ids of a starting worker process contain. */
  async takeFamily(worker: WorkerId): Promise<number> {
    const message = { type: 'scheduler.take-family', ...this.#calls.envelope(), worker } as const;
    return (await this.#calls.request('family-taken', SCHEDULER, message)).family;
  }

  async usageByNode(space: SpaceId): Promise<readonly NodeUsage[]> {
    return (await this.#calls.usage([space]))(space);
  }

  /** Leaves out the nodes that do not answer in time. */
  usageOfNodes(
    space: SpaceId,
    nodes: readonly StorageId[],
    timeoutMs: number,
  ): Promise<readonly NodeUsage[]> {
    return this.#calls.usageOfNodes(space, nodes, timeoutMs);
  }

  async usageOf(space: SpaceId): Promise<SpaceUsage> {
    return (await this.usageOfAll([space]))(space);
  }

  /** Resolves with a lookup for these spaces. It costs one request to each storage node. */
  async usageOfAll(spaces: readonly SpaceId[]): Promise<(space: SpaceId) => SpaceUsage> {
    const sharesOf = await this.#calls.usage(spaces);
    return (space) => this.usageWith(space, sharesOf(space));
  }

  /** Computes a space's usage from its usage on each storage node. */
  usageWith(space: SpaceId, shares: readonly Pick<NodeUsage, 'keys' | 'bytes'>[]): SpaceUsage {
    const registry = this.#calls.registry.viewOf(space);
    return {
      functions: registry.functions().length,
      dags: registry.dags().length,
      keys: shares.reduce((sum, { keys }) => sum + keys, 0),
      bytes: shares.reduce((sum, { bytes }) => sum + bytes, artifactBytesOf(registry.functions())),
    };
  }

  receive(message: RoleMessage): void {
    if (message.type === 'outbound') this.outbound.onOutbound(message);
    else if (message.type === 'outbound-end') this.outbound.onEnd(message);
    else if (!this.notes.receive(message)) this.#calls.receive(message);
  }

  close(): void {
    this.outbound.close();
    this.notes.close();
    this.#calls.close();
  }
}
