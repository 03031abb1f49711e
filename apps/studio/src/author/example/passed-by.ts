/** Explains a block that the example passes by: why it does, and what a run on that way would meet. Pure. */
import { type Card, START } from '../../base/blocks/drawing.ts';
import { isFieldChip, leavesOf, originOf } from '../../base/document/form-values.ts';
import { chipsInForm, slotsOf } from '../../base/document/forms.ts';
import { comesBefore, sourcesBehind } from '../drawing/card-keys.ts';
import type { Sketch } from '../drawing/sketch.ts';
import type { CardPreview, Preview } from '../../base/blocks/preview.ts';

/** `undefined` if the field's source may be another on that way: the request, an item, or one that an *If* tests. */
export function failureOnItsWay(
  { drawing }: Sketch,
  { form }: Card,
  { way, error }: CardPreview,
): string | undefined {
  if (way !== 'skipped' || form === undefined || error?.isOfCaller !== false) return undefined;
  const [source] = slotsOf(form)
    .flatMap(({ value, at }) => [...leavesOf(value, at)])
    .flatMap(({ shape, at }) =>
      shape.kind === 'chip' && isFieldChip(shape.chip) && at.join() === error.at?.join()
        ? (originOf(shape.chip).node ?? [])
        : [],
    );
  const isTested = drawing.cardById
    .values()
    .flatMap((one) => (one.form?.block === 'if' ? chipsInForm(one.form) : []))
    .some((chip) => isFieldChip(chip) && originOf(chip).node === source);
  return source === undefined || isTested ? undefined : `On this path: ${error.message}`;
}

/**
 * The card whose answer turns the example away from the card `id`, or `START` if its own input does.
 * `undefined` if the user can change neither.
 */
export function deciderOf(sketch: Sketch, preview: Preview, id: string): string | undefined {
  const target = sketch.card(sketch.card(id)?.box ?? id);
  const wayOf = (card: string) => preview.cards.get(card)?.way;
  const turn = sketch.drawing.lines.find(({ from, to }) => {
    const end = sketch.card(to);
    if (end === undefined || target === undefined) return false;
    const leadsThere = end === target || comesBefore(sketch, end, target);
    return leadsThere && wayOf(from) === 'runs' && wayOf(to) === 'skipped';
  });
  if (turn?.from === START) return START;
  const fork = sketch.card(turn?.from);
  if (fork?.kind === 'wait') return fork.id;
  if (fork?.form?.block !== 'if') return undefined;
  const tested = slotsOf(fork.form).map(({ value }) => value);
  const answered = sourcesBehind(sketch, fork, tested).find(
    ({ kind }) => kind === 'request' || kind === 'wait',
  );
  return answered?.id ?? (sketch.drawing.start.receiver && START);
}
