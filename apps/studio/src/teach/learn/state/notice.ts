/** The outcome of an action that has no place of its own on the page, such as saving a file. */
import { createStore } from 'zustand';
import { announce } from '../../../base/class/announce.ts';

export const noticeStore = createStore<{ readonly text?: string | undefined }>(() => ({}));

/** Without a text, hides the notice. */
export function showNotice(text?: string): void {
  noticeStore.setState({ text });
  if (text !== undefined) announce(text);
}
