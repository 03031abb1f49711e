/** The body of the panel of a block with a form, or of a wait. */
import { type ComponentType, createElement, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { useBackend } from '../../base/backend/backend.ts';
import type { Card } from '../../base/blocks/drawing.ts';
import type { Chip } from '../../base/document/form-values.ts';
import type { Form, FormBlock } from '../../base/document/forms.ts';
import { showNote } from '../canvas/interaction-store.ts';
import { changeForm, waitingForms } from '../edits/actions.ts';
import { setTrialForm, usePreview } from '../example/example-store.ts';
import { stayingOf } from '../example/shown-item.ts';
import { type Edit, FillingContext } from '../slots/FormSlot.tsx';
import { BLOCK_KINDS, BLOCKS } from '../../base/blocks/kinds/table.ts';
import type { PanelProps } from './FormBody.tsx';
import { WaitPanel } from './WaitPanel.tsx';

const panels: { [Kind in FormBlock]?: ComponentType<PanelProps<Kind>> } = {};

// oxlint-disable-next-line typescript/no-unnecessary-type-parameters -- it ties the panel to its key
async function loadPanelOf<Kind extends FormBlock>(kind: Kind): Promise<void> {
  const loaded: { [Own in Kind]?: ComponentType<PanelProps<Own>> } = panels;
  loaded[kind] = await BLOCKS[kind].panel();
}

/** Loads the panels of all blocks before the first is shown, so that selecting a card never has to wait. */
export const loadBlockPanels = () => Promise.all(BLOCK_KINDS.map((kind) => loadPanelOf(kind)));

function panelOf<Kind extends FormBlock>(kind: Kind): ComponentType<PanelProps<Kind>> {
  const panel = panels[kind];
  if (panel === undefined) throw new Error('Call loadBlockPanels before showing a block’s panel.');
  return panel;
}

/** Each time a control gets the focus, its keystrokes begin a new step of undo. */
let visits = 0;

function FormPanel({ card, stored }: { readonly card: Card; readonly stored: Form }) {
  const form = useStore(waitingForms, (forms) => forms.get(card.id)) ?? stored;
  const backend = useBackend();
  const { cards, label } = usePreview();
  const [tried, setTried] = useState<Form>();
  const preview = cards.get(card.id);
  useEffect(() => {
    const count = () => void (visits += 1);
    addEventListener('focusin', count);
    return () => removeEventListener('focusin', count);
  }, []);

  function trial(next: Form | undefined) {
    setTried(next);
    setTrialForm(card.id, next);
  }
  const edit: Edit<Form> = (next, how) => {
    if (how === 'tried') return trial(next);
    void changeForm(backend, card.id, next, how && `${visits}`).then(
      (refusal) => refusal && showNote(refusal),
    );
  };
  const filling = {
    card: card.id,
    faultAt: tried === undefined && preview?.isErrorMoot !== true ? preview?.error?.at : undefined,
    // Only a request takes a secret out of the server's hands safely.
    takes: (chip: Chip) => !('$secret' in chip) || form.block === 'request',
    endTrial: () => trial(undefined),
  };
  const box = cards.get(card.box ?? '');
  const count = stayingOf(box?.items).length;
  const subject = count > 0 ? `item ${Math.min((box?.shown ?? 0) + 1, count)}` : label;
  const props = { card, preview, edit, note: subject === '' ? undefined : `for ${subject}` };
  return (
    <FillingContext value={filling}>
      {createElement(panelOf(form.block), { ...props, form, shown: { ...form, ...tried } })}
    </FillingContext>
  );
}

export const BlockPanel = ({ card }: { readonly card: Card }) =>
  card.form === undefined ? (
    <WaitPanel key={card.id} card={card} />
  ) : (
    <FormPanel key={card.id} card={card} stored={card.form} />
  );
