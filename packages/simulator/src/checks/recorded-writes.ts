/**
 * What was written between two starts of a simulated cluster, for the checkers: each write with its name, its
 * dot, and what it replaces.
 */
import type { Effect, WriteOperation as RecordedWrite } from '@stormglass/checker';
import {
  type Capsule,
  EMPTY_CLOCK,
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
import type { RecordedDeletes } from './recorded-deletes.ts';

/** Under this name a version counts what was merged before everything started. */
const FORMER: WriterId = 'former';

type MergedCapsule = Exclude<Capsule, { kind: 'register' }>;

export class RecordedWrites {
  /** Of all writes until now, those of earlier starts too. */
  readonly #dots: Set<string>;
  readonly #deletes: RecordedDeletes;
  /** What was there when everything started. */
  readonly #found = new Set<string>();
  readonly #start: number;

  constructor(start: number, dots: Set<string>, deletes: RecordedDeletes) {
    this.#start = start;
    this.#dots = dots;
    this.#deletes = deletes;
  }

  /** No two writes have the same name, and what was found at a start counts as written then. */
  readonly nameOf = (write: RegisterWrite): string => {
    const name = plainNameOf(write);
    return this.#found.has(name) ? `${name}, found at start ${this.#start}` : name;
  };

  /**
   * What storage held when everything started, as one write for each part that can be lost alone. They
   * replace nothing, as nobody can name what was there before.
   * @param held in the form that it had before
   */
  find(key: Key, held: Capsule): readonly RecordedWrite[] {
    if (isDeleted(held)) return [];
    const start = this.#start;
    const { tombstones: _, ...part } = held;
    const written = { attempt: `start ${start}`, capsule: part, part };
    const note = (write: RecordedWrite): RecordedWrite => this.#deletes.note(key, written, write);
    if (part.kind === 'register') {
      return part.writes.map((write) => {
        this.#found.add(plainNameOf(write));
        this.#dots.add(this.nameOf(write));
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

  /** @param name for what has no name of its own */
  recordWrite(entry: WriteResultEntry, name: string): RecordedWrite {
    const { atUs, key, capsule, write } = entry;
    const { type: operation } = write;
    const attempt = `${entry.invocation}.${entry.attempt}`;
    const register = partOf(capsule, 'register');
    if (operation !== 'merge' && register?.kind === 'register') {
      // None is new where a later write of the session did not come out on top of an earlier one.
      const made = register.writes.find((one) => !this.#dots.has(this.nameOf(one)));
      if (made !== undefined) {
        this.#dots.add(this.nameOf(made));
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

  sent({ key, capsule }: SentEntry): readonly RecordedWrite[] {
    if (capsule.kind !== 'register') return [];
    return capsule.writes.map((made) => {
      const write = this.#registerWrite(key, made);
      return this.#deletes.note(key, { attempt: write.value, capsule, part: capsule }, write);
    });
  }

  /** An LWW write replaces every smaller one, and nothing else. */
  #registerWrite(key: Key, made: RegisterWrite): RecordedWrite {
    const { writer, counter, timestamp, context, dependencies, value } = made;
    const effect: Effect = value === null ? { kind: 'delete' } : { kind: 'put' };
    const rank = { time: timestamp, writer };
    const text = value ?? undefined;
    const common = { kind: 'write', key, value: this.nameOf(made), text, effect, rank } as const;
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

  /** The count that nobody had before is the dot of this merge; the rest is what it came upon. */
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

/** An LWW write is named by its stamp, others by their dot. */
const plainNameOf = ({ writer, counter, timestamp, value }: RegisterWrite): string =>
  `${value ?? 'deletion'} of ${counter === undefined ? `${writer} at ${timestamp}` : `${writer} ${counter}`}`;

/** What a put was handed, as it was handed over. */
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

/** Which of two merges of a field of a map is the newer one. */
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
