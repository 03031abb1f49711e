/**
 * Recent entries that every machine keeps in memory, so that they last for as long as any machine does.
 * Each entry has one author, who sends it to the others. Nothing is saved, so it works without the engine.
 */
import { must } from '@stormglass/core';
import * as z from 'zod';
import { ignoreUnreachable, type Machines } from '@stormglass/control';

type LogMachines = Pick<Machines, 'self' | 'view'> & {
  readonly peers: Pick<Machines['peers'], 'call' | 'notify' | 'serve'>;
};

interface LogDefinition<T> {
  /** Part of the peers' topics, so it never changes. An earlier release ignores topics that it lacks. */
  readonly name: string;
  readonly schema: z.ZodType<T>;
  /** Beyond this number the entries that came first are dropped. */
  readonly entriesMax: number;
}

const pairs = z.array(z.tuple([z.string(), z.unknown()]));

export class SharedLog<T> {
  readonly #machines: LogMachines | undefined;
  readonly #definition: LogDefinition<T>;
  #entries = new Map<string, T>();

  constructor(machines: LogMachines | undefined, definition: LogDefinition<T>) {
    this.#machines = machines;
    this.#definition = definition;
    machines?.peers.serve(`${definition.name}.put`, (body) => {
      for (const [key, entry] of this.#parse(body)) this.#set(key, entry);
    });
    machines?.peers.serve(`${definition.name}.all`, () => [...this.#entries]);
    void this.#copy();
  }

  values(): T[] {
    return [...this.#entries.values()];
  }

  /** Adds or replaces an entry. A machine whose link is down misses it. */
  put(key: string, entry: T): void {
    this.#set(key, entry);
    for (const id of this.#others())
      this.#machines?.peers.notify(id, `${this.#definition.name}.put`, [[key, entry]]);
  }

  #set(key: string, entry: T): void {
    this.#entries.set(key, entry);
    if (this.#entries.size > this.#definition.entriesMax)
      this.#entries.delete(must(this.#entries.keys().next().value, 'it is not empty'));
  }

  /** Leaves out the entries of a later release that this one cannot read. */
  #parse(body: unknown): (readonly [string, T])[] {
    return (pairs.safeParse(body).data ?? []).flatMap(([key, value]) => {
      const { data } = this.#definition.schema.safeParse(value);
      return data === undefined ? [] : [[key, data] as const];
    });
  }

  #others(): readonly string[] {
    const members = this.#machines?.view().machines ?? [];
    return members.map(({ id }) => id).filter((id) => id !== this.#machines?.self);
  }

  /** Asks all, since some may be as new as this machine. An entry sent meanwhile is the newer one. */
  async #copy(): Promise<void> {
    const { name, entriesMax } = this.#definition;
    const copyFrom = async (id: string): Promise<void> => {
      const all = await this.#machines?.peers
        .call(id, `${name}.all`, null)
        .catch(ignoreUnreachable);
      const joined = new Map([...this.#parse(all), ...this.#entries]);
      this.#entries = new Map([...joined].slice(-entriesMax));
    };
    await Promise.all(this.#others().map(copyFrom));
  }
}
