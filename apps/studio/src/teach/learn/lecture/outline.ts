/** Which link of an item plays, and where the item appears in its lecture. Pure. */
import {
  type Lecture,
  type LectureItem,
  type LectureLink,
  type Lesson,
  type LessonLink,
  minutesOf,
} from '@stormglass/lessons';

/** The features that this page has for playing an item. */
export interface Capabilities {
  readonly hasServer: boolean;
  readonly hasClass: boolean;
}

const canPlay = ({ kind }: LectureLink, { hasServer, hasClass }: Capabilities): boolean =>
  kind === 'lesson' || (kind === 'round' ? hasClass : hasServer);

export const linkOf = (
  { links }: LectureItem,
  capabilities: Capabilities,
): LectureLink | undefined => links.find((link) => canPlay(link, capabilities));

export const isPlayable = (item: LectureItem, capabilities: Capabilities): boolean =>
  item.slides.length > 0 || linkOf(item, capabilities) !== undefined;

/** The number of the nearest item from `number` on that can play. Items count from 1. */
export function playableFrom(
  { items }: Lecture,
  number: number,
  direction: 1 | -1,
  capabilities: Capabilities,
): number | undefined {
  for (let at = number; ; at += direction) {
    const item = items[at - 1];
    if (item === undefined) return undefined;
    if (isPlayable(item, capabilities)) return at;
  }
}

/** A lesson may have lost steps since the lecture was checked. */
export function stepsOf({ steps }: LessonLink, { steps: all, task }: Lesson): number[] {
  const numbers = all.map((_, at) => at + 1);
  return numbers.filter((number) => steps?.includes(number) ?? number < (task?.step ?? Infinity));
}

export const startMinuteOf = ({ items }: Lecture, number: number): number =>
  minutesOf(items.slice(0, number - 1));

/** One word for the outline. */
export function kindWordOf(item: LectureItem, capabilities: Capabilities): string {
  const link = linkOf(item, capabilities);
  if (link !== undefined)
    return { lesson: 'lesson', round: 'round', lab: 'Lab', live: 'Live' }[link.kind];
  if (item.slides.length === 0) return 'skipped';
  return item.slides.some(({ answers }) => answers) ? 'question' : 'text';
}

/** Half a minute either way is on time. */
export function paceOf(lecture: Lecture, number: number, elapsedMinutes: number): string {
  const [from, to] = [startMinuteOf(lecture, number), startMinuteOf(lecture, number + 1)];
  if (to === from) return '';
  if (elapsedMinutes > to + 0.5) return `${Math.round(elapsedMinutes - to)} min late`;
  return elapsedMinutes < from - 0.5 ? `${Math.round(from - elapsedMinutes)} min early` : 'on time';
}

/** A slide's question is voted on like a step of a lesson with this id. */
export const voteIdOf = ({ id }: Lecture, item: number): string => `${id} ${item}`;
