/** The note at the end of a slot: its chip's value in the example, or the type of what is typed. */
import { type Chip, isFieldChip } from '../../base/document/form-values.ts';
import { useCardFields } from './card-fields.ts';
import { shortText } from './field-texts.ts';
import { type SlotText, valueOfText } from './slot-text.ts';
import styles from './Slot.module.css';

/** A value beside a long chip keeps this many characters. */
const LETTERS_KEPT = 12;

export function ExampleValue({ card, chip }: { readonly card: string; readonly chip: Chip }) {
  const text = shortText(useCardFields(card).about(chip).value);
  const isPlain = isFieldChip(chip)
    ? [chip.else, chip.leaveOut, chip.as].every((one) => one === undefined)
    : '$run' in chip && chip.$run !== 'key';
  return (
    isPlain && (
      <small
        className="ellipsis"
        title={text}
        style={{ minWidth: `calc(${Math.min(text.length, LETTERS_KEPT)}ch + 9px)` }}
      >
        {text}
      </small>
    )
  );
}

/** Only for what can be both, such as 900. By keyboard, quotes make it a text. */
export function TypeSwitch({
  slot,
  onSwitch,
}: {
  readonly slot: SlotText;
  readonly onSwitch: () => void;
}) {
  const bare = valueOfText({ ...slot, isQuoted: false }, 'value');
  if (typeof bare !== 'number' && typeof bare !== 'boolean' && bare !== null) return null;
  const own = typeof bare === 'number' ? 'a number' : 'no text';
  return (
    <button
      type="button"
      tabIndex={-1}
      className={styles['type']}
      title={slot.isQuoted ? 'Take the quotes away' : 'Make it a text'}
      onMouseDown={(event) => event.preventDefault()}
      onClick={onSwitch}
    >
      {slot.isQuoted ? 'a text' : own}
    </button>
  );
}
