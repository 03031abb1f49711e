/**
 * Registers, replaces and deletes functions and DAGs. Each change is made durable, then applied to the
 * registry, then answered, in order of arrival.
 */
import {
  describeDagProblem,
  EMPTY_CLOCK,
  type Failure,
  type HybridTimestamp,
  newestTimestamp,
  nextTimestamp,
  NO_DEPENDENCIES,
  registerOf,
  validateDag,
} from '@stormglass/core';
import type { Ports } from '../ports/ports.ts';
import { SCHEDULER } from '../protocol/address.ts';
import type { MessageOf } from '../protocol/role-message.ts';
import type { Keyspace } from '../protocol/to-storage.ts';
import {
  decodeDag,
  decodeFunction,
  encodeDag,
  encodeFunction,
} from '../storage/records/definitions.ts';
import type { RegistryStore } from './registry-store.ts';
import type { Registry } from './registry.ts';

type Register = MessageOf<'scheduler.register'>;

interface Change {
  readonly space: Keyspace;
  readonly name: string;
  /** The definition as JSON text; `null` deletes. */
  readonly text: string | null;
  readonly version: number;
  readonly created: boolean;
  readonly apply: () => void;
  readonly event: 'function-registered' | 'function-deleted' | 'dag-registered' | 'dag-deleted';
}

export class Registrar {
  readonly #ports: Ports;
  readonly #registry: Registry;
  readonly #storage: RegistryStore;
  readonly #isFirst: boolean;
  #lastTimestamp: HybridTimestamp = 0;
  /** Changes wait for each other, so a check never runs against a registry that is about to change. */
  readonly #queue: Register[] = [];
  #isBusy = false;

  constructor(options: {
    readonly ports: Ports;
    readonly registry: Registry;
    readonly storage: RegistryStore;
    readonly incarnation: number;
  }) {
    this.#ports = options.ports;
    this.#registry = options.registry;
    this.#storage = options.storage;
    this.#isFirst = options.incarnation === 1;
  }

  /** Loads the stored definitions into the registry. Changes wait until then. */
  load(onLoaded: () => void): void {
    this.#isBusy = true;
    this.#storage.scanAll('functions', (functions) => {
      for (const [, capsule] of functions) {
        const definition = decodeFunction(capsule);
        if (definition !== undefined) this.#registry.putFunction(definition);
      }
      this.#storage.scanAll('dags', (dags) => {
        for (const [, capsule] of dags) {
          const dag = decodeDag(capsule);
          if (dag !== undefined) this.#registry.putDag(dag);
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

  #next(): void {
    if (this.#isBusy) return;
    const message = this.#queue.shift();
    if (message === undefined) return;
    const change = this.#changeOf(message.change);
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
    this.#storage.get(change.space, change.name, (found) => {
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
    this.#storage.merge(change.space, change.name, capsule, (failure) => {
      this.#isBusy = false;
      if (failure === undefined) {
        change.apply();
        this.#ports.events.emit({ kind: 'cluster.changed', change: change.event, id: change.name });
      }
      this.#reply(message, { ...change, failure });
      this.#next();
    });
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

  #changeOf(change: Register['change']): Change | Failure {
    switch (change.type) {
      case 'put-function':
        return this.#putFunction(change.definition);
      case 'delete-function':
        return this.#deleteFunction(change.name);
      case 'put-dag':
        return this.#putDag(change.dag);
      case 'delete-dag':
        return this.#deleteDag(change.name);
    }
  }

  #putFunction(input: Extract<Register['change'], { type: 'put-function' }>['definition']): Change {
    // A renamed function keeps its version, unless executors may know another by that name and version.
    const version = Math.max(input.version, this.#registry.nextFunctionVersion(input.name));
    const definition = { ...input, version };
    return {
      space: 'functions',
      name: input.name,
      text: encodeFunction(definition),
      version,
      created: this.#registry.function(input.name) === undefined,
      apply: () => this.#registry.putFunction(definition),
      event: 'function-registered',
    };
  }

  #deleteFunction(name: string): Change | Failure {
    const definition = this.#registry.function(name);
    if (definition === undefined) {
      return {
        type: 'function-not-found',
        function: name,
        detail: `There is no function ${name}.`,
      };
    }
    const users = this.#registry.dagsUsing(name);
    if (users.length > 0) {
      return {
        type: 'function-in-use',
        function: name,
        detail: `${name} is used by ${users.join(', ')}. Delete or change the DAG first.`,
      };
    }
    return {
      space: 'functions',
      name,
      text: null,
      version: definition.version,
      created: false,
      apply: () => this.#registry.deleteFunction(name),
      event: 'function-deleted',
    };
  }

  #putDag(input: Extract<Register['change'], { type: 'put-dag' }>['dag']): Change | Failure {
    // A rename brings its version, and must work also for a DAG that a changed function has broken.
    const isRename = input.version > 0 && input.id !== undefined;
    const [problem] = isRename ? [] : validateDag(input, (name) => this.#registry.function(name));
    if (problem !== undefined) return { ...problem, detail: describeDagProblem(problem) };
    const version = isRename ? input.version : this.#registry.nextDagVersion(input.name);
    const dag = { ...input, version };
    return {
      space: 'dags',
      name: input.name,
      text: encodeDag(dag),
      version,
      created: this.#registry.dag(input.name) === undefined,
      apply: () => this.#registry.putDag(dag),
      event: 'dag-registered',
    };
  }

  #deleteDag(name: string): Change | Failure {
    const dag = this.#registry.dag(name);
    if (dag === undefined) return { type: 'dag-not-found', detail: `There is no DAG ${name}.` };
    return {
      space: 'dags',
      name,
      text: null,
      version: dag.version,
      created: false,
      apply: () => this.#registry.deleteDag(name),
      event: 'dag-deleted',
    };
  }
}
