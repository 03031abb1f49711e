/**
 * The server's lessons: the built-in ones, which are read on first use, and uploaded ones, which are durable
 * and outlast a class. An uploaded lesson hides a built-in one with the same id until it is deleted.
 */
import type { LessonSummary } from '@stormglass/contract';
import { shown, type StoredLesson, Table, type TableCluster, TABLES } from '@stormglass/control';
import { fail, must, type Result, succeed } from '@stormglass/core';
import { digestOf } from '@stormglass/lessons';
import { builtInLessons, type LessonFile } from '@stormglass/lessons/built-in';
import { parseStoredLesson } from '@stormglass/lessons/read';
import { LessonChecker } from './lesson-checker.ts';

const UPLOADED_MAX = 100;

interface Entry extends LessonFile {
  readonly digest: string;
  readonly isBuiltIn: boolean;
  ways?: Promise<number>;
}

export class LessonStore {
  readonly checker = new LessonChecker();
  readonly #cluster: TableCluster;
  readonly #records: Table<StoredLesson>;
  readonly #uploaded = new Map<string, Entry>();
  #builtIn: ReadonlyMap<string, Entry> | undefined;

  constructor(cluster: TableCluster) {
    this.#cluster = cluster;
    this.#records = new Table(cluster, TABLES.lessons);
  }

  async load(term: AbortSignal): Promise<void> {
    await this.#records.lead(term);
    for (const [id, record] of this.#records.entries()) this.#add(id, record);
  }

  close(): Promise<void> {
    return this.#records.flush();
  }

  get(id: string): Entry | undefined {
    return this.#uploaded.get(id) ?? this.#readBuiltIn().get(id);
  }

  /** Fails with `lesson-not-found`. */
  find(id: string): Result<Entry> {
    const entry = this.get(id);
    if (entry !== undefined) return succeed(entry);
    const detail = `No lesson is called ${shown(id)}. GET /api/v1/lessons lists them.`;
    return fail({ type: 'lesson-not-found', detail });
  }

  /** The built-in lessons in their order, then the others by number and id. */
  list(): Promise<readonly LessonSummary[]> {
    const uploaded = [...this.#uploaded].toSorted(
      ([idA, a], [idB, b]) =>
        (a.lesson.number ?? 0) - (b.lesson.number ?? 0) || idA.localeCompare(idB),
    );
    const entries = new Map([...this.#readBuiltIn(), ...uploaded]);
    return Promise.all(entries.values().map((entry) => this.summaryOf(entry)));
  }

  /** Stores a lesson that has passed its check. Fails if there is no room. */
  async put(id: string, record: StoredLesson): Promise<Result<LessonSummary>> {
    if (!this.#uploaded.has(id) && this.#uploaded.size >= UPLOADED_MAX) {
      const detail = `This server has ${UPLOADED_MAX} uploaded lessons. Delete one first.`;
      return fail({ type: 'space-full', limit: 'lessons', detail });
    }
    const refusal = this.#records.reserve(record);
    if (refusal !== undefined) return fail(refusal);
    this.#add(id, record);
    const entry = must(this.#uploaded.get(id), 'a checked lesson parses');
    await this.#records.set(id, record);
    return succeed(await this.summaryOf(entry));
  }

  delete(id: string): Promise<void> {
    this.#uploaded.delete(id);
    return this.#records.delete(id);
  }

  #add(id: string, { text, ways }: StoredLesson): void {
    const parsed = parseStoredLesson(text);
    if (!parsed.ok)
      return this.#cluster.ports.warn(parsed.problems, `the lesson ${id} no longer parses`);
    const { lesson } = parsed;
    this.#uploaded.set(id, {
      lesson,
      text,
      digest: digestOf(text),
      isBuiltIn: false,
      ways: Promise.resolve(ways),
    });
  }

  #readBuiltIn(): ReadonlyMap<string, Entry> {
    this.#builtIn ??= new Map(
      builtInLessons().map((file) => [
        file.lesson.id,
        { ...file, digest: digestOf(file.text), isBuiltIn: true },
      ]),
    );
    return this.#builtIn;
  }

  async summaryOf(entry: Entry): Promise<LessonSummary> {
    const { lesson, digest, isBuiltIn } = entry;
    const { id, title, minutes, number, task } = lesson;
    entry.ways ??= task === undefined ? Promise.resolve(0) : this.checker.countInterleavings(task);
    return { id, title, digest, ways: await entry.ways, minutes, number, isBuiltIn };
  }
}
