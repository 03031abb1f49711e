/**
 * The `FunctionHost` of one simulated executor. As in production, a module instance serves one call at a
 * time and keeps its state for the next. It sets no timeouts, because the Lab decides when time passes.
 */
import type { FunctionDefinition } from '@stormglass/core';
import type {
  CallListener,
  Clock,
  FunctionCall,
  FunctionHost,
  Outcome,
  Random,
} from '@stormglass/runtime';
import { startTime } from '../bridge/host.ts';
import { compileFunction, type LoadedFunction } from './compile-module.ts';
import { type Enqueue, PageCall } from './page-call.ts';
import { simulatedGlobals } from './simulated-globals.ts';
import { RepeatedSources } from './repeated-sources.ts';

export interface PageHostOptions {
  /** Must advance by the delay of a `sleep` request before that is answered, or no timer becomes due. */
  readonly clock: Pick<Clock, 'wallMs'>;
  readonly random: Random;
  /** Whether each request names its line in the source. */
  readonly tellsLines?: boolean;
  /** Called when a function reads the date, through `Date` or `cloud.invocation.startedAt`. */
  readonly onDateRead?: () => void;
  /**
   * Decides what `Math.random()` returns. The top level of a module always gets the seeded value.
   * @param index how many values this call has drawn before
   */
  readonly draw?: (call: string, index: number, seeded: number) => number;
}

interface Instances {
  readonly version: number;
  readonly idle: LoadedFunction[];
  opened: number;
}

interface Served {
  readonly id: string;
  readonly sources: RepeatedSources | undefined;
  draws: number;
}

export class PageHost implements FunctionHost {
  readonly #options: PageHostOptions;
  readonly #enqueue: Enqueue;
  readonly #calls = new Map<string, PageCall>();
  readonly #instances = new Map<string, Instances>();
  /** The call that each instance serves, with the number of values that it has drawn. */
  readonly #serving = new WeakMap<LoadedFunction, Served>();
  readonly #nowMs = (): number => Math.floor(this.#options.clock.wallMs());

  constructor(options: PageHostOptions, enqueue: Enqueue) {
    this.#options = options;
    this.#enqueue = enqueue;
    // The flag is shared with other hosts in the process, which set it and never clear it.
    startTime.wasRead = false;
  }

  readonly start = (call: FunctionCall, listener: CallListener): void => {
    const { id, definition } = call;
    const instances = this.#instancesOf(definition);
    let instance: LoadedFunction | undefined;
    const finished = (outcome: Outcome): void => {
      this.cancel(id);
      if (instance !== undefined && !active.isInterrupted) instances.idle.push(instance);
      listener.finished(outcome);
    };
    const active = new PageCall(
      call,
      {
        request: (request, reply, line) => listener.request(request, reply, line),
        log: (level, text) => listener.log(level, text),
        finished,
      },
      this.#nowMs,
      this.#enqueue,
      this.#options.onDateRead,
    );
    this.#calls.set(id, active);
    const load = (): LoadedFunction => {
      instance = instances.idle.pop() ?? this.#open(definition, instances);
      const sources = listener.repeatable && new RepeatedSources(listener.repeatable, this.#nowMs);
      this.#serving.set(instance, { id, sources, draws: 0 });
      return instance;
    };
    this.#enqueue(active, () => active.begin(load));
  };

  readonly cancel = (id: string): void => {
    this.#calls.get(id)?.end();
    this.#calls.delete(id);
  };

  readonly pinnedFunctions = (): readonly string[] => [...this.#instances.keys()];

  readonly close = (): void => {
    for (const id of this.#calls.keys()) this.cancel(id);
  };

  #instancesOf({ name, version }: FunctionDefinition): Instances {
    const known = this.#instances.get(name);
    const instances = known?.version === version ? known : { version, idle: [], opened: 0 };
    this.#instances.set(name, instances);
    return instances;
  }

  #open(definition: FunctionDefinition, instances: Instances): LoadedFunction {
    const compiled = compileFunction(definition, this.#options.tellsLines);
    if (!compiled.ok) throw new SyntaxError(compiled.failure.detail);
    instances.opened += 1;
    const random = this.#options.random.fork(`${definition.name} ${instances.opened}`);
    const { onDateRead, draw } = this.#options;
    const loading: { instance?: LoadedFunction } = {};
    const served = (): Served | undefined =>
      loading.instance && this.#serving.get(loading.instance);
    const globals = simulatedGlobals({
      nowMs: this.#nowMs,
      dateMs: () => {
        onDateRead?.();
        return served()?.sources?.dateMs() ?? this.#nowMs();
      },
      mathRandom: () => {
        const call = served();
        const seeded = call?.sources?.random() ?? random.next();
        if (call === undefined || draw === undefined) return seeded;
        call.draws += 1;
        return draw(call.id, call.draws - 1, seeded);
      },
      cryptoRandom: () => random.next(),
      repeatedUuid: () => served()?.sources?.uuid(),
    });
    loading.instance = compiled.value(globals);
    return loading.instance;
  }
}
