/** The ways in which a chip can read its field, such as a list as the sum of one field of its items. */
import { readAs } from '../../base/blocks/code/read-as.ts';
import { hasUnknown } from '../../base/blocks/preview.ts';
import type { FieldChip, Reading } from '../../base/document/form-values.ts';
import { Select } from '../../base/ui/Select.tsx';
import { Check, Hint, Section, Segments } from '../panel-parts/parts.tsx';
import { shortText } from './field-texts.ts';
import { amountPathOf, itemPathsOf } from '../example/item-paths.ts';

const OF_ANY_FIELD = [
  { id: 'itself', label: 'Itself' },
  { id: 'number', label: 'A number' },
  { id: 'count', label: 'A count' },
  { id: 'lines', label: 'Lines' },
] as const;

const OF_NUMBERS = [
  { id: 'sum', label: 'Its sum' },
  { id: 'smallest', label: 'Its smallest' },
  { id: 'largest', label: 'Its largest' },
] as const;

const HINTS = {
  number: 'The text "17" becomes the number 17.',
  count: 'The number of its items.',
  lines: 'Text with one line for each item.',
  sum: 'An empty list has the sum 0.',
  smallest: 'For an empty list it counts as missing.',
  largest: 'For an empty list it counts as missing.',
};

function exampleText(value: unknown, reading: Reading): string {
  if (value === undefined || hasUnknown(value)) return '';
  try {
    return ` In the example: ${shortText(readAs(value, reading, ''))}.`;
  } catch {
    return ' The example fails on it.';
  }
}

interface ReadingChoicesProps {
  readonly chip: FieldChip;
  /** The field's value in the example. */
  readonly value: unknown;
  readonly onChange: (chip: FieldChip) => void;
}

export function ReadingChoices({ chip, value, onChange }: ReadingChoicesProps) {
  const { as, of, ...unread } = chip;
  const paths = new Map(
    [[], ...itemPathsOf(value), ...(of ? [of] : [])].map((path) => [JSON.stringify(path), path]),
  );
  const read = (reading: Reading['as'], path: readonly string[] = []) =>
    onChange({ ...unread, ...(reading && { as: reading }), ...(path.length > 0 && { of: path }) });
  const mayBeList =
    Array.isArray(value) ||
    value === undefined ||
    hasUnknown(value) ||
    OF_NUMBERS.some(({ id }) => id === as);
  return (
    <Section title="Read it as">
      <Segments<'itself' | NonNullable<Reading['as']>>
        label="Read it as"
        choices={OF_ANY_FIELD}
        value={as ?? 'itself'}
        onChange={(id) => read(id === 'itself' ? undefined : id)}
      />
      {mayBeList && (
        <Segments
          label="Read its numbers as"
          choices={OF_NUMBERS}
          value={as}
          onChange={(id) => read(id, of ?? amountPathOf(value))}
        />
      )}
      {as !== undefined && as !== 'number' && as !== 'count' && paths.size > 1 && (
        <Select
          label="Of each item"
          choices={Array.from(paths, ([id, path]) => ({
            id,
            label: path.join('.') || 'the item itself',
          }))}
          value={JSON.stringify(of ?? [])}
          onChange={(id) => read(as, paths.get(id))}
        />
      )}
      {as !== undefined && <Hint>{HINTS[as] + exampleText(value, chip)}</Hint>}
      {(chip.isList !== undefined || Array.isArray(value)) && (
        <Check isOn={chip.isList === true} onChange={(isList) => onChange({ ...chip, isList })}>
          Read a single value as a list of one
        </Check>
      )}
    </Section>
  );
}
