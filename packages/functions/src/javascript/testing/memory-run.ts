/**
 * The rules that span the requests of a run in memory: those of a call and of all that it invokes. The
 * failures are the server's own.
 */
import {
  type ConsistencyLevel,
  type Failure,
  FLOW_LIMITS,
  joinWatched,
  type Key,
  lengthOfStart,
  levelTraits,
  startsFailure,
  startTimeOf,
  watchFailure,
} from '@stormglass/core';
import {
  type CloudRequest,
  FLUSH_NOT_SERIALIZABLE,
  tooDeep,
  updatedAfterFlush,
} from '@stormglass/runtime';

const ONE_CALL =
  ' In a test, one cloud is one call: get the next with testCloud({ after: cloud }).';

const inOneCall = (failure: Failure): Failure => ({
  ...failure,
  detail: failure.detail + ONE_CALL,
});

export class MemoryRun {
  /** The keys that the run has read with the option `shared`. */
  readonly sharedKeys = new Set<Key>();
  readonly #validatesAll: boolean;
  readonly #written = new Set<Key>();
  #flushed = new Set<Key>();
  #hasUpdated = false;
  #watched: readonly Key[] = [];
  readonly #starts = { count: 0, length: 0 };

  constructor(level: ConsistencyLevel) {
    this.#validatesAll = levelTraits[level].validatesAll;
  }

  /**
   * Notes the request, or returns why a server would not accept it.
   * @param depth the calls that wait for this one in `cloud.invoke`
   */
  take(request: CloudRequest, depth: number): Failure | undefined {
    if (request.type === 'flush') return this.#flush();
    if (request.type === 'commit' && depth === 0) this.#commit();
    if (request.type === 'start') return this.#start(request);
    if (request.type === 'watch') return this.#watch(request.keys);
    if (request.type === 'invoke')
      return depth >= FLOW_LIMITS.nestingMax ? tooDeep(request.name) : undefined;
    // An update that reads the run's own write has nothing to validate until it puts.
    if (request.type === 'get' && request.isValidated === true)
      this.#hasUpdated ||= request.keys.some((key) => !this.#written.has(key));
    if (request.type === 'put' && request.isValidated === true) {
      if (this.#flushed.has(request.key)) return inOneCall(updatedAfterFlush(request.key));
      this.#hasUpdated = true;
    }
    if (request.type === 'put' || request.type === 'merge' || request.type === 'delete')
      this.#written.add(request.key);
    return undefined;
  }

  #watch(keys: readonly Key[]): Failure | undefined {
    const watched = joinWatched(this.#watched, keys);
    const failure = watchFailure(watched);
    if (failure === undefined) this.#watched = watched;
    return failure;
  }

  #commit(): void {
    this.#written.clear();
    this.#flushed.clear();
    this.#hasUpdated = false;
    this.#starts.count = 0;
  }

  #flush(): Failure | undefined {
    if (this.#validatesAll) return FLUSH_NOT_SERIALIZABLE;
    if (this.#hasUpdated) return inOneCall(FLUSH_NOT_SERIALIZABLE);
    this.#flushed = new Set(this.#written);
    return undefined;
  }

  #start(request: Extract<CloudRequest, { type: 'start' }>): Failure | undefined {
    const time = request.at === undefined ? undefined : startTimeOf(request.at, Date.now());
    if (time?.ok === false) return time.failure;
    const [count, length] = [this.#starts.count + 1, this.#starts.length + lengthOfStart(request)];
    const failure = startsFailure(count, length);
    if (failure === undefined) Object.assign(this.#starts, { count, length });
    return failure;
  }
}
