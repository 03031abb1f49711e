/** The items of the example's list, with those that the filter keeps first. */
import { Check } from 'lucide-react';
import { useState } from 'react';
import {
  isChip,
  isFieldChip,
  originOf,
  type FormValue,
} from '../../../base/document/form-values.ts';
import type { Condition } from '../../../base/document/forms.ts';
import { isRecord } from '../../../base/document/stored-document.ts';
import { Button } from '../../../base/ui/Button.tsx';
import { type ItemPreview, memberAt, readable } from '../../../base/blocks/preview.ts';
import { stayingOf } from '../../example/shown-item.ts';
import { Section } from '../../panel-parts/parts.tsx';
import { shortText } from '../../slots/field-texts.ts';
import styles from '../BlockPanels.module.css';

const [ROWS_MAX, COLUMNS_MAX] = [6, 3];

function pathOf(value: FormValue | undefined): readonly string[] | undefined {
  const origin = isChip(value) && isFieldChip(value) ? originOf(value) : undefined;
  return origin?.node === undefined ? origin?.names : undefined;
}

/** A field that tells the items apart, and then those that the filter tests. */
function columnsOf(
  items: readonly ItemPreview[],
  conditions: readonly Condition[],
): (readonly string[])[] {
  const [first] = items;
  const tested = conditions
    .flatMap(({ left, right }) => [pathOf(left), pathOf(right)])
    .filter((one) => one !== undefined);
  const own = isRecord(first?.item) ? Object.keys(first.item).map((name) => [name]) : [[]];
  const variety = (names: readonly string[]) =>
    new Set(items.map(({ item }) => shortText(memberAt(item, names)))).size;
  const length = (names: readonly string[]) =>
    Math.min(24, shortText(memberAt(first?.item, names)).length);
  const others = own
    .filter((names) => tested.every((one) => one.join('.') !== names.join('.')))
    .toSorted((a, b) => variety(b) - variety(a) || length(b) - length(a));
  const unique = [...new Map(tested.map((names) => [names.join('.'), names])).values()];
  return [...others.slice(0, Math.max(1, COLUMNS_MAX - unique.length)), ...unique].slice(
    0,
    COLUMNS_MAX + 1,
  );
}

const cellText = (value: unknown): string =>
  typeof value === 'string' && value !== '' ? readable(value) : shortText(value);

interface ItemTableProps {
  readonly items: readonly ItemPreview[];
  readonly conditions: readonly Condition[];
  readonly shown: ItemPreview | undefined;
  readonly onShow: (place: number) => void;
}

export function ItemTable({ items, conditions, shown, onShow }: ItemTableProps) {
  const [isAll, setAll] = useState(false);
  const [staying, columns] = [stayingOf(items), columnsOf(items, conditions)];
  const left = items.filter(({ stays }) => stays === false);
  const kept = staying.slice(0, Math.max(ROWS_MAX - left.length, Math.ceil(ROWS_MAX / 2)));
  const rows = isAll ? [...staying, ...left] : [...kept, ...left].slice(0, ROWS_MAX);
  const isNumber = (names: readonly string[]) =>
    typeof memberAt(items[0]?.item, names) === 'number';
  const lengthOf = (names: readonly string[]) =>
    Math.min(
      24,
      Math.max(
        4,
        names.join('.').length,
        ...rows.map(({ item }) => cellText(memberAt(item, names)).length),
      ),
    ) + 3;
  const total = columns.reduce((sum, names) => sum + lengthOf(names), 3);
  const fails = (preview: ItemPreview, names: readonly string[]) =>
    preview.stays === false &&
    conditions.some(
      ({ left: field }, at) =>
        preview.conditions[at]?.holds === false && pathOf(field)?.join('.') === names.join('.'),
    );
  const failed = left.filter(({ error }) => error !== undefined).length;
  const notNew = left.filter(({ isRemembered }) => isRemembered).length;
  const out = left.length - failed - notNew;
  const others = [
    ...(notNew === 0 ? [] : [`${notNew} ${notNew === 1 ? 'is' : 'are'} not new`]),
    ...(out === 0 ? [] : [`${out} ${out === 1 ? 'is' : 'are'} left out`]),
    ...(failed === 0 ? [] : [`${failed} ${failed === 1 ? 'fails' : 'fail'}`]),
  ];
  const toggle = items.length > ROWS_MAX && (
    <Button variant="link" size="small" onPress={() => setAll(!isAll)}>
      {isAll ? 'Fewer' : `All ${items.length}`}
    </Button>
  );
  return (
    <Section
      title={`${staying.length} ${staying.length === 1 ? 'stays' : 'stay'}`}
      note={others.length === 0 ? undefined : `and ${others.join(', and ')}`}
      action={toggle}
    >
      <table className={styles['items']} aria-label="The items of the example">
        <thead>
          <tr>
            <th>
              <span className="visually-hidden">Stays</span>
            </th>
            {columns.map((names) => (
              <th
                key={names.join('.')}
                data-number={isNumber(names)}
                title={names.join('.')}
                style={{ width: `${(100 * lengthOf(names)) / total}%` }}
              >
                {names.join('.') || 'item'}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row, at) => {
            const place = staying.indexOf(row);
            return (
              <tr
                key={at}
                data-stays={place >= 0}
                data-shown={place >= 0 && row === shown}
                onClick={() => place >= 0 && onShow(place)}
              >
                <td>
                  {place >= 0 ? (
                    <button type="button" tabIndex={-1} aria-label={`Show item ${place + 1}`}>
                      {row.stays === true ? (
                        <Check aria-hidden className={styles['verdict']} data-holds />
                      ) : (
                        '?'
                      )}
                    </button>
                  ) : (
                    <>
                      {row.error !== undefined && <b aria-hidden>!</b>}
                      <span className="visually-hidden">{row.error ? 'Fails' : 'Left out'}</span>
                    </>
                  )}
                </td>
                {columns.map((names) => {
                  const text = cellText(memberAt(row.item, names));
                  return (
                    <td key={names.join('.')} data-number={isNumber(names)} title={text}>
                      {fails(row, names) ? <s>{text}</s> : text}
                    </td>
                  );
                })}
              </tr>
            );
          })}
        </tbody>
      </table>
    </Section>
  );
}
