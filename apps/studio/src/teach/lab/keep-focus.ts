/** Makes a click leave the focus where it was, so that Space and Enter keep their meaning. */
import type { MouseEvent } from 'react';

export const keepFocus = (event: MouseEvent): void => event.preventDefault();
