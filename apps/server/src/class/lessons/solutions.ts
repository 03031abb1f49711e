/**
 * The newest solution of each person to each lesson, with their first try. A solution stays when its author
 * leaves, because the course grades it later. It is deleted when the class closes, or when somebody else
 * needs its room.
 */
import type { SolutionDetail } from '@stormglass/contract';
import { type StoredSolution, Table, type TableCluster, TABLES } from '@stormglass/control';
import { fail, type Result, succeed } from '@stormglass/core';
import { SOLUTION_LENGTH_MAX } from '@stormglass/lessons';
import type { SignIns } from '../../access/sign-ins.ts';
import { streamedList } from '../../http/json-chunks.ts';

export const SOLUTIONS_MAX = 12_000;

export class Solutions {
  readonly #records: Table<StoredSolution>;
  readonly #signIns: SignIns;

  constructor(cluster: TableCluster, signIns: SignIns) {
    this.#records = new Table(cluster, TABLES.solutions);
    this.#signIns = signIns;
  }

  load(term: AbortSignal): Promise<void> {
    return this.#records.lead(term);
  }

  close(): Promise<void> {
    return this.#records.flush();
  }

  async put(lesson: string, submission: SolutionDetail): Promise<Result<SolutionDetail>> {
    const { firstSolution: reported = '', ...newest } = submission;
    if (Math.max(newest.solution.length, reported.length) > SOLUTION_LENGTH_MAX) {
      return fail({
        type: 'body-too-large',
        detail: `A solution has at most ${SOLUTION_LENGTH_MAX} characters. Send only the changed lines.`,
      });
    }
    const key = `${lesson}/${newest.person}`;
    const earliest = this.#records.get(key)?.detail ?? submission;
    const firstSolution = earliest.firstSolution ?? earliest.solution;
    const detail = {
      ...newest,
      ...(firstSolution !== newest.solution && { firstSolution }),
      ...(earliest.isDone === true && { isDone: true }),
    };
    const refusal = this.#records.reserve({ lesson, detail });
    if (refusal !== undefined) return fail(refusal);
    if (this.#records.get(key) === undefined && !this.#makeRoom()) {
      return fail({
        type: 'class-full',
        detail: `The class holds ${SOLUTIONS_MAX} solutions. Its owner has to export and close it.`,
      });
    }
    await this.#records.set(key, { lesson, detail });
    return succeed(detail);
  }

  list(lesson: string): readonly SolutionDetail[] {
    return this.#records
      .values()
      .filter((record) => record.lesson === lesson)
      .map(({ detail }) => this.#withAuthor(detail));
  }

  isDoneBy(person: string, lesson: string): boolean {
    return this.#records.get(`${lesson}/${person}`)?.detail.isDone === true;
  }

  /** Deletes the solutions to one lesson, or all. */
  async clear(lesson?: string): Promise<void> {
    const entries = this.#records
      .entries()
      .filter(([, record]) => lesson === undefined || record.lesson === lesson);
    await Promise.all(entries.map(([key]) => this.#records.delete(key)));
  }

  readonly onClosed = (): Promise<void> => this.clear();

  readonly exportFields = async () => ({
    solutions: streamedList(
      this.#records.values().map(({ lesson, detail }) => ({ lesson, ...this.#withAuthor(detail) })),
    ),
  });

  #makeRoom(): boolean {
    const entries = this.#records.entries();
    if (entries.length < SOLUTIONS_MAX) return true;
    const [key] = entries.find(([, { detail }]) => this.#hasLeft(detail.person)) ?? [];
    if (key !== undefined) void this.#records.delete(key);
    return key !== undefined;
  }

  #hasLeft(id: string): boolean {
    const person = this.#signIns.find(id);
    return person === undefined || !this.#signIns.matchesToken(person);
  }

  #withAuthor(detail: SolutionDetail): SolutionDetail {
    const name = this.#signIns.find(detail.person)?.name ?? detail.name;
    return { ...detail, name, ...(this.#hasLeft(detail.person) && { hasLeft: true }) };
  }
}
