/** The choices of a chip: a stand-in, another reading, a shift by days. */
import { type ReactNode, type RefObject, useEffect } from 'react';
import { Dialog, Popover } from 'react-aria-components';
import {
  type Chip,
  chipId,
  EMPTY,
  type FieldChip,
  type FormValue,
  isFieldChip,
  type RunChip,
} from '../../base/document/form-values.ts';
import { Button } from '../../base/ui/Button.tsx';
import { Menu } from '../../base/ui/Menu.tsx';
import { LiveField } from '../panel-parts/LiveField.tsx';
import { Check, Hint, Section, Segments } from '../panel-parts/parts.tsx';
import { useCardFields } from './card-fields.ts';
import { ChipView } from './ChipView.tsx';
import { ifMissingOf, shortText } from './field-texts.ts';
import { ReadingChoices } from './ReadingChoices.tsx';
import styles from './Chips.module.css';

interface Choosing<Kind extends Chip> {
  readonly card: string;
  readonly chip: Kind;
  readonly onChange: (chip: Chip, isTyped: boolean) => void;
  readonly onClose: () => void;
  readonly isUrl: boolean;
  /** The chip, after those for which it stands in. */
  readonly holders: readonly Chip[];
  /** Draws the slot of a stand-in, whose chips have choices again. */
  readonly slotFor: (
    value: FormValue,
    onChange: (value: FormValue, isTyped: boolean) => void,
  ) => ReactNode;
}

const DAYS_MAX = 3_660;

const IF_MISSING = [
  { id: 'fail', label: 'Fail' },
  { id: 'else', label: 'Or else…' },
  { id: 'leave', label: 'Leave out' },
] as const;

function FieldChoices({ card, chip, holders, isUrl, onChange, slotFor }: Choosing<FieldChip>) {
  const { else: standIn, leaveOut, onlyIf, orFail, ...bare } = chip;
  const { groups, about, offer } = useCardFields(card);
  const isUndecided = orFail !== true && about(chip).mayBeMissing;
  const others = groups()
    .flatMap(({ isUsable, fields }) => (isUsable ? fields : []))
    .filter((one) => chipId(one.chip) !== chipId(chip));
  const ways = {
    fail: { ...bare, orFail: true },
    else: { ...bare, else: EMPTY },
    leave: { ...bare, leaveOut: true },
  } as const;
  return (
    <>
      <Section title="If it is missing">
        <Segments
          label="If it is missing"
          choices={IF_MISSING}
          value={ifMissingOf(chip, isUndecided)}
          onChange={(way) => onChange(ways[way], false)}
        />
        {onlyIf !== undefined && <Hint>This applies only if the field is {onlyIf}.</Hint>}
        {leaveOut === true && <Hint>Its row is left out. In a condition it equals nothing.</Hint>}
        {standIn !== undefined && (
          <div className={styles['standIn']}>
            {slotFor(standIn, (value, isTyped) => onChange({ ...chip, else: value }, isTyped))}
            <Menu
              label="Fields"
              items={others.map(({ name, chip: own }, at) => ({
                id: `${at}`,
                title: name,
                hint: about(own).source,
              }))}
              onChoose={(at) =>
                onChange({ ...chip, else: offer(others[Number(at)]?.chip ?? chip, holders) }, false)
              }
            >
              <Button>A field</Button>
            </Menu>
          </div>
        )}
        {isUrl && (
          <>
            <Check
              isOn={chip.mayBeEmpty === true}
              onChange={(isOn) => onChange({ ...chip, mayBeEmpty: isOn || undefined }, false)}
            >
              Send it even if it is empty
            </Check>
            <Hint>
              Otherwise empty text counts as missing. A service may ignore an empty filter, and list
              everything.
            </Hint>
            <Hint>
              The field is percent-encoded, so a / in it is sent as %2F. Use one field for each part
              of the path.
            </Hint>
          </>
        )}
      </Section>
      <ReadingChoices
        chip={chip}
        value={about(chip).value}
        onChange={(next) => onChange(next, false)}
      />
    </>
  );
}

function DayChoices({ chip, onChange }: Choosing<RunChip>) {
  const { days, ...bare } = chip;
  return (
    <LiveField
      label="Shift by days"
      placeholder="0"
      hint="-1 is the day before, and 7 a week later."
      value={days}
      check={(text) =>
        /^[+-]?\d+$/u.test(text.trim()) && Math.abs(Number(text)) <= DAYS_MAX
          ? undefined
          : 'A whole number of days, up to ten years.'
      }
      onChange={(text) => onChange(Number(text) ? { ...bare, days: Number(text) } : bare, true)}
    />
  );
}

interface ChipChoicesProps extends Choosing<Chip> {
  readonly anchor: RefObject<Element | null>;
  /** The chip stands where nothing can stand in for it. */
  readonly isBare: boolean;
  readonly onRemove: () => void;
}

export function ChipChoices({ anchor, isBare, onRemove, ...props }: ChipChoicesProps) {
  const { card, chip, onClose } = props;
  const { name, source, fault, value } = useCardFields(card).about(chip);
  // A click outside closes it, and still does its own work.
  useEffect(() => {
    const leave = ({ target }: Event) => {
      if (target instanceof Element && target.closest('[data-placement]') === null) onClose();
    };
    addEventListener('pointerdown', leave, true);
    return () => removeEventListener('pointerdown', leave, true);
  }, [onClose]);
  return (
    <Popover
      isOpen
      isNonModal
      onOpenChange={onClose}
      triggerRef={anchor}
      placement="bottom start"
      offset={6}
      className={styles['popover'] ?? ''}
    >
      <Dialog aria-label={`Choices of ${name}`} className={styles['choices'] ?? ''}>
        <header>
          <ChipView card={card} chip={chip} />
          <code className="ellipsis" title={shortText(value)}>
            {shortText(value)}
          </code>
        </header>
        <Hint>{fault ?? `From ${source}.`}</Hint>
        {!isBare && isFieldChip(chip) && <FieldChoices {...props} chip={chip} />}
        {!isBare && '$run' in chip && chip.$run !== 'key' && <DayChoices {...props} chip={chip} />}
        <footer>
          <Button size="small" onPress={onRemove}>
            Remove
          </Button>
          <Button size="small" onPress={onClose}>
            Close
          </Button>
        </footer>
      </Dialog>
    </Popover>
  );
}
