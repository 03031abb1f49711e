/**
 * Recent entries that every machine keeps in memory, so that they survive as long as any machine does. Each
 * entry has one author, which sends it to the others. Nothing is saved, so this works without the database.
 */
import type { Machines } from '../ports/machines.ts';
import { must } from '@stormglass/core';
import type { topicsOfSharedLog } from '../protocol/shared-log-topics.ts';

type LogMachines = Pick<Machines, 'self' | 'view' | 'calls'>;
type Topics<T> = ReturnType<typeof topicsOfSharedLog<T>>;

export class SharedLog<T> {
  readonly #machines: LogMachines;
  readonly #topics: Topics<T>;
  readonly #entriesMax: number;
  #entries = new Map<string, T>();

  /** @param entriesMax beyond this number the entries that came first are dropped */
  constructor(machines: LogMachines, topics: Topics<T>, entriesMax: number) {
    this.#machines = machines;
    this.#topics = topics;
    this.#entriesMax = entriesMax;
    machines.calls.serve(topics.put, (entries) => {
      for (const [key, entry] of entries) this.#set(key, entry);
    });
    machines.calls.serve(topics.all, () => [...this.#entries]);
    void this.#copy();
  }

  values(): T[] {
    return [...this.#entries.values()];
  }

  /** Adds or replaces an entry. A machine whose link is down misses it. */
  put(key: string, entry: T): void {
    this.#set(key, entry);
    for (const id of this.#others())
      this.#machines.calls.notify(id, this.#topics.put, [[key, entry]]);
  }

  #set(key: string, entry: T): void {
    this.#entries.set(key, entry);
    if (this.#entries.size > this.#entriesMax)
      this.#entries.delete(must(this.#entries.keys().next().value, 'it is not empty'));
  }

  #others(): readonly string[] {
    const members = this.#machines.view().machines;
    return members.map(({ id }) => id).filter((id) => id !== this.#machines.self);
  }

  /**
   * Copies from all machines, because some may also have just started. An entry received meanwhile is newer
   * and wins.
   */
  async #copy(): Promise<void> {
    const copyFrom = async (id: string): Promise<void> => {
      const all = await this.#machines.calls.call(id, this.#topics.all, null);
      const joined = new Map([...(all ?? []), ...this.#entries]);
      this.#entries = new Map([...joined].slice(-this.#entriesMax));
    };
    await Promise.all(this.#others().map(copyFrom));
  }
}
