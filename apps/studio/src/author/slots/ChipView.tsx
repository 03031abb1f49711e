/** A field as a chip: its source's icon and colour, and its name. */
import type { ComponentProps } from 'react';
import {
  type Chip,
  type FormValue,
  isFieldChip,
  shapeOf,
} from '../../base/document/form-values.ts';
import { useIsPointed } from '../example/pointed-store.ts';
import { useCardFields } from './card-fields.ts';
import { readingText } from '../../base/blocks/reading-text.ts';
import styles from './Chips.module.css';

interface ChipViewProps extends ComponentProps<'span'> {
  /** The card that uses it. */
  readonly card: string;
  readonly chip: Chip;
  /** In place of its own name. */
  readonly name?: string | undefined;
  /** In the list of fields it is never amber. */
  readonly isListed?: boolean;
}

export function ChipView({ card, chip, name, isListed = false, ...rest }: ChipViewProps) {
  const about = useCardFields(card).about(chip);
  const { icon: Icon, tone } = about;
  const fault = isListed ? undefined : about.fault;
  const reading = readingText(chip);
  return (
    <span
      className={styles['chip']}
      data-kind={fault === undefined ? tone : 'amber'}
      data-lit={useIsPointed(chip)}
      title={fault ?? about.title}
      {...rest}
    >
      {fault === undefined && <Icon aria-hidden />}
      <span>{name ?? about.name}</span>
      {reading !== undefined && <small> {reading}</small>}
    </span>
  );
}

function StandIn({ card, value }: { readonly card: string; readonly value: FormValue }) {
  const shape = shapeOf(value);
  if (shape.kind === 'empty')
    return (
      <span className={styles['chip']} data-kind="amber">
        what?
      </span>
    );
  if (shape.kind === 'chip')
    return (
      <>
        <ChipView card={card} chip={shape.chip} />
        <OrElse card={card} chip={shape.chip} />
      </>
    );
  if (shape.kind !== 'text') return <code>{JSON.stringify(value)}</code>;
  return (
    <code>
      "
      {shape.parts.map((part, at) =>
        typeof part === 'string' ? part : <ChipView key={at} card={card} chip={part} />,
      )}
      "
    </code>
  );
}

/** The words after a chip that has a stand-in. */
export function OrElse({ card, chip }: { readonly card: string; readonly chip: Chip }) {
  if (!isFieldChip(chip) || (chip.else === undefined && chip.leaveOut === undefined)) return null;
  return (
    <span className={styles['orElse']}>
      {' '}
      or else {chip.else === undefined ? 'leave out' : <StandIn card={card} value={chip.else} />}
    </span>
  );
}
