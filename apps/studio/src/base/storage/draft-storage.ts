/**
 * Drafts, per tab. A tab reads its own copy, which a reload keeps. Unsaved work also has a backup
 * that outlives the tab, under a key of its own; a tab without a copy starts from the newest backup.
 */
import { createStore } from 'zustand/vanilla';
import { browserStorage, scopedStorage, tabStorage, type TextStorage } from './safe-storage.ts';

/** In the tab's storage: the key of a draft's backup. */
const BACKUP_OF = 'backup-of.';
/** In the tab's storage: marks unsaved work that was done in this tab. */
const EDITED = 'edited.';
/** A tombstone in the tab's storage, which keeps the tab from adopting another tab's backup. */
const REMOVED = '';

export class DraftStorage {
  /** The keys of unsaved work that would be lost with the tab. */
  readonly atRisk = createStore<readonly string[]>(() => []);
  readonly #tab: TextStorage;
  readonly #browser: TextStorage;

  constructor(tab: TextStorage, browser: TextStorage) {
    this.#tab = tab;
    this.#browser = browser;
  }

  /** Reads a draft without copying it into this tab. */
  peek(key: string): string | undefined {
    const text = this.#tab.getItem(key) ?? this.#browser.getItem(this.#newestBackup(key));
    return text === null || text === REMOVED ? undefined : text;
  }

  /** Reads a draft and copies it into this tab, which isolates it from other tabs' later writes. */
  open(key: string): string | undefined {
    const text = this.peek(key);
    if (text !== undefined && this.#tab.getItem(key) === null) {
      this.#tab.setItem(BACKUP_OF + key, this.#newestBackup(key));
      this.#tab.setItem(key, text);
    }
    return text;
  }

  /** Stores unsaved work, with a backup that outlives the tab. */
  writeUnsaved(key: string, text: string): void {
    if (this.#tab.getItem(key) === text) return;
    this.#tab.setItem(EDITED + key, '');
    this.#backUp(key, text);
    this.#tab.setItem(key, text);
  }

  /** Stores text that needs no backup. A new tab gets the last write of any tab. */
  write(key: string, text: string): void {
    this.remove(key);
    this.#tab.setItem(key, text);
    this.#browser.setItem(key, text);
  }

  remove(key: string): void {
    this.#dropBackup(key);
    this.#browser.removeItem(key);
    this.#tab.removeItem(EDITED + key);
    this.#tab.setItem(key, REMOVED);
    this.#setAtRisk(key, false);
  }

  isEdited(key: string): boolean {
    return this.#tab.getItem(EDITED + key) !== null;
  }

  /** The keys under `prefix` that have a text, with the prefix removed. */
  names(prefix: string): readonly string[] {
    const keys = [...this.#tab.keys(prefix), ...this.#browser.keys(prefix)];
    return [...new Set(keys.map((key) => key.replace(/#.*/u, '')))]
      .filter((key) => this.peek(key) !== undefined)
      .map((key) => key.slice(prefix.length));
  }

  /** Rewrites this tab's backups that storage refused, or that another tab adopted and removed. */
  renewBackups(): void {
    for (const marker of this.#tab.keys(EDITED)) {
      const key = marker.slice(EDITED.length);
      const text = this.#tab.getItem(key);
      const backup = this.#browser.getItem(this.#tab.getItem(BACKUP_OF + key) ?? key);
      if (text !== null && text !== backup) this.#backUp(key, text);
    }
  }

  #newestBackup(key: string): string {
    return this.#browser.keys(`${key}#`).toSorted().at(-1) ?? key;
  }

  #backUp(key: string, text: string): void {
    const backup = `${key}#${Date.now()}-${Math.random().toString(36).slice(2)}`;
    const isStored = this.#browser.setItem(backup, text);
    if (isStored) {
      this.#dropBackup(key);
      this.#tab.setItem(BACKUP_OF + key, backup);
    } else this.#browser.removeItem(backup);
    this.#setAtRisk(key, !isStored);
  }

  #dropBackup(key: string): void {
    const backup = this.#tab.getItem(BACKUP_OF + key);
    if (backup !== null) this.#browser.removeItem(backup);
    this.#tab.removeItem(BACKUP_OF + key);
  }

  #setAtRisk(key: string, isAtRisk: boolean): void {
    const others = this.atRisk.getState().filter((other) => other !== key);
    this.atRisk.setState(isAtRisk ? [...others, key] : others, true);
  }
}

/** The drafts of a space. Those of `main` have no prefix, as in releases without spaces. */
export function draftStorageOf(space: () => string): DraftStorage {
  const scope = () => (space() === 'main' ? '' : `space/${space()}/`);
  return new DraftStorage(scopedStorage(tabStorage, scope), scopedStorage(browserStorage, scope));
}

let pageSpace = 'main';

/** The drafts of this page's space. */
export const draftStorage = draftStorageOf(() => pageSpace);

/** Call before the first draft is read. */
export function setDraftSpace(space: string): void {
  pageSpace = space;
  draftStorage.renewBackups();
}

/** Makes the browser confirm leaving the page while unsaved work has no backup. */
export function guardDrafts(): void {
  window.addEventListener('pagehide', () => draftStorage.renewBackups());
  window.addEventListener('beforeunload', (event) => {
    draftStorage.renewBackups();
    if (draftStorage.atRisk.getState().length > 0) event.preventDefault();
  });
}
