/** The chips in a slot. Each is a button that opens its choices. */
import type { KeyboardEvent } from 'react';
import { createPortal } from 'react-dom';
import type { Chip } from '../../base/document/form-values.ts';
import { ChipView, OrElse } from './ChipView.tsx';
import { pointField } from '../example/field-drag.ts';
import styles from './Slot.module.css';

interface SlotChipsProps {
  readonly card: string;
  readonly chips: readonly Chip[];
  readonly hostOf: (index: number) => HTMLElement;
  /** The chip that a drop would replace. */
  readonly replaced: number | undefined;
  readonly onOpen: (at: number) => void;
  readonly onRemove: (at: number) => void;
}

export function SlotChips({ card, chips, hostOf, replaced, onOpen, onRemove }: SlotChipsProps) {
  function press(event: KeyboardEvent, at: number) {
    if (event.key === 'Enter' || event.key === ' ') onOpen(at);
    else if (event.key === 'Backspace' || event.key === 'Delete') onRemove(at);
    else return;
    event.preventDefault();
    event.stopPropagation();
  }
  return chips.map((chip, at) => {
    const button = (
      <span
        role="button"
        tabIndex={0}
        aria-haspopup="dialog"
        className={styles['held']}
        data-replaced={at === replaced}
        {...pointField(chip)}
        onClick={() => onOpen(at)}
        onKeyDown={(event) => press(event, at)}
      >
        <ChipView card={card} chip={chip} />
        <OrElse card={card} chip={chip} />
      </span>
    );
    return createPortal(button, hostOf(at), at);
  });
}
