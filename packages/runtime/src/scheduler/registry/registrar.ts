/**
 * Registers, replaces and deletes functions and DAGs. Changes are processed in order of arrival. Each is made
 * durable, then applied to the registry and sent to subscribers, and then answered. In a cluster, only the
 * controller's registrar accepts changes, and it answers once the other machines have applied them too.
 */
import {
  type Dag,
  describeDagProblem,
  EMPTY_CLOCK,
  fail,
  type Failure,
  type FunctionDefinition,
  type HybridTimestamp,
  type MachineId,
  MAIN_SPACE,
  newestTimestamp,
  nextTimestamp,
  NO_DEPENDENCIES,
  qualify,
  registerOf,
  type Result,
  SPACE_LIMITS,
  spaceFull,
  type SpaceId,
  spaceOf,
  succeed,
  validateDag,
} from '@stormglass/core';
import { runLimitsOf } from '../../limits.ts';
import { Requests } from '../../messaging/requests.ts';
import type { Ports } from '../../ports/ports.ts';
import { type Address, SCHEDULER } from '../../protocol/address.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { Keyspace } from '../../protocol/to-storage.ts';
import {
  decodeDag,
  decodeFunction,
  encodeDag,
  encodeFunction,
} from '../../storage/records/definitions.ts';
import { type Member, RegistryFollowers } from './registry-followers.ts';
import type { RegistryStore } from './registry-store.ts';
import { Registries, Registry } from './registry.ts';

type Register = MessageOf<'scheduler.register'>;
type Subscribe = MessageOf<'scheduler.subscribe'>;
type Follow = MessageOf<'scheduler.follow'>;
type Named = Pick<Dag, 'name' | 'id'>;

export interface Members {
  /** `undefined` while nobody holds the controller. */
  readonly controller: { readonly machine: MachineId; readonly term: number } | undefined;
  readonly machines: readonly Member[];
}

const NOT_THE_CONTROLLER: Failure = {
  type: 'unavailable',
  detail: 'Only the controller changes functions and DAGs. Send the change there.',
};

interface Change {
  readonly keyspace: Keyspace;
  readonly name: string;
  /** The definition as JSON text; `null` deletes. */
  readonly text: string | null;
  readonly version: number;
  readonly created: boolean;
  /** The change with its version. */
  readonly applied: Register['change'];
  readonly event: 'function-registered' | 'function-deleted' | 'dag-registered' | 'dag-deleted';
}

export class Registrar {
  readonly #ports: Ports;
  readonly #registries: Registries;
  readonly #storage: RegistryStore;
  readonly #isFirst: boolean;
  readonly #onRetired: (definition: FunctionDefinition) => void;
  #lastTimestamp: HybridTimestamp = 0;
  /** Changes wait for each other, so a check never runs against a registry that is about to change. */
  readonly #queue: (Register | Subscribe)[] = [];
  readonly #subscribers = new Set<Address>();
  #isBusy: boolean;
  readonly #machine: MachineId | undefined;
  readonly #requests: Requests<undefined>;
  #others: readonly Member[] = [];
  /** Defined on the controller, once it has loaded. */
  #followers: RegistryFollowers | undefined;
  /** The last message received from a controller, and the parts of its registry copy received so far. */
  #followed = { term: 0, request: 0, parts: new Registry() };
  /**
   * Whether this machine's term as controller is over. Any remaining writes carry that term, so storage
   * ignores them.
   */
  #hasHandedOver = false;
  #isLoaded = false;
  #onLoaded: (() => void) | undefined;

  constructor(options: {
    readonly ports: Ports;
    readonly registries: Registries;
    readonly storage: RegistryStore;
    readonly incarnation: number;
    readonly machine?: MachineId | undefined;
    /** Called when a function version has been replaced or deleted. */
    readonly onRetired: (definition: FunctionDefinition) => void;
  }) {
    this.#ports = options.ports;
    this.#registries = options.registries;
    this.#storage = options.storage;
    this.#isFirst = options.incarnation === 1 && options.machine === undefined;
    this.#machine = options.machine;
    this.#requests = new Requests(options.ports, options.incarnation);
    this.#isBusy = options.machine !== undefined;
    this.#onRetired = options.onRetired;
  }

  /**
   * Loads the stored definitions into the registry. Changes wait until then. In a cluster, only the
   * controller loads from storage, and the other machines receive a copy from it.
   */
  load(onLoaded: () => void): void {
    if (this.#machine === undefined) {
      this.#readStored(() => {
        onLoaded();
        this.#resume();
      });
    } else if (this.#isLoaded) onLoaded();
    else this.#onLoaded = onLoaded;
  }

  onMembers({ controller, machines }: Members): void {
    this.#others = machines.filter(({ id }) => id !== this.#machine);
    this.#hasHandedOver ||= this.#leads && controller?.machine !== this.#machine;
    this.#followers?.set(this.#hasHandedOver ? [] : this.#others);
    if (controller === undefined || controller.machine !== this.#machine || this.#leads) return;
    this.#storage.controllerTerm = controller.term;
    this.#readStored(() => {
      this.#followers = new RegistryFollowers(
        this.#requests,
        this.#registries.of(),
        controller.term,
      );
      this.#followers.set(this.#others);
      this.#followers.whenCopied(() => this.#resume());
      this.#markLoaded();
    });
  }

  onFollow({ from, request, term, changes, copy, lastVersions }: Follow): void {
    const last = this.#followed;
    if (this.#leads || term < last.term) return;
    if (term > last.term || request > last.request) {
      // Discard any partial copy that an earlier controller left behind.
      const parts = term === last.term ? last.parts : new Registry();
      this.#followed = { term, request, parts: copy === 'end' ? new Registry() : parts };
      for (const change of changes) {
        if (copy === undefined) this.#apply(undefined, change);
        else parts.apply(change);
      }
      if (copy === 'end') {
        this.#replace(undefined, parts);
        this.#registries.of().keepVersions(lastVersions ?? new Map());
        this.#markLoaded();
        this.#resume();
      }
    }
    const own = lastVersions && this.#registries.of().lastVersions();
    this.#ports.transport.send(from, { type: 'scheduler.followed', request, lastVersions: own });
  }

  onFollowed({ request, lastVersions }: MessageOf<'scheduler.followed'>): void {
    if (lastVersions !== undefined) this.#registries.of().keepVersions(lastVersions);
    this.#requests.onReply(request, undefined);
  }

  close(): void {
    this.#requests.close();
  }

  /** Whether this machine is the controller of a cluster. A registrar is controller for at most one term. */
  get #leads(): boolean {
    return this.#storage.controllerTerm !== undefined && !this.#hasHandedOver;
  }

  #readStored(then: () => void): void {
    this.#isBusy = true;
    const stored = new Registries();
    const main = stored.of();
    this.#storage.scanAll('functions', (functions) => {
      for (const [name, capsule] of functions) {
        const definition = decodeFunction(capsule);
        if (definition !== undefined) stored.of(spaceOf(name)).putFunction(definition);
      }
      this.#storage.scanAll('dags', (dags) => {
        for (const [name, capsule] of dags) {
          const dag = decodeDag(capsule);
          if (dag !== undefined) stored.of(spaceOf(name)).putDag(dag);
        }
        for (const [space, registry] of stored.all())
          this.#replace(registry === main ? undefined : space, registry);
        then();
      });
    });
  }

  #replace(space: SpaceId | undefined, next: Registry): void {
    for (const change of this.#registries.of(space).changesTo(next)) this.#apply(space, change);
  }

  /** @param space `undefined` for `main` */
  #apply(space: SpaceId | undefined, change: Register['change']): void {
    const retired = this.#registries.of(space).apply(change);
    this.#publish(this.#subscribers, space ?? MAIN_SPACE, change);
    if (retired !== undefined) this.#onRetired({ ...retired, space });
  }

  #markLoaded(): void {
    if (this.#isLoaded) return;
    this.#isLoaded = true;
    this.#onLoaded?.();
  }

  #resume(): void {
    this.#isBusy = false;
    this.#next();
  }

  onRegister(message: Register): void {
    this.#queue.push(message);
    this.#next();
  }

  onSubscribe(message: Subscribe): void {
    this.#queue.push(message);
    this.#next();
  }

  #addSubscriber({ from, request, isAgain }: Subscribe): void {
    if (isAgain !== true) {
      this.#subscribers.add(from);
      for (const [space, registry] of this.#registries.all())
        for (const change of registry.asChanges()) this.#publish([from], space, change);
    }
    this.#ports.transport.send(from, { type: 'subscribed', request });
  }

  #publish(subscribers: Iterable<Address>, space: SpaceId, change: Register['change']): void {
    for (const to of subscribers)
      this.#ports.transport.send(to, { type: 'registry-changed', space, change });
  }

  #next(): void {
    if (this.#isBusy) return;
    const message = this.#queue.shift();
    if (message === undefined) return;
    if (message.type === 'scheduler.subscribe') {
      this.#addSubscriber(message);
      this.#next();
      return;
    }
    if (this.#machine !== undefined && !this.#leads) {
      this.#reply(message, { version: 0, created: false, failure: NOT_THE_CONTROLLER });
      this.#next();
      return;
    }
    const changes = this.#changesOf(message);
    if ('type' in changes) {
      this.#reply(message, { version: 0, created: false, failure: changes });
      this.#next();
      return;
    }
    this.#isBusy = true;
    this.#storeFrom(0, message, changes);
  }

  /** Checks each change against the registry as the preceding changes would leave it. */
  #changesOf({ space, change: first, more = [] }: Register): Change[] | Failure {
    const current = this.#registries.of(space);
    const registry = more.length === 0 ? current : current.copy();
    const changes: Change[] = [];
    for (const asked of [first, ...more]) {
      const allowed = runLimitsOf(space).isLimited ? withinLimits(registry, asked) : succeed(asked);
      const change = allowed.ok ? this.#changeOf(registry, allowed.value) : allowed.failure;
      if ('type' in change) return change;
      if (registry !== current) registry.apply(change.applied);
      changes.push(change);
    }
    return changes;
  }

  #storeFrom(index: number, message: Register, changes: readonly Change[]): void {
    const change = changes[index];
    if (change === undefined) {
      this.#finish(message, changes, undefined);
      return;
    }
    this.#store(qualify(message.space, change.name), change, (failure) => {
      if (failure === undefined) this.#storeFrom(index + 1, message, changes);
      else this.#finish(message, changes.slice(0, index), failure);
    });
  }

  #store(key: string, change: Change, then: (failure: Failure | undefined) => void): void {
    const merge = (): void => {
      this.#lastTimestamp = nextTimestamp(this.#lastTimestamp, this.#ports.clock.wallMs());
      const capsule = registerOf({
        writer: SCHEDULER,
        timestamp: this.#lastTimestamp,
        context: EMPTY_CLOCK,
        dependencies: NO_DEPENDENCIES,
        value: change.text,
      });
      this.#storage.merge(change.keyspace, key, capsule, then);
    };
    if (this.#isFirst) {
      merge();
      return;
    }
    // The write must win even over a write by an earlier scheduler whose clock was ahead.
    this.#storage.get(change.keyspace, key, (found) => {
      if (found !== 'absent')
        this.#lastTimestamp = Math.max(this.#lastTimestamp, newestTimestamp(found));
      merge();
    });
  }

  /** Applies all stored changes in one event-loop turn, so that no run is planned between two of them. */
  #finish(message: Register, stored: readonly Change[], failure: Failure | undefined): void {
    const { space } = message;
    for (const { applied, event, name } of stored) {
      this.#apply(space, applied);
      this.#ports.events.emit({ kind: 'cluster.changed', space, change: event, id: name });
    }
    const answer = (): void => {
      this.#isBusy = false;
      this.#reply(message, { version: 0, created: false, ...stored[0], failure });
      this.#next();
    };
    const applied = stored.map((change) => change.applied);
    if (this.#followers === undefined || space !== undefined || applied.length === 0) answer();
    else this.#followers.publish(applied, answer);
  }

  #reply(
    message: Register,
    answer: {
      readonly version: number;
      readonly created: boolean;
      readonly failure?: Failure | undefined;
    },
  ): void {
    this.#ports.transport.send(message.from, {
      type: 'registered',
      request: message.request,
      version: answer.version,
      created: answer.created,
      failure: answer.failure,
    });
  }

  #changeOf(registry: Registry, change: Register['change']): Change | Failure {
    switch (change.type) {
      case 'put-function':
        return this.#putFunction(registry, change.definition);
      case 'delete-function':
        return this.#deleteFunction(registry, change.name);
      case 'put-dag':
        return this.#putDag(registry, change.dag);
      case 'delete-dag':
        return this.#deleteDag(registry, change.name);
    }
  }

  #putFunction(
    registry: Registry,
    input: Extract<Register['change'], { type: 'put-function' }>['definition'],
  ): Change {
    // A renamed function keeps its version, unless executors may have cached another function under that name
    // and version.
    const version = Math.max(input.version, registry.nextFunctionVersion(input.name));
    const definition = { ...input, version };
    return {
      keyspace: 'functions',
      name: input.name,
      text: encodeFunction(definition),
      version,
      created: registry.function(input.name) === undefined,
      applied: { type: 'put-function', definition },
      event: 'function-registered',
    };
  }

  #deleteFunction(registry: Registry, name: string): Change | Failure {
    const definition = registry.function(name);
    if (definition === undefined) {
      return {
        type: 'function-not-found',
        function: name,
        detail: `There is no function ${name}.`,
      };
    }
    const users = registry.dagsUsing(name);
    if (users.length > 0) {
      return {
        type: 'function-in-use',
        function: name,
        detail: `${name} is used by ${users.join(', ')}. Delete or change the DAG first.`,
      };
    }
    return {
      keyspace: 'functions',
      name,
      text: null,
      version: definition.version,
      created: false,
      applied: { type: 'delete-function', name },
      event: 'function-deleted',
    };
  }

  #putDag(
    registry: Registry,
    input: Extract<Register['change'], { type: 'put-dag' }>['dag'],
  ): Change | Failure {
    // A rename carries its own version. It skips validation, because it must work even for a DAG that a
    // changed function has broken.
    const isRename = input.version > 0 && input.id !== undefined;
    const [problem] = isRename
      ? []
      : validateDag(
          input,
          (name) => registry.function(name),
          (name) => registry.dag(name),
        );
    if (problem !== undefined) return { ...problem, detail: describeDagProblem(problem) };
    const version = isRename ? input.version : registry.nextDagVersion(input.name);
    const dag = { ...input, version };
    return {
      keyspace: 'dags',
      name: input.name,
      text: encodeDag(dag),
      version,
      created: registry.dag(input.name) === undefined,
      applied: { type: 'put-dag', dag },
      event: 'dag-registered',
    };
  }

  #deleteDag(registry: Registry, name: string): Change | Failure {
    const dag = registry.dag(name);
    if (dag === undefined) return { type: 'dag-not-found', detail: `There is no DAG ${name}.` };
    const users = registry.dagsContaining(name).filter((user) => user !== name);
    if (users.length > 0) {
      const detail = `${name} is used by ${users.join(', ')}. Delete or change that DAG first.`;
      return { type: 'dag-in-use', dag: name, detail };
    }
    return {
      keyspace: 'dags',
      name,
      text: null,
      version: dag.version,
      created: false,
      applied: { type: 'delete-dag', name },
      event: 'dag-deleted',
    };
  }
}

/**
 * Whether there is room for the definition. A rename registers the new name before deleting the old name, so
 * a known id, like a known name, needs no extra room.
 */
function hasRoom(all: readonly Named[], { name, id }: Named, max: number): boolean {
  return (
    all.length < max || all.some((one) => one.name === name || (id !== undefined && one.id === id))
  );
}

/**
 * Applies a limited space's limits to a change: caps its timeout and memory, or refuses it if the space is
 * full.
 */
function withinLimits(registry: Registry, change: Register['change']): Result<Register['change']> {
  if (change.type === 'put-dag' && !hasRoom(registry.dags(), change.dag, SPACE_LIMITS.dags)) {
    return fail(spaceFull('dags'));
  }
  if (change.type === 'put-dag') {
    const nodes = change.dag.nodes.map((node) =>
      (node.timeoutMs ?? 0) > SPACE_LIMITS.timeoutMs
        ? { ...node, timeoutMs: SPACE_LIMITS.timeoutMs }
        : node,
    );
    return succeed({ ...change, dag: { ...change.dag, nodes } });
  }
  if (change.type !== 'put-function') return succeed(change);
  const { definition } = change;
  if (!hasRoom(registry.functions(), definition, SPACE_LIMITS.functions))
    return fail(spaceFull('functions'));
  const timeoutMs = Math.min(definition.timeoutMs, SPACE_LIMITS.timeoutMs);
  const memoryMb = Math.min(definition.memoryMb, SPACE_LIMITS.memoryMb);
  return succeed({ ...change, definition: { ...definition, timeoutMs, memoryMb } });
}
