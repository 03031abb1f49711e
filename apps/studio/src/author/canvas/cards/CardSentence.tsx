/** A sentence on the canvas. Pointing at a chip lights its source, and a chip without one is amber. */
import { createStore } from 'zustand';
import type { Part } from '../../../base/blocks/parts.ts';
import { Sentence } from '../../../base/blocks/Sentence.tsx';
import { type Chip, chipId } from '../../../base/document/form-values.ts';
import { useFaults } from '../../drawing/use-faults.ts';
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
  const faults = useFaults().filter((fault) => fault.card === card);
  function chipProps(chip: Chip) {
    const { onPointerEnter, onPointerLeave } = pointField(chip);
    const isSame = (other: Chip | undefined) =>
      other !== undefined && chipId(other) === chipId(chip);
    return {
      'data-lit': isSame(pointed) || undefined,
      ...(faults.some((fault) => isSame(fault.chip)) && { 'data-kind': 'empty' }),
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
