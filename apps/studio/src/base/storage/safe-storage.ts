/** Web Storage that never throws. Writes that a full or blocked storage refuses stay in memory. */

export class SafeStorage {
  readonly #open: () => Storage;
  readonly #refused = new Map<string, string>();

  /** A function, because merely naming `localStorage` throws where it is forbidden. */
  constructor(open: () => Storage) {
    this.#open = open;
  }

  getItem(key: string): string | null {
    return this.#refused.get(key) ?? this.#try((storage) => storage.getItem(key)) ?? null;
  }

  /** Returns whether the text was persisted. */
  setItem(key: string, text: string): boolean {
    try {
      this.#open().setItem(key, text);
      this.#refused.delete(key);
      return true;
    } catch {
      // Remove the older text, which a reload would mistake for the latest.
      this.removeItem(key);
      this.#refused.set(key, text);
      return false;
    }
  }

  removeItem(key: string): void {
    this.#refused.delete(key);
    this.#try((storage) => storage.removeItem(key));
  }

  keys(prefix: string): readonly string[] {
    const stored = this.#try((storage) =>
      Array.from({ length: storage.length }, (_, index) => storage.key(index) ?? ''),
    );
    return [...(stored ?? []), ...this.#refused.keys()].filter((key) => key.startsWith(prefix));
  }

  #try<T>(action: (storage: Storage) => T): T | undefined {
    try {
      return action(this.#open());
    } catch {
      return undefined;
    }
  }
}

export type TextStorage = Pick<SafeStorage, 'getItem' | 'setItem' | 'removeItem' | 'keys'>;

/** The part of a storage whose keys begin with `scope()`. */
export const scopedStorage = (storage: TextStorage, scope: () => string): TextStorage => ({
  getItem: (key) => storage.getItem(scope() + key),
  setItem: (key, text) => storage.setItem(scope() + key, text),
  removeItem: (key) => storage.removeItem(scope() + key),
  keys: (prefix) => storage.keys(scope() + prefix).map((key) => key.slice(scope().length)),
});

export const browserStorage = new SafeStorage(() => localStorage);
export const tabStorage = new SafeStorage(() => sessionStorage);
