/** A sentence on the canvas. Pointing at a chip lights its source, and a chip without one is amber. */
import { createStore } from 'zustand';
import type { Part } from '../../../base/blocks/parts.ts';
import { Sentence } from '../../../base/blocks/Sentence.tsx';
import { type Chip, chipId } from '../../../base/document/form-values.ts';
import { faultsOf } from '../../drawing/faults.ts';
import { useFromSketch } from '../../drawing/use-drawing.ts';
import { usePointedChip } from '../../example/pointed-store.ts';
import { pointField } from '../../example/field-drag.ts';

/** The card on the canvas whose chip is pointed at. */
export const pointedCardStore = createStore<{ readonly card?: string | undefined }>(() => ({}));

export function CardSentence({
  card,
  parts,
}: {
  readonly card: string;
  readonly parts: readonly Part[];
}) {
  const pointed = usePointedChip();
  const faulty = useFromSketch((sketch) =>
    faultsOf(sketch)
      .filter((fault) => fault.card === card)
      .map(({ chip }) => chip),
  );
  function chipProps(chip: Chip) {
    const { onPointerEnter, onPointerLeave } = pointField(chip);
    const isSame = (other: Chip | undefined) =>
      other !== undefined && chipId(other) === chipId(chip);
    return {
      'data-lit': isSame(pointed) || undefined,
      ...(faulty.some(isSame) && { 'data-kind': 'empty' }),
      onPointerEnter() {
        pointedCardStore.setState({ card });
        onPointerEnter();
      },
      onPointerLeave() {
        pointedCardStore.setState({ card: undefined });
        onPointerLeave();
      },
    };
  }
  return <Sentence parts={parts} chipProps={chipProps} />;
}
