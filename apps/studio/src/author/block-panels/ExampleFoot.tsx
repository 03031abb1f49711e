/** The end of a block's panel: what the example will do there, or the error that it meets. */
import type { ReactNode } from 'react';
import { leavesOf } from '../../base/document/form-values.ts';
import { type Form, type SlotPath, slotsOf } from '../../base/document/forms.ts';
import { useDrawing } from '../drawing/use-drawing.ts';
import { type CardPreview, readable } from '../../base/blocks/preview.ts';
import { PreviewBox, PreviewFoot } from '../panel-parts/parts.tsx';
import { useFilling } from '../slots/FormSlot.tsx';
import { OtherExample } from './OtherExample.tsx';
import { Pager } from './Pager.tsx';
import styles from './BlockPanels.module.css';

const SLOT_NAMES: Readonly<Partial<Record<string, string>>> = { url: 'URL', name: 'Named' };

/** `Body, amount` or `Condition 2` */
function placeText([slot = '', ...rest]: SlotPath): string {
  if (slot === 'conditions') return `Condition ${Number(rest[0]) + 1}`;
  const name = SLOT_NAMES[slot] ?? slot.charAt(0).toUpperCase() + slot.slice(1);
  return [name, ...rest.map((one) => one || 'a new row')].join(', ');
}

const leavesIn = (form: Form) => slotsOf(form).flatMap(({ value, at }) => [...leavesOf(value, at)]);

const emptySlotOf = (form: Form): SlotPath | undefined =>
  leavesIn(form).find(({ shape }) => shape.kind === 'empty')?.at;

/** The empty place is then the *or else* of a chip. */
const lacksStandIn = (form: Form, empty: SlotPath): boolean =>
  leavesIn(form).some(({ shape, at }) => shape.kind === 'chip' && at.join() === empty.join());

/** `null` if the example passes. */
export function Problem({
  form,
  preview,
}: {
  readonly form: Form | undefined;
  readonly preview: CardPreview | undefined;
}) {
  const [empty, error] = [form && emptySlotOf(form), preview?.error];
  if (error === undefined && empty === undefined) return null;
  if (form !== undefined && empty !== undefined && lacksStandIn(form, empty))
    return (
      <div className={styles['lacking']}>
        In <b>{placeText(empty)}</b>, click the chip, and say what happens if its field is missing.
      </div>
    );
  if (empty !== undefined)
    return (
      <div className={styles['lacking']}>
        Fill in <b>{placeText(empty)}</b>.
      </div>
    );
  if (preview?.isErrorMoot === true)
    return <i>Not known. {placeText(error?.at ?? [])} needs an example that takes this path.</i>;
  return (
    <div className={styles['error']} data-testid="example-error">
      {error?.at !== undefined && <b>{placeText(error.at)}: </b>}
      {readable(error?.message ?? '')}
      {error?.at !== undefined && (
        <i>
          {' '}
          A click on a chip gives it a stand-in, or reads it as a number, a count, lines or a sum.
        </i>
      )}
    </div>
  );
}

interface ExampleFootProps {
  readonly title: string;
  readonly note: string | undefined;
  readonly action?: ReactNode;
  readonly form: Form;
  readonly preview: CardPreview | undefined;
  /** Below the box. */
  readonly after?: ReactNode;
  readonly children: ReactNode;
}

export function ExampleFoot({
  title,
  note,
  action,
  form,
  preview,
  after,
  children,
}: ExampleFootProps) {
  const isEmpty = emptySlotOf(form) !== undefined;
  const { card } = useFilling();
  const box = useDrawing().cardById.get(card)?.box ?? card;
  const isSkipped = preview?.way === 'skipped';
  const fails = preview?.error !== undefined && preview.isErrorMoot !== true;
  const heading = fails && !isEmpty ? 'It will fail' : title;
  const would = heading.replace(' will ', ' would ').replace(' says ', ' would say ');
  return (
    <PreviewFoot
      title={isSkipped ? would : heading}
      note={note}
      action={
        <>
          {action}
          <Pager box={box} />
        </>
      }
    >
      <PreviewBox
        style={{
          maxHeight: `calc(42cqh - ${after ? 100 : 56}px - ${isSkipped ? 24 : 0}px)`,
          overflow: 'auto',
        }}
      >
        {preview === undefined && !isEmpty && <i>…</i>}
        <Problem form={form} preview={preview} />
        {children}
      </PreviewBox>
      {isSkipped && <OtherExample card={card} />}
      {after}
    </PreviewFoot>
  );
}
