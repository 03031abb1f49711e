/** Finds the drawings that concurrent runs can get wrong below Serializable. Pure. */
import type { Card } from '../../base/blocks/drawing.ts';
import { chipNameOf } from '../../base/blocks/form-words.ts';
import { levelOf } from '../../base/document/document.ts';
import { slotsOf } from '../../base/document/forms.ts';
import { levelWords } from '../../base/text/levels.ts';
import { comesBefore, effectsOf, isSameKey, sourcesBehind } from '../drawing/card-keys.ts';
import type { CardFinding, Fix } from '../drawing/finding.ts';
import type { Sketch } from '../drawing/sketch.ts';

const RUN_AT_SERIALIZABLE: Fix = {
  label: 'Run at Serializable',
  edit: () => [{ type: 'configure', consistency: 'serializable' }],
};

const WARNING = { severity: 'warning', fixes: [RUN_AT_SERIALIZABLE] } as const;

/** At Serializable a run restarts if a key that it has read changes, so no card needs a check. */
const exposedCardsOf = ({ document, drawing }: Sketch): Card[] =>
  levelOf(document) === 'serializable' ? [] : [...drawing.cardById.values()];

/**
 * A plain *Put* of a key that a *Get* before it reads: two runs may both read it before either has put it.
 */
export function lostUpdateWarnings(sketch: Sketch): CardFinding[] {
  const cards = exposedCardsOf(sketch);
  const put = cards.find(
    (card) =>
      card.form?.block === 'put' &&
      card.form.onlyIfNew !== true &&
      cards.some(
        (get) =>
          isSameKey(effectsOf(get).reads, effectsOf(card).puts) && comesBefore(sketch, get, card),
      ),
  );
  if (put === undefined) return [];
  return [
    {
      ...WARNING,
      kind: 'lost-update',
      card: put.id,
      headline: [
        'Two concurrent runs can lose an update.',
        `Both may read the key before ${put.id} has put it.`,
      ],
    },
  ];
}

/** A *Delete* of a key that the run has read also removes what other runs have written since. */
export function racingDeleteWarnings(sketch: Sketch): CardFinding[] {
  const cards = exposedCardsOf(sketch);
  return cards.flatMap((card): CardFinding | [] => {
    const { deletes } = effectsOf(card);
    if (deletes === undefined) return [];
    const reader =
      cards.find(
        (get) => isSameKey(effectsOf(get).reads, deletes) && comesBefore(sketch, get, card),
      ) ??
      sourcesBehind(sketch, card, deletes).find(({ kind }) => kind === 'find' || kind === 'get');
    if (reader === undefined) return [];
    return {
      ...WARNING,
      kind: 'racing-delete',
      card: card.id,
      headline: [
        'This delete can lose an update.',
        `Anything that another run writes after ${reader.id} has read the key is deleted ` +
          'without being seen.',
      ],
    };
  });
}

/** The value of a merged key lacks what concurrent runs contribute, so it is neither exact nor unique. */
export function estimateWarnings(sketch: Sketch): CardFinding[] {
  const cards = exposedCardsOf(sketch);
  const merged = cards.flatMap((card) => effectsOf(card).merges ?? []);
  if (merged.length === 0) return [];
  const isEstimate = (source: Card) =>
    effectsOf(source).merges !== undefined ||
    merged.some((key) => isSameKey(key, effectsOf(source).reads));
  return cards.flatMap((card) => {
    const { form } = card;
    const uses = (form === undefined ? [] : slotsOf(form)).flatMap(
      ({ value, at }): CardFinding | [] => {
        const [slot] = at;
        const what =
          slot === 'conditions'
            ? 'Two runs can both pass this limit.'
            : slot === 'key' || slot === 'prefix'
              ? 'Two runs can make the same key.'
              : form?.block === 'request'
                ? 'Two runs can send the same value.'
                : undefined;
        const source = what && sourcesBehind(sketch, card, value).find(isEstimate);
        if (what === undefined || !source) return [];
        const { name } = chipNameOf({ $field: source.id }, sketch.program);
        const level = levelWords(levelOf(sketch.document));
        return {
          ...WARNING,
          kind: 'estimate',
          card: card.id,
          dismissal: 'An estimate is fine',
          headline: [
            what,
            `At ${level}, \`${name}\` is this run’s view. It lacks what other runs are merging at the same time.`,
          ],
        };
      },
    );
    return uses.slice(0, 1);
  });
}
