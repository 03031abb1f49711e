/** The fields that fit what has been typed after a `{`. The focus stays in the slot. */
import type { RefObject } from 'react';
import { Popover } from 'react-aria-components';
import type { Chip } from '../../base/document/form-values.ts';
import { useCardFields } from './card-fields.ts';
import { ChipView } from './ChipView.tsx';
import { shortText } from './field-texts.ts';
import type { Found } from './find-fields.ts';
import styles from './Chips.module.css';

interface FieldSearchProps {
  readonly id: string;
  readonly card: string;
  readonly anchor: RefObject<Element | null>;
  readonly found: readonly Found[];
  readonly active: number;
  readonly onPick: (chip: Chip) => void;
}

const reveal = (element: Element | null) => element?.scrollIntoView({ block: 'nearest' });

export function FieldSearch({ id, card, anchor, found, active, onPick }: FieldSearchProps) {
  const { about } = useCardFields(card);
  function textOf(chip: Chip): string {
    const { name, source, value } = about(chip);
    if ('$secret' in chip) return 'a secret';
    const isOnly = found.every((one) => one.chip === chip || about(one.chip).name !== name);
    return isOnly ? shortText(value) : `${source}: ${shortText(value)}`;
  }
  return (
    <Popover
      isOpen
      isNonModal
      triggerRef={anchor}
      placement="bottom start"
      offset={4}
      className={styles['popover'] ?? ''}
    >
      <div className={styles['found']} onMouseDown={(event) => event.preventDefault()}>
        <div
          id={id}
          role="listbox"
          aria-label="Fields"
          className={styles['options']}
          hidden={found.length === 0}
        >
          {found.map(({ chip, isTyped }, at) => (
            <div
              key={at}
              ref={at === active ? reveal : null}
              id={`${id}-${at}`}
              role="option"
              aria-selected={at === active}

              className={styles['field']}
              onClick={() => onPick(chip)}
            >
              <ChipView card={card} chip={chip} isListed />{' '}
              <code className="ellipsis">
                {isTyped ? `if ${about(chip).source} has it` : textOf(chip)}
              </code>
            </div>
          ))}
        </div>
        <p>
          {found.length === 0 ? 'No field has this name.' : 'Enter takes it.'} Esc keeps the brace.
        </p>
      </div>
    </Popover>
  );
}
