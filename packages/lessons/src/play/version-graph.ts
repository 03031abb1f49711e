/**
 * The versions that a story writes, and the way from a version vector to them.
 */
import { coversVersion, type VersionVector } from '@stormglass/contract';
import type { StoryVersion } from '../story/played-story.ts';
import { ABSENT } from './story-facts.ts';

interface Write extends Omit<StoryVersion, 'replaces'> {
  /** An increment of a counter replaces no other increment. */
  readonly isIncrement: boolean;
}

export class VersionGraph {
  readonly versions: StoryVersion[] = [];
  #writes: (Write & { readonly id: number })[] = [];

  addAbsence(key: string): void {
    this.add({
      key,
      value: ABSENT,
      eventIndex: undefined,
      dependsOn: [],
      vector: {},
      isIncrement: false,
    });
  }

  /** Returns the id. Of `dependsOn`, only the newest versions of other keys are kept. */
  add(write: Write): number {
    const { key, value, vector, eventIndex } = write;
    const older = this.#coveredBy(key, write.vector).filter(
      ({ isIncrement }) => !isIncrement || !write.isIncrement,
    );
    const replaces = this.#newest(older.map(({ id }) => id));
    const dependsOn = this.#newest(write.dependsOn.filter((id) => this.versions[id]?.key !== key));
    const id = this.versions.push({ key, value, vector, eventIndex, replaces, dependsOn }) - 1;
    this.#writes.push({ ...write, id });
    return id;
  }

  /** Later vectors may cover the writes of an abandoned attempt, although nobody saw them. */
  abandon(ids: readonly number[]): void {
    this.#writes = this.#writes.filter(({ id }) => !ids.includes(id));
  }

  /** The versions that a copy with this vector consists of. */
  at(key: string, vector: VersionVector): number[] {
    const covered = this.#coveredBy(key, vector);
    const isReplaced = (old: Write): boolean =>
      covered.some(
        (other) =>
          !(old.isIncrement && other.isIncrement) &&
          coversVersion(other.vector, old.vector) &&
          !coversVersion(old.vector, other.vector),
      );
    return covered.filter((write) => !isReplaced(write)).map(({ id }) => id);
  }

  #coveredBy(key: string, vector: VersionVector) {
    return this.#writes.filter((write) => write.key === key && coversVersion(vector, write.vector));
  }

  #newest(ids: readonly number[]): number[] {
    const replaced = new Set(ids.flatMap((id) => this.versions[id]?.replaces ?? []));
    return [...new Set(ids)].filter((id) => !replaced.has(id));
  }
}
