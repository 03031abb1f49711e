/**
 * The outbox of a storage node (docs/internals/commits.md#notes). Each entry, called a note, requests a run
 * or signals a run. A note is saved in the same batch as the commit or change that caused it, and stays until
 * the controller asks for its removal.
 */
import {
  type Capsule,
  clocksEqual,
  type Failure,
  hasValue,
  isWriteId,
  type Key,
  segmentOfId,
  siblingsOf,
  type SpaceId,
  valueChangesOf,
  valueOf,
  versionOf,
} from '@stormglass/core';
import { noteIdOf } from '../../messaging/note-id.ts';
import type { Ports } from '../../ports/ports.ts';
import { failureOfRefusal, ignoreRefusal } from '../../ports/store.ts';
import type { Note, NoteName } from '../../protocol/values/note.ts';
import type { ChangeNote } from '../../schemas/notes.ts';
import type { MergeRequest } from '../admission/storage-requests.ts';
import {
  changeNoteKeyOf,
  eachChangeNoteKeyOf,
  notePrefixOf,
  signalNoteKeyOf,
  startNoteKeyOf,
} from '../records/store-key.ts';
import type { GroupCommit, Saved } from '../values/group-commit.ts';
import { type EncodedNote, NOTE_PAGE, NoteFeed, type NoteFeedOptions } from './note-feed.ts';
import { Watches } from './watches.ts';
import { latestMsOf } from '../../ports/clock.ts';

/**
 * The maximum combined length of a change's old and new values, so that its note fits into a frame between
 * machines.
 */
const CHANGE_LENGTH_MAX = 16 * 1024 * 1024;

interface OutboxOptions extends NoteFeedOptions {
  readonly ports: Pick<Ports, 'clock'>;
  readonly groupCommit: GroupCommit;
}

interface Change {
  readonly key: Key;
  readonly before: Capsule | undefined;
  readonly after: Capsule;
}

/** A removal that is checking which note is currently stored under its key. */
interface Check {
  readonly key: string;
  isReplaced: boolean;
}

function storeKeyOfNote(name: NoteName): string {
  if (name.kind !== 'change')
    return (name.kind === 'start' ? startNoteKeyOf : signalNoteKeyOf)(name.space, name.id);
  return name.cause === undefined
    ? changeNoteKeyOf(name.trigger, name.key)
    : eachChangeNoteKeyOf(name.trigger, name.id, name.key);
}

const isReplaceable = (name: NoteName): boolean =>
  name.kind === 'change' && name.cause === undefined;

/**
 * Whether a write actually changed the key. A commit that repeats a flushed write adds only dependencies, and
 * a delete may find nothing to delete.
 */
const isChange = ({ before, after }: Change): boolean =>
  hasValue(before) && hasValue(after)
    ? !clocksEqual(versionOf(before), versionOf(after))
    : hasValue(before) !== hasValue(after);

function keepsValue({ before, after }: Change): boolean {
  if (before === undefined || valueOf(before) !== valueOf(after)) return false;
  const known = new Set(siblingsOf(before).map(({ value }) => value));
  return siblingsOf(after).every(({ value }) => known.has(value));
}

export class Outbox {
  readonly watches: Watches;
  readonly feed: NoteFeed;
  readonly #options: OutboxOptions;
  /** For each store key, how many change notes are being saved. */
  readonly #unsaved = new Map<string, number>();
  readonly #checks = new Map<string, Set<Check>>();
  #changes = 0;

  constructor(options: OutboxOptions) {
    this.#options = options;
    this.watches = new Watches(options);
    this.feed = new NoteFeed(options);
  }

  encode(note: Note): EncodedNote {
    return { note, key: storeKeyOfNote(note), bytes: this.#options.codec.encode(note) };
  }

  /** The notes that a write produces, or `undefined` if there are none. */
  notesOf(change: Change, request: MergeRequest): EncodedNote[] | undefined {
    const { key, before, after } = change;
    const watches = this.watches.of(key);
    if (watches.length === 0 || request.isLoad === true || !isChange(change)) return undefined;
    const { address, term, ports } = this.#options;
    const { invocation, depth = 0, watch, isExpiry = false } = request;
    const by =
      invocation === undefined || isWriteId(invocation) ? undefined : segmentOfId(invocation).run;
    const nowMs = latestMsOf(ports.clock);
    const changes = watches.some(({ on }) => on !== undefined)
      ? valueChangesOf(before, after, { isExpiry, nowMs })
      : [];
    const noteOf = (trigger: string, more: Partial<ChangeNote>): EncodedNote => {
      this.#changes += 1;
      // Include the time in the id, because terms restart after an import while the idempotency records of
      // earlier notes remain.
      const id = noteIdOf(`${address} ${term} ${this.#changes} ${nowMs} ${trigger}`);
      const note = { kind: 'change', id, depth: depth + 1, trigger, key, by, ...more } as const;
      const length = (more.before?.length ?? 0) + (more.value?.length ?? 0);
      return this.encode(
        length > CHANGE_LENGTH_MAX
          ? { ...note, before: undefined, value: undefined, isTooLarge: true }
          : note,
      );
    };
    const notes: EncodedNote[] = [];
    for (const [trigger, own] of Map.groupBy(watches, (candidate) => candidate.trigger)) {
      // A trigger that normalizes a value and writes it back must not loop forever, so it ignores its own
      // write if the value is unchanged. Other triggers see every put.
      const isEcho = trigger === watch && keepsValue(change);
      if (!isEcho && own.some(({ on }) => on === undefined)) notes.push(noteOf(trigger, {}));
      for (const keyChange of changes) {
        if (!own.some(({ on }) => on?.includes(keyChange.cause) === true)) continue;
        // Do not attribute an expiry to the writer that happened to find the value expired.
        if (keyChange.cause === 'expiry')
          notes.push(noteOf(trigger, { ...keyChange, by: undefined, depth: 1 }));
        else if (!isEcho || keyChange.before !== keyChange.value)
          notes.push(noteOf(trigger, keyChange));
      }
    }
    return notes.length === 0 ? undefined : notes;
  }

  /**
   * Call when change notes join a batch. Returns the callback to call when that batch has been saved or
   * refused.
   */
  whileSaving(notes: readonly EncodedNote[]): Saved {
    for (const { key } of notes) {
      this.#unsaved.set(key, (this.#unsaved.get(key) ?? 0) + 1);
      for (const check of this.#checks.get(key) ?? []) check.isReplaced = true;
    }
    return (failure) => {
      for (const { key } of notes) {
        const left = (this.#unsaved.get(key) ?? 0) - 1;
        if (left > 0) this.#unsaved.set(key, left);
        else this.#unsaved.delete(key);
      }
      if (failure === undefined) this.feed.add(notes);
    };
  }

  /** Removes the notes, except for change notes that a newer note has replaced. */
  remove(names: readonly NoteName[], done: Saved): void {
    const changes = names.filter(isReplaceable);
    const others = names.filter((name) => !isReplaceable(name)).map(storeKeyOfNote);
    const removeWith = (keys: readonly string[]): void => {
      for (const name of names) this.feed.onRemoved(storeKeyOfNote(name), name.id);
      this.#options.groupCommit.remove([...others, ...keys], done);
    };
    if (changes.length === 0) {
      removeWith([]);
      return;
    }
    const checks = changes.map((name) => this.#beginCheck(storeKeyOfNote(name)));
    Promise.all(changes.map((name) => this.#isStored(name)))
      .then((stored) => {
        for (const check of checks) this.#endCheck(check);
        const current = checks.filter(({ isReplaced }, at) => stored[at] === true && !isReplaced);
        removeWith(current.map(({ key }) => key));
      })
      .catch(this.#options.failed);
  }

  /** Removes the watches and notes of a space other than `main`. */
  clear(space: SpaceId, done: Saved): void {
    this.watches.clear(space, (failure) => {
      if (failure !== undefined) done(failure);
      else this.#clearNotes(space).catch(failureOfRefusal).then(done, this.#options.failed);
    });
  }

  async #clearNotes(space: SpaceId): Promise<Failure | undefined> {
    const { store, groupCommit } = this.#options;
    for (;;) {
      const keys: string[] = [];
      const onDamaged = (key: string): void => void keys.push(key);
      const page = await store.scan({ prefix: notePrefixOf(space), ...NOTE_PAGE, onDamaged });
      keys.push(...page.map(({ key }) => key));
      if (keys.length === 0) return undefined;
      const failure = await new Promise<Failure | undefined>((resolve) => {
        groupCommit.remove(keys, resolve);
      });
      if (failure !== undefined) return failure;
    }
  }

  async #isStored(name: NoteName): Promise<boolean> {
    const { store, codec } = this.#options;
    const bytes = await store.load(storeKeyOfNote(name)).catch(ignoreRefusal);
    const stored = bytes && codec.decode(bytes);
    return stored?.kind === 'change' && stored.id === name.id;
  }

  #beginCheck(key: string): Check {
    const check = { key, isReplaced: this.#unsaved.has(key) };
    this.#checks.set(key, (this.#checks.get(key) ?? new Set<Check>()).add(check));
    return check;
  }

  #endCheck(check: Check): void {
    const checks = this.#checks.get(check.key);
    checks?.delete(check);
    if (checks?.size === 0) this.#checks.delete(check.key);
  }
}
