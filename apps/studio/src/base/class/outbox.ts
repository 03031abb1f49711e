/** Answers and solutions that the server has not confirmed yet. IndexedDB keeps them across a reload. */
import type { Problem } from '@stormglass/contract';
import { createStore, del, set, type UseStore, values } from 'idb-keyval';
import { call, isTransient } from './api.ts';

const TIMEOUT_MS = 4_000;

type Body = Readonly<Record<string, unknown>>;

/** A PUT, which may be repeated. A newer one to the same path replaces it. */
interface Entry {
  /** Absent if the entry was made before the server said who is signed in. */
  readonly person: string | undefined;
  readonly path: string;
  readonly body: Body;
  /** A held entry is never sent: it waits for `take`. */
  readonly isHeld: boolean;
}

export class Outbox {
  #person: string | undefined;
  readonly #onRefusal: (problem: Problem) => void;
  readonly #entries = new Map<string, Entry>();
  readonly #sending = new Set<string>();
  #store: UseStore | undefined;

  constructor(onRefusal: (problem: Problem) => void) {
    this.#onRefusal = onRefusal;
  }

  /** Starts sending as this person. Takes over the entries of earlier pages, and deletes other people's. */
  async restore(person: string): Promise<void> {
    this.#person = person;
    for (const entry of this.#entries.values()) this.#keep(entry);
    await this.#withStore(async (store) => {
      for (const entry of await values<Entry>(store)) {
        if (this.#entries.has(entry.path)) continue;
        if ((entry.person ?? person) === person) this.#keep(entry);
        else await del(entry.path, store);
      }
    });
  }

  pending(path: string): Body | undefined {
    return this.#entries.get(path)?.body;
  }

  put(path: string, body: Body): void {
    this.#keep({ path, body, isHeld: false });
    this.flush();
  }

  hold(path: string, body: Body): void {
    this.#keep({ path, body, isHeld: true });
  }

  /** Removes an entry, and returns its body. */
  take(path: string): Body | undefined {
    const body = this.pending(path);
    if (this.#entries.delete(path)) void this.#withStore((store) => del(path, store));
    return body;
  }

  clear(): void {
    for (const path of this.#entries.keys()) this.take(path);
  }

  /** Tries each entry once. A path has one request at a time, so that the newest body arrives last. */
  flush(): void {
    if (this.#person === undefined) return;
    for (const entry of this.#entries.values())
      if (!entry.isHeld && !this.#sending.has(entry.path)) void this.#send(entry);
  }

  #keep(content: Omit<Entry, 'person'>): void {
    const entry = { ...content, person: this.#person };
    this.#entries.set(entry.path, entry);
    void this.#withStore((store) => set(entry.path, entry, store));
  }

  async #send(entry: Entry): Promise<void> {
    const { path, body } = entry;
    this.#sending.add(path);
    const response = await call('PUT', path, body, TIMEOUT_MS);
    this.#sending.delete(path);
    if (this.#entries.get(path) !== entry) return this.flush();
    if (!response.ok && isTransient(response.problem)) return;
    this.take(path);
    if (!response.ok) this.#onRefusal(response.problem);
  }

  async #withStore(action: (store: UseStore) => Promise<void>): Promise<void> {
    try {
      await action((this.#store ??= createStore('stormglass-class', 'outbox')));
    } catch {
      // Without IndexedDB the entries last as long as the page.
    }
  }
}
