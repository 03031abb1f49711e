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
import type { PanelProps } from './FormBody.tsx';
import { AddPanel } from './kinds/AddPanel.tsx';
import { DeletePanel } from './kinds/DeletePanel.tsx';
import { EachPanel } from './kinds/EachPanel.tsx';
import { FindPanel } from './kinds/FindPanel.tsx';
import { GetPanel } from './kinds/GetPanel.tsx';
import { IfPanel } from './kinds/IfPanel.tsx';
import { MakePanel } from './kinds/MakePanel.tsx';
import { MergePanel } from './kinds/MergePanel.tsx';
import { PutPanel } from './kinds/PutPanel.tsx';
import { RequestPanel } from './kinds/RequestPanel.tsx';
import { RespondPanel } from './kinds/RespondPanel.tsx';
import { ResumePanel } from './kinds/ResumePanel.tsx';
import { WaitPanel } from './WaitPanel.tsx';

/** A kind of form that is missing here does not compile. */
const PANELS: { readonly [Kind in FormBlock]: ComponentType<PanelProps<Kind>> } = {
  respond: RespondPanel,
  get: GetPanel,
  put: PutPanel,
  merge: MergePanel,
  delete: DeletePanel,
  find: FindPanel,
  request: RequestPanel,
  make: MakePanel,
  add: AddPanel,
  if: IfPanel,
  each: EachPanel,
  resume: ResumePanel,
};

const panelOf = <Kind extends FormBlock>(kind: Kind): ComponentType<PanelProps<Kind>> =>
  PANELS[kind];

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
