/**
 * Delivers a node's notes to their reader. The reader first scans the store, and then follows the notes that
 * have become ready since, which are kept in memory. If those exceed their memory limit, or the term changes,
 * the reader scans the store again. So every note is delivered at least once, and a backlog uses no memory.
 */
import { totalLength } from '@stormglass/core';
import type { Codec } from '../../ports/codec.ts';
import { ignoreRefusal, type Store } from '../../ports/store.ts';
import type { Address, Transport } from '../../ports/transport.ts';
import type { MessageOf } from '../../protocol/role-message.ts';
import type { Note, NoteCursor } from '../../protocol/values/note.ts';
import type { OpenWork } from '../admission/open-work.ts';
import type { OutboxRecord } from '../records/outbox-record.ts';
import { NOTE_PREFIX, startNoteKeyOf } from '../records/store-key.ts';

export const NOTE_PAGE = { limit: 200, bytesMax: 1024 * 1024 };
const RECENT_MAX = 2_000;
const RECENT_BYTES_MAX = 2 * 1024 * 1024;

export interface NoteFeedOptions {
  readonly address: Address;
  readonly term: number;
  readonly transport: Transport;
  readonly store: Store;
  readonly codec: Codec<OutboxRecord>;
  readonly work: OpenWork;
  readonly failed: (cause: unknown) => void;
}

export interface EncodedNote {
  readonly note: Note;
  /** The store key. */
  readonly key: string;
  readonly bytes: Uint8Array;
}

interface Recent {
  readonly note: Note;
  readonly bytes: number;
  readonly position: number;
  isSent: boolean;
}

type Ask = MessageOf<'storage.notes'>;

export class NoteFeed {
  readonly #options: NoteFeedOptions;
  /** By store key, in the order of their positions. */
  readonly #recent = new Map<string, Recent>();
  /** The requests that are waiting for a new note, by sender. */
  readonly #asks = new Map<Address, Ask>();
  #recentBytes = 0;
  #position = 0;
  /** The notes up to this position are only in the store. */
  #droppedUpTo = 0;
  #isClosed = false;

  constructor(options: NoteFeedOptions) {
    this.#options = options;
  }

  close(): void {
    this.#isClosed = true;
  }

  /**
   * Makes notes available to the reader. Call this once the notes are durable, and so are the writes that
   * their runs must see.
   */
  add(notes: readonly EncodedNote[]): void {
    for (const { key, note, bytes } of notes) {
      const replaced = this.#drop(key);
      const unsent = replaced?.isSent === false ? replaced.note : undefined;
      this.#position += 1;
      const position = this.#position;
      this.#recent.set(key, {
        // One run handles both changes, so keep the smaller depth. Otherwise the depth limit that ends a loop
        // could also discard a change that came from outside the loop.
        note:
          unsent?.kind === 'change' && note.kind === 'change'
            ? { ...note, depth: Math.min(unsent.depth, note.depth) }
            : note,
        bytes: bytes.length,
        position,
        isSent: false,
      });
      this.#recentBytes += bytes.length;
    }
    if (this.#recent.size > RECENT_MAX || this.#recentBytes > RECENT_BYTES_MAX)
      this.#dropUpTo(this.#position);
    for (const ask of [...this.#asks.values()]) this.onAsk(ask);
  }

  onRemoved(key: string, id: string): void {
    if (this.#recent.get(key)?.note.id === id) this.#drop(key);
  }

  onAsk(ask: Ask): void {
    const { term } = this.#options;
    const { cursor, from } = ask;
    if ((this.#asks.get(from)?.request ?? 0) <= ask.request) this.#asks.delete(from);
    if (cursor?.term === term && cursor.after !== undefined) this.#scan(ask, cursor);
    else if (cursor?.term !== term || cursor.position < this.#droppedUpTo)
      this.#scan(ask, { term, position: this.#position });
    else {
      this.#dropUpTo(cursor.position);
      const page = this.#recent.values().take(NOTE_PAGE.limit).toArray();
      // Unless the page is full, advance to the current position. The last notes may already have been
      // removed, but `onFindEnd` has counted them.
      const position =
        (page.length < NOTE_PAGE.limit ? undefined : page.at(-1)?.position) ?? this.#position;
      for (const recent of page) recent.isSent = true;
      if (position > cursor.position)
        this.#reply(
          ask,
          page.map(({ note }) => note),
          { term, position },
        );
      else if (!this.#asks.has(from)) this.#asks.set(from, ask);
    }
  }

  onFindStart({ from, request, space, id }: MessageOf<'storage.find-start'>): void {
    const { store, transport, address, failed } = this.#options;
    store
      .load(startNoteKeyOf(space, id))
      .then(
        (bytes) => bytes !== undefined,
        (error: unknown) => ignoreRefusal(error) ?? true,
      )
      .then((isStored) => {
        if (!this.#isClosed)
          transport.send(from, { type: 'storage.start-found', request, from: address, isStored });
      })
      .catch(failed);
  }

  /**
   * Replies with the cursor at the end of the notes. It first waits for work in progress, because an
   * acknowledged commit may still be merging, and its notes are added only afterwards.
   */
  onFindEnd({ from, request }: MessageOf<'storage.find-notes-end'>): void {
    const { transport, address, term, work } = this.#options;
    work.whenEnded(() => {
      const cursor = { term, position: this.#position };
      if (!this.#isClosed)
        transport.send(from, { type: 'storage.notes-end', request, from: address, cursor });
    });
  }

  #scan(ask: Ask, cursor: NoteCursor): void {
    const { store, codec, work, failed } = this.#options;
    const range = { prefix: NOTE_PREFIX, after: cursor.after, ...NOTE_PAGE };
    store
      .scan({ ...range, onDamaged: () => undefined })
      .then((page) => {
        const records = page.map(({ key, bytes }) => ({ key, record: codec.decode(bytes) }));
        const reply = (): void => {
          const notes = records.flatMap(({ key, record }) =>
            isNote(record) ? this.#handOut(key, record) : [],
          );
          this.#reply(ask, notes, { ...cursor, after: page.at(-1)?.key });
        };
        // Wait for work in progress. The store may show a batch before it is durable, or a start note before
        // its commit is merged.
        if (page.length === 0) reply();
        else work.whenEnded(reply);
      }, ignoreRefusal)
      .catch(failed);
  }

  /**
   * The note to send for a stored note. If the note is also in memory, the in-memory copy is sent and marked
   * as sent.
   */
  #handOut(key: string, stored: Note): Note {
    const recent = this.#recent.get(key);
    if (recent?.note.id !== stored.id) return stored;
    recent.isSent = true;
    return recent.note;
  }

  #reply({ from, request }: Ask, notes: Note[], cursor: NoteCursor): void {
    const { transport, address } = this.#options;
    if (!this.#isClosed)
      transport.send(from, { type: 'storage.notes-result', request, from: address, notes, cursor });
  }

  #dropUpTo(position: number): void {
    for (const [key, recent] of this.#recent) {
      if (recent.position > position) break;
      this.#drop(key);
    }
    this.#droppedUpTo = position;
  }

  #drop(key: string): Recent | undefined {
    const recent = this.#recent.get(key);
    this.#recent.delete(key);
    this.#recentBytes -= recent?.bytes ?? 0;
    return recent;
  }
}

const isNote = (record: OutboxRecord): record is Exclude<OutboxRecord, { kind: 'watches' }> =>
  record.kind !== 'watches';

export const bytesOfNotes = (notes: readonly EncodedNote[]): number =>
  totalLength(notes.map(({ bytes }) => bytes));
