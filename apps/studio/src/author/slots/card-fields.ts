/** The fields of a card as its slots need them: the list, and all about one chip. */
import type { LucideIcon } from 'lucide-react';
import { createStore, useStore } from 'zustand';
import { shallow } from 'zustand/shallow';
import { chipNameOf } from '../../base/blocks/form-words.ts';
import { type Chip, isFieldChip, originOf } from '../../base/document/form-values.ts';
import { faultsOf } from '../drawing/faults.ts';
import { PARTS } from '../drawing/form-edits.ts';
import type { Sketch } from '../drawing/sketch.ts';
import { useSketch } from '../drawing/use-drawing.ts';
import { usePreview } from '../example/example-store.ts';
import { type FieldGroup, fieldGroupsOf, valueOfChip } from '../example/fields.ts';
import { offeredChip } from '../example/offered-chip.ts';
import type { Preview } from '../../base/blocks/preview.ts';
import { heldToken, tokenStart } from '../pasting/held-tokens.ts';
import { isSame } from './slot-text.ts';

export interface AboutChip {
  readonly name: string;
  /** Its name and its source. */
  readonly title: string;
  readonly source: string;
  readonly icon: LucideIcon;
  readonly tone: string;
  /** In the example, before *or else* and its reading. */
  readonly value: unknown;
  /** Why it is amber. */
  readonly fault: string | undefined;
  /** It is amber because a run can lack it. */
  readonly mayBeMissing: boolean;
}

export interface CardFields {
  /** Looks at every card, so call it only to show the groups. */
  readonly groups: () => readonly FieldGroup[];
  readonly about: (chip: Chip) => AboutChip;
  /** The chip that a slot takes for a field, with *or else* if a run can lack it. */
  readonly offer: (chip: Chip, holders?: readonly Chip[]) => Chip;
}

function sourceText(chip: Chip): string {
  if ('$secret' in chip) return 'the secrets';
  if ('$link' in chip) return chip.$link;
  if (!isFieldChip(chip)) return 'this run';
  const { node = 'the item', isError } = originOf(chip);
  return isError ? `the error of ${node}` : node === PARTS ? 'request' : node;
}

function fieldsOf(
  sketch: Sketch,
  preview: Preview,
  id: string,
  zone: string | undefined,
): CardFields {
  let groups: readonly FieldGroup[] | undefined;
  const faults = faultsOf(sketch).filter((fault) => fault.card === id);
  const faultOf = (chip: Chip): string | undefined =>
    faults
      .find((fault) => isSame(fault.chip, chip))
      ?.headline.join(' ')
      .replaceAll('`', '');

  return {
    groups: () => (groups ??= fieldGroupsOf(sketch, preview, id, zone)),
    about(chip) {
      const { name, look } = chipNameOf(chip, sketch.program);
      const [source, token] = [sourceText(chip), '$token' in chip && heldToken(chip.$token)];
      return {
        name: token ? tokenStart(token.value) : name,
        title: `${name}, from ${source}`,
        source,
        icon: look.icon,
        tone: look.tone,
        value: valueOfChip(sketch, preview, chip, id),
        fault: faultOf(chip),
        mayBeMissing: faults.some((fault) => fault.kind === 'or-else' && isSame(fault.chip, chip)),
      };
    },
    offer: (chip, holders) => offeredChip(sketch, preview, id, chip, holders),
  };
}

/** The time zone of the DAG's schedule. The column of fields loads it once for all slots. */
export const zoneStore = createStore<{ readonly zone?: string | undefined }>(() => ({}));

let last: { readonly key: readonly unknown[]; readonly cards: Map<string, CardFields> } | undefined;

function cardFieldsOf(sketch: Sketch, preview: Preview, card: string, zone?: string): CardFields {
  const key = [sketch, preview, zone];
  if (last === undefined || !shallow(last.key, key)) last = { key, cards: new Map() };
  const fields = last.cards.get(card) ?? fieldsOf(sketch, preview, card, zone);
  last.cards.set(card, fields);
  return fields;
}

/** Each chip of a panel asks, and all get the same object. */
export const useCardFields = (card: string): CardFields =>
  cardFieldsOf(useSketch(), usePreview(), card, useStore(zoneStore).zone);
