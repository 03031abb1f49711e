/** The entry that is on its way from the library to the canvas, by a drag or by a click. */
import type { DagName, FunctionName } from '@stormglass/core';
import type { DragEvent } from 'react';
import { createStore } from 'zustand';
import type { BlockChoice } from './blocks.ts';

/** It has one of `block`, `function` and `dag`. */
export interface LibraryEntry extends Partial<BlockChoice> {
  /** The title of a block, for the pointer that drags it. */
  readonly title?: string;
  /** The command that an HTTP request begins with. */
  readonly curl?: string | undefined;
  readonly function?: FunctionName;
  /** The function has just been made, so its code opens. */
  readonly isNew?: boolean;
  readonly dag?: DagName;
}

interface LibraryState {
  /** A browser shows the data of a drag only at its end, but the canvas needs it on the way. */
  readonly dragged: LibraryEntry | undefined;
  /** The canvas takes it as soon as it has loaded. */
  readonly picked: LibraryEntry | undefined;
}

export const libraryStore = createStore<LibraryState>(() => ({
  dragged: undefined,
  picked: undefined,
}));

export const pickEntry = (picked: LibraryEntry): void => libraryStore.setState({ picked });

export const DRAG_TYPE = 'application/x-stormglass-library';

/** The props of a row that can be dragged. Its first child follows the pointer. */
export const dragProps = (dragged: LibraryEntry) => ({
  draggable: true,
  onDragStart({ dataTransfer, currentTarget }: DragEvent<HTMLElement>) {
    dataTransfer.setData(DRAG_TYPE, dragged.block ?? dragged.function ?? '');
    dataTransfer.effectAllowed = 'copy';
    dataTransfer.setDragImage(currentTarget.firstElementChild ?? currentTarget, 0, 0);
    libraryStore.setState({ dragged });
  },
  onDragEnd: () => libraryStore.setState({ dragged: undefined }),
});
