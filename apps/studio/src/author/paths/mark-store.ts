/** The mark whose card is open. */
import { type Intent, intentName } from '@stormglass/core';
import { createStore } from 'zustand';

interface OpenMark {
  /** As `intentName` gives it. */
  readonly name: string | undefined;
  /** The user has asked for the card, so it takes the focus. One that opens at a drop does not. */
  readonly isAsked: boolean;
}

export const markStore = createStore<OpenMark>(() => ({ name: undefined, isAsked: false }));

export const openMark = (mark: Intent, isAsked = true): void =>
  markStore.setState({ name: intentName(mark), isAsked });

export const closeMark = (): void => markStore.setState({ name: undefined, isAsked: false });

/** Opens the mark after the open one, and after the last one the first. */
export function openNextMark(marks: readonly Intent[]): void {
  const at = marks.findIndex((mark) => intentName(mark) === markStore.getState().name);
  const next = marks[(at + 1) % marks.length];
  if (next !== undefined) openMark(next);
}
