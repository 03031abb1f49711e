/** Finds the blocks with which two runs at once can lose an update. Pure. */
import type { Card } from '../../base/blocks/drawing.ts';
import { chipId, mapChips } from '../../base/document/form-values.ts';
import type { Sketch } from '../drawing/sketch.ts';
import type { CardFinding, Fix } from '../drawing/finding.ts';

const keyOf = ({ form }: Card): string | undefined =>
  form !== undefined && 'key' in form ? JSON.stringify(mapChips(form.key, chipId)) : undefined;

/**
 * A *Put* of a key that a *Get* before it reads, on any way. Only `serializable` keeps two runs from both
 * reading the key before either has put it.
 */
function racingPutOf({ document, drawing }: Sketch): Card | undefined {
  const cards = document.consistency === 'serializable' ? [] : [...drawing.cardById.values()];
  const isBefore = (get: Card, put: Card) =>
    (get.box !== undefined && get.box === put.box) ||
    drawing.precedence.before(put.entry).has(get.entry);
  const gets = cards.filter(({ kind }) => kind === 'get');
  return cards.find(
    (put) =>
      put.form?.block === 'put' &&
      gets.some((get) => keyOf(get) === keyOf(put) && isBefore(get, put)),
  );
}

export const RUN_AT_SERIALIZABLE: Fix = {
  label: 'Run at Serializable',
  edit: () => [{ type: 'configure', consistency: 'serializable' }],
};

export function lostUpdateWarnings(sketch: Sketch): CardFinding[] {
  const put = racingPutOf(sketch);
  if (put === undefined) return [];
  return [
    {
      severity: 'warning',
      kind: 'lost-update',
      card: put.id,
      headline: [
        'Two runs at once can lose an update.',
        `Both may read the key before ${put.id} has put it.`,
      ],
      fixes: [RUN_AT_SERIALIZABLE],
    },
  ];
}
