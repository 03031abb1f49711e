/** The preview of the open document, and what the editor can change about its example. */
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { useBackend } from '../../base/backend/backend.ts';
import { documentStore } from '../../base/document/document-store.ts';
import type { Form } from '../../base/document/forms.ts';
import { changeForm, formOf, mockId } from '../../base/document/run-form-store.ts';
import { whileBusy } from '../../base/ui/busy.ts';
import { choiceStore, previewStore } from './preview-store.ts';
import type { CardPreview, Preview } from '../../base/blocks/preview.ts';

export const getPreview = (): Preview => previewStore.getState();

let watchers = 0;
let stop: Promise<() => void> | undefined;

/** The example is played for as long as a component asks for it. Its code loads then. */
export function usePlayed<T>(select: (preview: Preview) => T): T {
  const backend = useBackend();
  useEffect(() => {
    watchers += 1;
    stop ??= whileBusy(import('./follow-example.ts').then((code) => code.followExample(backend)));
    return () => {
      watchers -= 1;
      if (watchers > 0) return;
      void stop?.then((end) => end());
      stop = undefined;
    };
  }, [backend]);
  return useStore(previewStore, select);
}

export const usePreview = (): Preview => usePlayed((preview) => preview);

/** The same object until an edit changes what this card does. */
export const useCardPreview = (card: string): CardPreview | undefined =>
  usePlayed(({ cards }) => cards.get(card));

export const setTrialForm = (card: string, form: Form | undefined): void =>
  choiceStore.setState({ trial: form && { card, form } });

/** @param at the item's place among those that stay */
export const showItem = (box: string, at: number): void =>
  choiceStore.setState(({ shown }) => ({ shown: new Map(shown).set(box, at) }));

/**
 * Says what the example takes a card to give: a service's answer, a function's result, or a wait's answer such
 * as `{ok: false}` or `TIMED_OUT`. It stays in this browser. `undefined` takes it away.
 */
export function setAnswer(card: string, value: unknown, dag = documentStore.getState().name): void {
  const answers = new Map(formOf(dag).answers);
  if (value === undefined) answers.delete(mockId(card));
  else answers.set(mockId(card), JSON.stringify(value));
  changeForm(dag, { answers });
}
