/**
 * The server's lectures: the built-in one, and uploaded ones, which are durable and outlast a class. An
 * upload hides a built-in lecture with the same id until it is deleted.
 */
import type { LectureSummary } from '@stormglass/contract';
import { shown, Table, type TableCluster, TABLES } from '@stormglass/control';
import { fail, type Result, succeed } from '@stormglass/core';
import { minutesOf, partsOf } from '@stormglass/lessons';
import { builtInLectures, type LectureFile } from '@stormglass/lessons/built-in';
import { parseLecture } from '@stormglass/lessons/read';

const UPLOADED_LECTURES_MAX = 100;

interface Entry extends LectureFile {
  readonly isBuiltIn: boolean;
}

export const summaryOfLecture = ({ lecture, isBuiltIn }: Entry): LectureSummary => ({
  id: lecture.id,
  title: lecture.title,
  goal: lecture.goal,
  minutes: minutesOf(lecture.items),
  parts: partsOf(lecture),
  isBuiltIn,
});

export class LectureStore {
  readonly #cluster: TableCluster;
  readonly #records: Table<{ readonly text: string }>;
  readonly #uploaded = new Map<string, Entry>();
  #builtIn: ReadonlyMap<string, Entry> | undefined;

  constructor(cluster: TableCluster) {
    this.#cluster = cluster;
    this.#records = new Table(cluster, TABLES.lectures);
  }

  async load(term: AbortSignal): Promise<void> {
    await this.#records.lead(term);
    for (const [id, { text }] of this.#records.entries()) {
      const parsed = parseLecture(text);
      if (parsed.ok) this.#uploaded.set(id, { lecture: parsed.lecture, text, isBuiltIn: false });
      else this.#cluster.ports.warn(parsed.problems, `the lecture ${id} no longer parses`);
    }
  }

  close(): Promise<void> {
    return this.#records.flush();
  }

  /** Fails with `lecture-not-found`. */
  find(id: string): Result<Entry> {
    const entry = this.#uploaded.get(id) ?? this.#readBuiltIn().get(id);
    if (entry !== undefined) return succeed(entry);
    const detail = `No lecture is called ${shown(id)}. GET /api/v1/lectures lists them.`;
    return fail({ type: 'lecture-not-found', detail });
  }

  /** The built-in lectures, then the others by id. */
  list(): LectureSummary[] {
    const uploaded = [...this.#uploaded].toSorted(([a], [b]) => a.localeCompare(b));
    return Array.from(new Map([...this.#readBuiltIn(), ...uploaded]).values(), summaryOfLecture);
  }

  /** Stores a lecture that has passed its check. Fails if there is no room. */
  async put({ lecture, text }: LectureFile): Promise<Result<LectureSummary>> {
    if (!this.#uploaded.has(lecture.id) && this.#uploaded.size >= UPLOADED_LECTURES_MAX) {
      const detail = `This server has ${UPLOADED_LECTURES_MAX} uploaded lectures. Delete one first.`;
      return fail({ type: 'space-full', limit: 'lectures', detail });
    }
    const refusal = this.#records.reserve({ text });
    if (refusal !== undefined) return fail(refusal);
    const entry = { lecture, text, isBuiltIn: false };
    this.#uploaded.set(lecture.id, entry);
    await this.#records.set(lecture.id, { text });
    return succeed(summaryOfLecture(entry));
  }

  delete(id: string): Promise<void> {
    this.#uploaded.delete(id);
    return this.#records.delete(id);
  }

  #readBuiltIn(): ReadonlyMap<string, Entry> {
    this.#builtIn ??= new Map(
      builtInLectures().map((file) => [file.lecture.id, { ...file, isBuiltIn: true }]),
    );
    return this.#builtIn;
  }
}
