/** The lessons that this page knows: those that came with it, and those that a teacher has added. */
import type { LectureSummary } from '@stormglass/contract';
import type { DeliveredLesson, Lesson } from '@stormglass/lessons';
import { createStore } from 'zustand';
import { call } from '../../../base/class/api.ts';
import { embeddedLessons } from '../page-parts.ts';

export interface ListedLesson extends Pick<Lesson, 'id' | 'title' | 'minutes' | 'number'> {
  readonly digest: string;
  readonly isBuiltIn: boolean;
  /** From the server, which also knows what the person submitted on another device. */
  readonly isDone?: boolean;
}

interface Library {
  readonly list: readonly ListedLesson[];
  readonly loaded: ReadonlyMap<string, Lesson>;
  readonly lectures: readonly LectureSummary[];
}

const digests = new WeakMap<Lesson, string>();

export const digestOfLesson = (lesson: Lesson): string => digests.get(lesson) ?? '';

function receive({ parsed, digest }: DeliveredLesson): Lesson {
  digests.set(parsed, digest);
  return parsed;
}

export const shippedLessons = embeddedLessons.map(receive);

export const libraryStore = createStore<Library>(() => ({
  list: shippedLessons.map((lesson) => ({
    ...lesson,
    digest: digestOfLesson(lesson),
    isBuiltIn: true,
  })),
  loaded: new Map(shippedLessons.map((lesson) => [lesson.id, lesson])),
  lectures: [],
}));

/** Without an answer from the server, the list stays as it is. */
export async function refreshList(): Promise<void> {
  const response = await call<ListedLesson[]>('GET', '/lessons');
  if (response.ok) libraryStore.setState({ list: response.value });
}

export async function refreshLectures(): Promise<void> {
  const response = await call<LectureSummary[]>('GET', '/lectures');
  if (response.ok) libraryStore.setState({ lectures: response.value });
}

/** Fetches the server's version of a lesson. Resolves to the reason if that fails. */
export async function loadLesson(id: string): Promise<string | undefined> {
  const response = await call<DeliveredLesson>('GET', `/lessons/${encodeURIComponent(id)}`);
  if (!response.ok) {
    const { status, detail } = response.problem;
    if (status === 404) return `There is no lesson "${id}" on this server.`;
    return status === 401
      ? 'Join the class first: only its people can open its own lessons.'
      : detail;
  }
  const { loaded } = libraryStore.getState();
  const known = loaded.get(id);
  if (known === undefined || digestOfLesson(known) !== response.value.digest) {
    libraryStore.setState({ loaded: new Map(loaded).set(id, receive(response.value)) });
  }
  return undefined;
}
