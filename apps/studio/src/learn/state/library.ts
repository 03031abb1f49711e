/** The lessons that this page knows: those that came with it, and those that a teacher has added. */
import { digestOf, type Lesson, parseLesson } from '@stormglass/lessons';
import { createStore } from 'zustand';
import { call } from '../../class/api.ts';
import { shippedTexts } from '../file/page-parts.ts';

export interface ListedLesson extends Pick<Lesson, 'id' | 'title' | 'minutes' | 'number'> {
  readonly digest: string;
  readonly isBuiltIn: boolean;
  /** From the server, which also knows what the person handed in on another device. */
  readonly isDone?: boolean;
}

interface Library {
  readonly list: readonly ListedLesson[];
  readonly loaded: ReadonlyMap<string, Lesson>;
}

const sources = new WeakMap<Lesson, { readonly text: string; readonly digest: string }>();

export const textOfLesson = (lesson: Lesson): string => sources.get(lesson)?.text ?? '';
export const digestOfLesson = (lesson: Lesson): string => sources.get(lesson)?.digest ?? '';

function read(text: string): Lesson | undefined {
  const parsed = parseLesson(text);
  if (!parsed.ok) return undefined;
  sources.set(parsed.lesson, { text, digest: digestOf(text) });
  return parsed.lesson;
}

export const shippedLessons = shippedTexts.flatMap((text) => read(text) ?? []);

export const libraryStore = createStore<Library>(() => ({
  list: shippedLessons.map((lesson) => ({
    ...lesson,
    digest: digestOfLesson(lesson),
    isBuiltIn: true,
  })),
  loaded: new Map(shippedLessons.map((lesson) => [lesson.id, lesson])),
}));

/** Without an answer from the server, the list stays as it is. */
export async function refreshList(): Promise<void> {
  const response = await call<ListedLesson[]>('GET', '/lessons');
  if (response.ok) libraryStore.setState({ list: response.value });
}

/** Fetches the server's text of a lesson. Resolves to the reason if that fails. */
export async function loadLesson(id: string): Promise<string | undefined> {
  const response = await call<string>('GET', `/lessons/${encodeURIComponent(id)}`);
  if (!response.ok) {
    const { status, detail } = response.problem;
    if (status === 404) return `There is no lesson "${id}" on this server.`;
    return status === 401
      ? 'Join the class first: only its people can open its own lessons.'
      : detail;
  }
  const lesson = read(response.value);
  if (lesson === undefined) return 'This page cannot read the lesson. Reload the page.';
  const { loaded } = libraryStore.getState();
  const known = loaded.get(id);
  if (known === undefined || textOfLesson(known) !== response.value) {
    libraryStore.setState({ loaded: new Map(loaded).set(id, lesson) });
  }
  return undefined;
}
