/** The forms for the contents of storage before the first step, and for the writes from outside. */
import { isKey } from '@stormglass/core';
import { useState } from 'react';
import { Field } from '../../../base/ui/Field.tsx';
import { BLANK_ROW, entryOf, type EntryRow, rowOf } from './entry-rows.ts';
import { EntryFields, EntryRows } from './EntryRows.tsx';
import { type PartProps, usePart } from './use-part.ts';

const LISTED_MAX = 50;

export function DataPart({ experiment: { data }, onChange }: PartProps) {
  const [filter, setFilter] = useState('');
  const [{ rows }, edit] = usePart(
    () => ({ rows: new Map(data.map((entry) => [entry.key, rowOf(entry)])) }),
    (form) => ({
      data: [...form.rows.values()]
        .filter(({ text }) => text.trim() !== '')
        .map((row) => entryOf(row)),
    }),
    onChange,
  );
  const keys = [...new Set([filter, ...rows.keys()])].filter(
    (key) => isKey(key) && key.includes(filter),
  );
  return (
    <>
      <Field
        label="Find or add a key"
        isLabelHidden
        placeholder="Find or add a key"
        hint="The store before the first step, as JSON or text. An empty value removes its key."
        value={filter}
        onChange={setFilter}
      />
      {keys.slice(0, LISTED_MAX).map((key) => (
        <EntryFields
          key={key}
          label={key}
          placeholder="no value"
          hint={data.some((one) => one.key === key) ? undefined : 'A new key, once it has a value.'}
          row={rows.get(key) ?? { ...BLANK_ROW, key }}
          onChange={(row) => edit({ rows: new Map(rows).set(key, row) })}
        />
      ))}
      {keys.length > LISTED_MAX && <p>and {keys.length - LISTED_MAX} more</p>}
    </>
  );
}

export function WritesPart({ experiment: { writes }, onChange }: PartProps) {
  const [{ rows }, edit] = usePart<{ rows: readonly EntryRow[] }>(
    () => ({ rows: writes.map((entry) => rowOf(entry)) }),
    (form) => ({ writes: form.rows.map((row) => entryOf(row)) }),
    onChange,
  );
  return (
    <>
      <p>
        A client makes each of these writes once, at any step. A register is put, any other kind is
        merged.
      </p>
      <EntryRows
        noun="write"
        placeholder="deleted"
        rows={rows}
        onChange={(changed) => edit({ rows: changed })}
      />
    </>
  );
}
