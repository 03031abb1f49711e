/**
 * The writes between two cluster starts in the checkers' format, each with name, dot and context.
 */
import type { Effect, WriteOperation as RecordedWrite } from '@stormglass/checker';
import {
  type Capsule,
  EMPTY_CLOCK,
  EXPIRY_WRITER,
  isDeleted,
  type Key,
  LWW_WRITER,
  NO_DEPENDENCIES,
  partOf,
  partsOf,
  type RegisterWrite,
  valueOf,
  type WriterId,
} from '@stormglass/core';
import type { SentEntry, WriteResultEntry } from '../history/history.ts';
import type { ClientWrites } from './client-writes.ts';
import type { RecordedDeletes } from './recorded-deletes.ts';

/** The writer under which versions count merges from before the cluster start. */
const FORMER: WriterId = 'former';

type MergedCapsule = Exclude<Capsule, { kind: 'register' }>;

export class RecordedWrites {
  /** The dots of all writes so far, including earlier starts. */
  readonly #dots: Set<string>;
  readonly #deletes: RecordedDeletes;
  readonly #answered: ClientWrites;
  /** The names of the writes recovered at this start. */
  readonly #found = new Set<string>();
  /** The clients' writes that were first sent since this start. */
  readonly #sent = new Set<string>();
  /** Memo: a write is named again by every read that returns it. */
  readonly #names = new Map<RegisterWrite, string>();
  readonly #start: number;

  constructor(start: number, dots: Set<string>, deletes: RecordedDeletes, answered: ClientWrites) {
    this.#start = start;
    this.#dots = dots;
    this.#deletes = deletes;
    this.#answered = answered;
  }

  /** A unique name. A recovered write counts as a new write made at the start. */
  readonly nameOf = (write: RegisterWrite, key: Key = ''): string => {
    const known = this.#names.get(write);
    if (known !== undefined) return known;
    const plain = plainNameOf(write, key);
    const name = this.#found.has(plain) ? `${plain}, found at start ${this.#start}` : plain;
    this.#names.set(write, name);
    return name;
  };

  /**
   * Records a recovered value as one write per part that could be lost alone. These writes replace
   * nothing, since versions no longer cover earlier writes.
   * @param held the value in its form before the start
   */
  find(key: Key, held: Capsule): readonly RecordedWrite[] {
    if (isDeleted(held)) return [];
    const start = this.#start;
    const { tombstones: _, ...part } = held;
    const written = { attempt: `start ${start}`, capsule: part, part };
    const note = (write: RecordedWrite): RecordedWrite => this.#deletes.note(key, written, write);
    if (part.kind === 'register') {
      // A start drops the tombstone of an expiry.
      return part.writes
        .filter(({ writer }) => writer !== EXPIRY_WRITER)
        .map((write) => {
          this.#found.add(plainNameOf(write, key));
          this.#dots.add(this.nameOf(write, key));
          const alone = { ...write, context: EMPTY_CLOCK, dependencies: NO_DEPENDENCIES };
          return note(this.#registerWrite(key, alone));
        });
    }
    this.#dots.add(`${FORMER} ${start}`);
    return partsFound(part).map((found, index) =>
      note({
        kind: 'write',
        key,
        value: `part ${index} of ${key} at start ${start}`,
        dot: { writer: FORMER, count: start },
        context: EMPTY_CLOCK,
        ...found,
      }),
    );
  }

  /** @param name used unless the write is a new register write, which names itself */
  recordWrite(entry: WriteResultEntry, name: string): RecordedWrite {
    const { atUs, key, capsule, write } = entry;
    const { type: operation } = write;
    const attempt = `${entry.invocation}.${entry.attempt}`;
    const register = partOf(capsule, 'register');
    if (operation !== 'merge' && register?.kind === 'register') {
      // There is no new write if it lost to an earlier write of the same session.
      const made = register.writes.find(
        (candidate) => !this.#dots.has(this.nameOf(candidate, key)),
      );
      if (made !== undefined) {
        this.#dots.add(this.nameOf(made, key));
        const recorded = { ...this.#registerWrite(key, made), text: textOf(write), atUs };
        return this.#deletes.note(key, { attempt, capsule, part: register }, recorded);
      }
    }
    const effect: Effect =
      operation === 'delete'
        ? { kind: 'delete' }
        : operation === 'merge'
          ? effectOf(write.operand)
          : { kind: 'put' };
    const common = { kind: 'write', atUs, key, value: name, text: textOf(write), effect } as const;
    for (const part of partsOf(capsule)) {
      const dot = part.kind === 'register' ? undefined : this.#mergedDot(part);
      if (dot === undefined) continue;
      const recorded = { ...common, ...rankOfFields(part, write), ...dot };
      return this.#deletes.note(key, { attempt, capsule, part }, recorded);
    }
    return common;
  }

  sent({ key, capsule }: Pick<SentEntry, 'key' | 'capsule'>): readonly RecordedWrite[] {
    if (capsule.kind !== 'register') return [];
    return capsule.writes.flatMap((made) => {
      if (made.writer === EXPIRY_WRITER) {
        // Its tombstone is seen again in every copy of the key.
        if (this.#dots.has(this.nameOf(made, key))) return [];
        this.#dots.add(this.nameOf(made, key));
      } else if (this.#isLateCopy(`sent ${plainNameOf(made, key)}`)) return [];
      const write = {
        ...this.#registerWrite(key, made),
        status: this.#answered.statusOf(key, made),
      };
      return this.#deletes.note(key, { attempt: write.value, capsule, part: capsule }, write);
    });
  }

  /**
   * Whether the write was sent before this start. Storage must not take it now, so it is no new write. If
   * it is acknowledged, however late, storage must have held it at the start.
   */
  #isLateCopy(name: string): boolean {
    if (!this.#dots.has(name)) this.#sent.add(name);
    this.#dots.add(name);
    return !this.#sent.has(name);
  }

  /** An LWW write replaces every smaller one, and nothing else. */
  #registerWrite(key: Key, made: RegisterWrite): RecordedWrite {
    const { writer, counter, timestamp, context, dependencies, value } = made;
    const effect: Effect = value === null ? { kind: 'delete' } : { kind: 'put' };
    const rank = { time: timestamp, writer };
    const text = value ?? undefined;
    const common = {
      kind: 'write',
      key,
      value: this.nameOf(made, key),
      text,
      effect,
      rank,
    } as const;
    if (counter !== undefined) {
      return { ...common, dot: { writer, count: counter }, context, dependencies };
    }
    return {
      ...common,
      dot: { writer: LWW_WRITER, count: timestamp },
      context: new Map([[LWW_WRITER, timestamp - 1]]),
      dependencies,
      stamp: rank,
    };
  }

  /** The first clock entry not seen before is the merge's dot; the rest of the clock is its context. */
  #mergedDot({
    clock,
    dependencies,
  }: MergedCapsule): Pick<RecordedWrite, 'dot' | 'context' | 'dependencies'> | undefined {
    for (const [writer, count] of clock) {
      const name = `${writer} ${count}`;
      if (this.#dots.has(name)) continue;
      this.#dots.add(name);
      const context = new Map<WriterId, number>(clock).set(writer, count - 1);
      return { dot: { writer, count }, context, dependencies };
    }
    return undefined;
  }
}

/**
 * An LWW write is named by its stamp, others by their dot. On machines a writer's stamps differ only
 * within a key, and so do the dots of expiries.
 */
const plainNameOf = ({ writer, counter, timestamp, value }: RegisterWrite, key: Key): string =>
  `${value ?? (counter === undefined || writer === EXPIRY_WRITER ? `deletion at ${key}` : 'deletion')} of ${counter === undefined ? `${writer} at ${timestamp}` : `${writer} ${counter}`}`;

/** The JSON text of a put. */
const textOf = (write: WriteResultEntry['write']): string | undefined =>
  write.type === 'put' ? write.value : undefined;

type Operand = Extract<WriteResultEntry['write'], { type: 'merge' }>['operand'];

function effectOf(operand: Operand): Effect {
  switch (operand.kind) {
    case 'counter':
      return { kind: 'counter', add: operand.add };
    case 'set':
      return { kind: 'set', add: operand.elements, remove: [] };
    case 'map':
      return { kind: 'map', fields: new Map(operand.fields) };
    case 'max':
      return { kind: 'max', value: operand.max };
  }
}

function partsFound(capsule: Capsule): readonly Pick<RecordedWrite, 'effect' | 'rank'>[] {
  switch (capsule.kind) {
    case 'register':
      return [];
    case 'counter':
      return [{ effect: { kind: 'counter', add: Number(valueOf(capsule)) } }];
    case 'set':
      return [{ effect: { kind: 'set', add: [...capsule.elements], remove: [] } }];
    case 'map':
      return Array.from(capsule.fields, ([name, { value, timestamp: time, writer }]) => ({
        effect: { kind: 'map', fields: new Map([[name, value]]) },
        rank: { time, writer },
      }));
    case 'max':
      return [{ effect: { kind: 'max', value: Number(valueOf(capsule)) } }];
  }
}

/** The rank that orders merges of the same map field. */
function rankOfFields(
  capsule: Capsule,
  write: WriteResultEntry['write'],
): Pick<RecordedWrite, 'rank'> {
  if (capsule.kind !== 'map' || write.type !== 'merge' || write.operand.kind !== 'map') {
    return {};
  }
  const [[name] = ['']] = write.operand.fields;
  const field = capsule.fields.get(name);
  return field === undefined ? {} : { rank: { time: field.timestamp, writer: field.writer } };
}
