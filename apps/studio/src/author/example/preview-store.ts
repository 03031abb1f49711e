/** The last preview of the open document, and the choices with which the next one is played. */
import { createStore } from 'zustand';
import type { Form } from '../../base/document/forms.ts';
import { NO_PREVIEW, type Preview } from '../../base/blocks/preview.ts';

export const previewStore = createStore<Preview>(() => NO_PREVIEW);

interface Choices {
  /** A form that is shown in place of the card's own, such as while a field is dragged over a slot. */
  readonly trial: { readonly card: string; readonly form: Form } | undefined;
  readonly shown: ReadonlyMap<string, number>;
}

export const choiceStore = createStore<Choices>(() => ({ trial: undefined, shown: new Map() }));
