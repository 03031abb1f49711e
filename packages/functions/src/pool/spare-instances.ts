/**
 * Loads instances that no call has yet, for a runner whose modules may take seconds to load. A call that
 * finds all instances busy thus takes whichever is free first: a new one, or one whose call has ended.
 *
 * A spare instance loads in a call of the pool's own. If its module sends a request or fails, that must
 * happen in a real call, which has a session and a caller. The spare is then discarded.
 */
import type { Failure } from '@stormglass/core';
import type { CallListener, FunctionCall, WarmOutcome, WarmRequest } from '@stormglass/runtime';
import type { FunctionInstances } from './function-instances.ts';
import type { PooledCall } from './pooled-call.ts';

type Instances = FunctionInstances<PooledCall>;
type Of = Pick<FunctionCall, 'definition' | 'secrets'>;

interface SpareHost {
  /** Starts a call in a new instance. Returns `undefined` if there is no room for that. */
  readonly startInNew: (
    call: FunctionCall,
    loads: PooledCall['loads'],
    listener: CallListener,
  ) => PooledCall | undefined;
  /** Ends the call, and discards its instance. */
  readonly cancel: (id: string) => void;
}

interface Loading {
  /** The spares that are not ready yet. */
  count: number;
  sendsRequests: boolean;
  /** The failure of the last spare, until an instance has loaded. */
  failure: Failure | undefined;
  /** Called when a spare is ready or has failed. */
  readonly listeners: (() => void)[];
}

export class SpareInstances {
  readonly #host: SpareHost;
  readonly #loading = new WeakMap<Instances, Loading>();
  #count = 0;

  constructor(host: SpareHost) {
    this.#host = host;
  }

  isLoading(instances: Instances): boolean {
    return (this.#loading.get(instances)?.count ?? 0) > 0;
  }

  /** Call when a call has left an instance whose module is loaded. */
  onLoaded(instances: Instances): void {
    const loading = this.#loading.get(instances);
    if (loading !== undefined) loading.failure = undefined;
  }

  /**
   * Serves a call that finds no idle instance.
   * @returns `own` if it has to open an instance itself, and `started` if further calls may need a spare too
   */
  provideFor({ instances, call }: PooledCall): 'own' | 'started' | 'enough' {
    const loading = this.#loadingOf(instances);
    if (loading.count >= instances.waiting.size) return 'enough';
    const loadsAlone =
      !instances.isEmpty && !loading.sendsRequests && loading.failure === undefined;
    return loadsAlone && this.#start(instances, call) ? 'started' : 'own';
  }

  /** Loads instances one after the other, until there are `keeps` of them, or one. */
  warm(instances: Instances, request: WarmRequest, done: (outcome: WarmOutcome) => void): void {
    const loading = this.#loadingOf(instances);
    const { keeps = 1 } = request;
    // An instance may be evicted as soon as it has loaded.
    let startsLeft = keeps;
    const step = (hasLoaded: boolean): void => {
      const failure = hasLoaded ? loading.failure : undefined;
      if (failure !== undefined || (instances.isWarm && instances.size >= keeps)) {
        done({ hasLoaded, failure });
        return;
      }
      const isInProgress =
        loading.count > 0 || (startsLeft-- > 0 && this.#start(instances, request));
      if (isInProgress) loading.listeners.push(() => step(true));
      else done({ hasLoaded, failure: noRoom(request) });
    };
    instances.retireOutdated(request.secrets);
    instances.kept = request.keeps ?? instances.kept;
    step(false);
  }

  #start(instances: Instances, { definition, secrets }: Of): boolean {
    const loading = this.#loadingOf(instances);
    this.#count += 1;
    const id = `spare-${this.#count}`;
    const end = (failure: Failure | undefined): void => {
      loading.count -= 1;
      loading.failure = failure;
      for (const listener of loading.listeners.splice(0)) listener();
    };
    let hasAsked = false;
    const listener: CallListener = {
      // The runner keeps the lines for the instance's first call.
      log: () => undefined,
      finished: (outcome) => end(outcome.status === 'failed' ? outcome.failure : undefined),
      request: () => {
        if (hasAsked) return;
        hasAsked = loading.sendsRequests = true;
        // First, so that the jail with its imports does not end with this instance.
        if (!instances.isWarm) this.#start(instances, { definition, secrets });
        loading.count -= 1;
        this.#host.cancel(id);
        if (loading.count === 0) for (const notify of loading.listeners.splice(0)) notify();
      },
    };
    const call = { id, definition, secrets, arguments: definition.parameters.map(() => undefined) };
    loading.count += 1;
    const isStarted = this.#host.startInNew(
      call,
      loading.sendsRequests ? 'imports' : 'module',
      listener,
    );
    if (isStarted === undefined) loading.count -= 1;
    return isStarted !== undefined;
  }

  #loadingOf(instances: Instances): Loading {
    const known = this.#loading.get(instances);
    const loading = known ?? { count: 0, sendsRequests: false, failure: undefined, listeners: [] };
    this.#loading.set(instances, loading);
    return loading;
  }
}

const noRoom = ({ definition: { name } }: Of): Failure => ({
  type: 'overloaded',
  detail: `A worker has no room for another instance of the function ${name}.`,
  function: name,
});
