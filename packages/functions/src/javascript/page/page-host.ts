/**
 * The `FunctionHost` of one simulated executor. As in production, a module instance serves one call at a
 * time and keeps its state for the next.
 */
import type { FunctionDefinition } from '@stormglass/core';
import type {
  CallListener,
  Cancel,
  Clock,
  FunctionCall,
  FunctionHost,
  Outcome,
  Random,
  Timers,
} from '@stormglass/runtime';
import { timeoutFailure } from '../calls/outcomes.ts';
import { fileNameOf } from '../calls/thrown-error.ts';
import { compileModule, type UserFunction } from './compile-module.ts';
import { type Enqueue, PageCall } from './page-call.ts';
import { simulatedGlobals } from './simulated-globals.ts';

export interface PageHostOptions {
  /** Must advance by the delay of a `sleep` request before that is answered, or no timer becomes due. */
  readonly clock: Pick<Clock, 'wallMs'>;
  readonly random: Random;
  /** Enforces time-outs in simulated time. Without it, a call may wait indefinitely. */
  readonly timers?: Timers | undefined;
}

interface Instances {
  readonly version: number;
  readonly idle: UserFunction[];
  opened: number;
}

export class PageHost implements FunctionHost {
  readonly #options: PageHostOptions;
  readonly #enqueue: Enqueue;
  readonly #calls = new Map<
    string,
    { readonly active: PageCall; readonly cancelTimeout: Cancel | undefined }
  >();
  readonly #instances = new Map<string, Instances>();
  readonly #nowMs = (): number => Math.floor(this.#options.clock.wallMs());

  constructor(options: PageHostOptions, enqueue: Enqueue) {
    this.#options = options;
    this.#enqueue = enqueue;
  }

  readonly start = (call: FunctionCall, listener: CallListener): void => {
    const { id, definition, leftMs = Number.POSITIVE_INFINITY } = call;
    const instances = this.#instancesOf(definition);
    let instance: UserFunction | undefined;
    const finished = (outcome: Outcome): void => {
      this.cancel(id);
      const isInterrupted = outcome.status === 'failed' && outcome.failure.type === 'timeout';
      if (instance !== undefined && !isInterrupted) instances.idle.push(instance);
      listener.finished(outcome);
    };
    const active = new PageCall(
      call,
      {
        request: (request, reply) => listener.request(request, reply),
        log: (level, text) => listener.log(level, text),
        finished,
      },
      this.#nowMs,
      this.#enqueue,
    );
    const cancelTimeout = this.#options.timers?.after(Math.min(leftMs, definition.timeoutMs), () =>
      this.finish(id, { status: 'failed', failure: timeoutFailure(definition) }),
    );
    this.#calls.set(id, { active, cancelTimeout });
    const load = (): UserFunction => {
      instance = instances.idle.pop() ?? this.#open(definition, instances);
      return instance;
    };
    this.#enqueue(active, () => active.begin(load));
  };

  readonly cancel = (id: string): void => {
    const found = this.#calls.get(id);
    this.#calls.delete(id);
    found?.cancelTimeout?.();
    found?.active.end();
  };

  readonly pinnedFunctions = (): readonly string[] => [...this.#instances.keys()];

  readonly close = (): void => {
    for (const id of this.#calls.keys()) this.cancel(id);
  };

  /** Ends a call with this outcome in place of its own. */
  finish(id: string, outcome: Outcome): void {
    const active = this.#calls.get(id)?.active;
    if (active === undefined) return;
    this.#enqueue(active, () => {
      active.outcome = outcome;
    });
  }

  /** Once user code is quiet: the calls that wait for something other than `cloud` or a timer. */
  stuckCalls(): FunctionCall[] {
    return [...this.#calls.values()].flatMap(({ active }) =>
      active.isWaitingForCloud ? [] : [active.call],
    );
  }

  #instancesOf({ name, version }: FunctionDefinition): Instances {
    const known = this.#instances.get(name);
    const instances = known?.version === version ? known : { version, idle: [], opened: 0 };
    this.#instances.set(name, instances);
    return instances;
  }

  #open(definition: FunctionDefinition, instances: Instances): UserFunction {
    const compiled = compileModule(definition.javascript, fileNameOf(definition));
    if (!compiled.ok) throw new SyntaxError(compiled.failure.detail);
    instances.opened += 1;
    const random = this.#options.random.fork(`${definition.name} ${instances.opened}`);
    return compiled.value(simulatedGlobals(this.#nowMs, () => random.next()));
  }
}
