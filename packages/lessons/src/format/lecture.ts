/**
 * A parsed lecture file (docs/teaching/lectures.md): an order of screens that exist, with notes. Plain data.
 */
import type { ConsistencyLevel } from '@stormglass/core';
import type { Prose, Step } from './lesson.ts';

export interface LessonLink {
  readonly kind: 'lesson';
  readonly id: string;
  /** Absent: every step before the task. */
  readonly steps?: readonly number[];
  /** Its questions are told, without a vote. */
  readonly isTold: boolean;
  /** The text before the link. It is shown on the resting stage, before the first step. */
  readonly intro?: Prose;
  readonly level?: ConsistencyLevel;
  /** `against` and `why` hold for the last of the steps, as in the address of that step. */
  readonly against?: ConsistencyLevel;
  readonly why?: boolean;
}

export type LectureLink =
  | LessonLink
  | { readonly kind: 'round' }
  /** `hash` is the fragment of the Lab's address, with its `#`. */
  | { readonly kind: 'lab'; readonly hash: string }
  | { readonly kind: 'live'; readonly dag: string };

export interface TextSlide extends Pick<Step, 'prose' | 'answers' | 'picture'> {
  /** The lines of the story that its picture draws. They are played at `lww`. */
  readonly story?: readonly string[];
}

export interface LectureItem {
  readonly title: string;
  /** The index of its part. */
  readonly part: number;
  /** 0 if the heading names none. */
  readonly minutes: number;
  /** The first that can play is taken. An item has links or slides. */
  readonly links: readonly LectureLink[];
  readonly slides: readonly TextSlide[];
  readonly notes: Prose;
  readonly lineNumber: number;
}

export interface Lecture {
  readonly id: string;
  readonly title: string;
  readonly goal?: string;
  readonly language?: string;
  /** The titles of its parts. */
  readonly parts: readonly string[];
  readonly items: readonly LectureItem[];
}

export interface LecturePart {
  readonly title: string;
  readonly minutes: number;
}

export const minutesOf = (some: readonly { readonly minutes: number }[]): number =>
  some.reduce((sum, { minutes }) => sum + minutes, 0);

export const partsOf = ({ parts, items }: Lecture): LecturePart[] =>
  parts.map((title, at) => ({
    title,
    minutes: minutesOf(items.filter(({ part }) => part === at)),
  }));

/** Whether the head names a lecture. A file with an `id` is a lesson, whatever else it names. */
export function isLectureText(text: string): boolean {
  const lines = text
    .replace(/^\uFEFF/u, '')
    .trimStart()
    .split(/\r\n?|\n/u)
    .map((line) => line.trim());
  const end = lines.findIndex((line, at) => at > 0 && (line === '---' || line === '...'));
  const names = lines
    .slice(0, Math.max(0, end))
    .map((line) => /^["']?(\w+)["']?\s*:/u.exec(line)?.[1]?.toLowerCase());
  return names.includes('lecture') && !names.includes('id');
}
