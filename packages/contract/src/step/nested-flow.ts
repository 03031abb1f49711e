/**
 * The causes between a call and its nested calls. No event names them, so they follow from paths and order.
 */
import { outerPathsOf } from '@stormglass/core';

interface Returned {
  readonly index: number;
  readonly executor: string | undefined;
}

/** The calls of one attempt, by path. */
export class NestedFlow {
  readonly #lastOf: (path: string) => number | undefined;
  /** By outer call, the ends of nested calls that none of its later events or calls follows yet. */
  readonly #returned = new Map<string, Returned[]>();
  /** By callee of `cloud.invoke`, the ends that its start follows. */
  readonly #followed = new Map<string, ReadonlySet<Returned>>();

  /** @param lastOf the index of a call's newest event */
  constructor(lastOf: (path: string) => number | undefined) {
    this.#lastOf = lastOf;
  }

  /** The causes of a nested call that no edge leads to. */
  begin(path: string, executor: string | undefined): readonly (number | undefined)[] {
    const outer = this.#outerOf(path);
    const returned = this.#returned.get(outer) ?? [];
    const part = path.slice(outer.length);
    if (!part.endsWith(']')) return [this.#lastOf(outer)];
    if (part.startsWith('/')) {
      this.#followed.set(path, new Set(returned));
      return [this.#lastOf(outer), ...returned.map(({ index }) => index)];
    }
    // An item or round continues with the session of the one whose end has made room for it.
    const at = returned.findIndex((end) => end.executor === executor);
    return [at === -1 ? this.#lastOf(outer) : returned.splice(at, 1)[0]?.index];
  }

  end(path: string, end: Returned): void {
    const outer = this.#outerOf(path);
    const followed = this.#followed.get(path);
    const earlier = (this.#returned.get(outer) ?? []).filter((one) => followed?.has(one) !== true);
    this.#returned.set(outer, [...earlier, end]);
  }

  /** The end at `index` was not the call's last, since it is retried. */
  resume(path: string, index: number | undefined): void {
    const outer = this.#outerOf(path);
    const others = (this.#returned.get(outer) ?? []).filter((end) => end.index !== index);
    this.#returned.set(outer, others);
  }

  /** The ends that the call's next event follows. */
  takeReturned(path: string): readonly number[] {
    const returned = this.#returned.get(path) ?? [];
    this.#returned.delete(path);
    return returned.map(({ index }) => index);
  }

  #outerOf(path: string): string {
    return outerPathsOf(path).find((outer) => this.#lastOf(outer) !== undefined) ?? '';
  }
}
