/** Answers and solutions that the server has not confirmed yet. IndexedDB keeps them across a reload. */
import type { Problem } from '@stormglass/contract';
import { createStore, del, set, type UseStore, values } from 'idb-keyval';
import { call } from './api.ts';

const TIMEOUT_MS = 4_000;

type Body = Readonly<Record<string, unknown>>;

/** A PUT, which may be repeated. A newer one to the same path replaces it. */
interface Entry {
  readonly person: string;
  readonly path: string;
  readonly body: Body;
}

export class Outbox {
  readonly #person: string;
  readonly #onRefusal: (problem: Problem) => void;
  readonly #entries = new Map<string, Entry>();
  readonly #sending = new Set<string>();
  #store: UseStore | undefined;

  constructor(person: string, onRefusal: (problem: Problem) => void) {
    this.#person = person;
    this.#onRefusal = onRefusal;
  }

  /** Takes over the entries of earlier pages, and deletes those of other people. */
  async restore(): Promise<void> {
    await this.#withStore(async (store) => {
      for (const entry of await values<Entry>(store)) {
        if (this.#entries.has(entry.path)) continue;
        if (entry.person === this.#person) this.#entries.set(entry.path, entry);
        else await del(entry.path, store);
      }
    });
  }

  pending(path: string): Body | undefined {
    return this.#entries.get(path)?.body;
  }

  put(path: string, body: Body): void {
    const entry = { person: this.#person, path, body };
    this.#entries.set(path, entry);
    void this.#withStore((store) => set(path, entry, store));
    this.flush();
  }

  /** Tries each entry once. A path has one request at a time, so that the newest body arrives last. */
  flush(): void {
    for (const entry of this.#entries.values())
      if (!this.#sending.has(entry.path)) void this.#send(entry);
  }

  async #send(entry: Entry): Promise<void> {
    const { path, body } = entry;
    this.#sending.add(path);
    const response = await call('PUT', path, body, TIMEOUT_MS);
    this.#sending.delete(path);
    if (this.#entries.get(path) !== entry) return this.flush();
    if (!response.ok && isTransient(response.problem)) return;
    this.#entries.delete(path);
    void this.#withStore((store) => del(path, store));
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

const isTransient = ({ status }: Problem): boolean =>
  status === 0 || status === 429 || status >= 500;
