/**
 * Registers, replaces and deletes functions and DAGs. Each change is made durable, then applied to the
 * registry and sent to its subscribers, then answered, in order of arrival.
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
import type { RegistryStore } from './registry-store.ts';
import type { Registries, Registry } from './registry.ts';

type Register = MessageOf<'scheduler.register'>;
type Subscribe = MessageOf<'scheduler.subscribe'>;
type Named = Pick<Dag, 'name' | 'id'>;

interface Change {
  readonly keyspace: Keyspace;
  readonly name: string;
  /** The definition as JSON text; `null` deletes. */
  readonly text: string | null;
  readonly version: number;
  readonly created: boolean;
  readonly apply: () => void;
  /** The change for the subscribers. */
  readonly applied: Register['change'];
  /** The function version that the change replaces or deletes. */
  readonly retired?: FunctionDefinition | undefined;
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
  #isBusy = false;

  constructor(options: {
    readonly ports: Ports;
    readonly registries: Registries;
    readonly storage: RegistryStore;
    readonly incarnation: number;
    readonly machine?: MachineId | undefined;
    /** A function version has been replaced or deleted. */
    readonly onRetired: (definition: FunctionDefinition) => void;
  }) {
    this.#ports = options.ports;
    this.#registries = options.registries;
    this.#storage = options.storage;
    this.#isFirst = options.incarnation === 1 && options.machine === undefined;
    this.#onRetired = options.onRetired;
  }

  /** Loads the stored definitions into the registry. Changes wait until then. */
  load(onLoaded: () => void): void {
    this.#isBusy = true;
    this.#storage.scanAll('functions', (functions) => {
      for (const [name, capsule] of functions) {
        const definition = decodeFunction(capsule);
        if (definition !== undefined) this.#registries.of(spaceOf(name)).putFunction(definition);
      }
      this.#storage.scanAll('dags', (dags) => {
        for (const [name, capsule] of dags) {
          const dag = decodeDag(capsule);
          if (dag !== undefined) this.#registries.of(spaceOf(name)).putDag(dag);
        }
        this.#isBusy = false;
        onLoaded();
        this.#next();
      });
    });
  }

  onRegister(message: Register): void {
    this.#queue.push(message);
    this.#next();
  }

  onSubscribe(message: Subscribe): void {
    this.#queue.push(message);
    this.#next();
  }

  #addSubscriber({ from, request }: Subscribe): void {
    this.#subscribers.add(from);
    for (const [space, registry] of this.#registries.all()) {
      for (const definition of registry.functions())
        this.#publish([from], space, { type: 'put-function', definition });
      for (const dag of registry.dags()) this.#publish([from], space, { type: 'put-dag', dag });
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
    const registry = this.#registries.of(message.space);
    const allowed = runLimitsOf(message.space).isLimited
      ? withinLimits(registry, message.change)
      : succeed(message.change);
    const change = allowed.ok ? this.#changeOf(registry, allowed.value) : allowed.failure;
    if ('type' in change) {
      this.#reply(message, { version: 0, created: false, failure: change });
      this.#next();
      return;
    }
    this.#isBusy = true;
    if (this.#isFirst) {
      this.#store(message, change);
      return;
    }
    // The write must win over one by an earlier scheduler whose clock was ahead.
    this.#storage.get(change.keyspace, qualify(message.space, change.name), (found) => {
      if (found !== 'absent')
        this.#lastTimestamp = Math.max(this.#lastTimestamp, newestTimestamp(found));
      this.#store(message, change);
    });
  }

  #store(message: Register, change: Change): void {
    this.#lastTimestamp = nextTimestamp(this.#lastTimestamp, this.#ports.clock.wallMs());
    const capsule = registerOf({
      writer: SCHEDULER,
      timestamp: this.#lastTimestamp,
      context: EMPTY_CLOCK,
      dependencies: NO_DEPENDENCIES,
      value: change.text,
    });
    this.#storage.merge(
      change.keyspace,
      qualify(message.space, change.name),
      capsule,
      (failure) => {
        this.#isBusy = false;
        if (failure === undefined) {
          change.apply();
          this.#publish(this.#subscribers, message.space ?? MAIN_SPACE, change.applied);
          if (change.retired !== undefined)
            this.#onRetired({ ...change.retired, space: message.space });
          this.#ports.events.emit({
            kind: 'cluster.changed',
            space: message.space,
            change: change.event,
            id: change.name,
          });
        }
        this.#reply(message, { ...change, failure });
        this.#next();
      },
    );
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
    // A renamed function keeps its version, unless executors may know another by that name and version.
    const version = Math.max(input.version, registry.nextFunctionVersion(input.name));
    const definition = { ...input, version };
    return {
      keyspace: 'functions',
      name: input.name,
      text: encodeFunction(definition),
      version,
      created: registry.function(input.name) === undefined,
      apply: () => registry.putFunction(definition),
      applied: { type: 'put-function', definition },
      retired: registry.function(input.name),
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
      apply: () => registry.deleteFunction(name),
      applied: { type: 'delete-function', name },
      retired: definition,
      event: 'function-deleted',
    };
  }

  #putDag(
    registry: Registry,
    input: Extract<Register['change'], { type: 'put-dag' }>['dag'],
  ): Change | Failure {
    // A rename brings its version, and must work also for a DAG that a changed function has broken.
    const isRename = input.version > 0 && input.id !== undefined;
    const [problem] = isRename ? [] : validateDag(input, (name) => registry.function(name));
    if (problem !== undefined) return { ...problem, detail: describeDagProblem(problem) };
    const version = isRename ? input.version : registry.nextDagVersion(input.name);
    const dag = { ...input, version };
    return {
      keyspace: 'dags',
      name: input.name,
      text: encodeDag(dag),
      version,
      created: registry.dag(input.name) === undefined,
      apply: () => registry.putDag(dag),
      applied: { type: 'put-dag', dag },
      event: 'dag-registered',
    };
  }

  #deleteDag(registry: Registry, name: string): Change | Failure {
    const dag = registry.dag(name);
    if (dag === undefined) return { type: 'dag-not-found', detail: `There is no DAG ${name}.` };
    return {
      keyspace: 'dags',
      name,
      text: null,
      version: dag.version,
      created: false,
      apply: () => registry.deleteDag(name),
      applied: { type: 'delete-dag', name },
      event: 'dag-deleted',
    };
  }
}

/** A rename registers the new name before it deletes the old one, so a known id needs no room either. */
function hasRoom(all: readonly Named[], { name, id }: Named, max: number): boolean {
  return (
    all.length < max || all.some((one) => one.name === name || (id !== undefined && one.id === id))
  );
}

/** The change as a limited space allows it: with capped time and memory, or refused. */
function withinLimits(registry: Registry, change: Register['change']): Result<Register['change']> {
  if (change.type === 'put-dag' && !hasRoom(registry.dags(), change.dag, SPACE_LIMITS.dags)) {
    return fail(spaceFull('dags'));
  }
  if (change.type !== 'put-function') return succeed(change);
  const { definition } = change;
  if (!hasRoom(registry.functions(), definition, SPACE_LIMITS.functions))
    return fail(spaceFull('functions'));
  const timeoutMs = Math.min(definition.timeoutMs, SPACE_LIMITS.timeoutMs);
  const memoryMb = Math.min(definition.memoryMb, SPACE_LIMITS.memoryMb);
  return succeed({ ...change, definition: { ...definition, timeoutMs, memoryMb } });
}
