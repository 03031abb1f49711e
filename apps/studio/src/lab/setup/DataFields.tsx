/** The form for the contents of storage before the first step. */
import type { LabEntry } from '@stormglass/contract/lab';
import { isKey } from '@stormglass/core';
import { useState } from 'react';
import { typedText } from '../../run/form/invocation-form.ts';
import { Field } from '../../ui/Field.tsx';
import type { Texts } from './Inputs.tsx';
import { typedValue } from './typed-value.ts';

const LISTED_MAX = 50;

/** An edited key keeps its kind and version, so that caches and dependencies that name it stay valid. */
export function editedData(data: readonly LabEntry[], edits: Texts): LabEntry[] {
  const entries = new Map(data.map((entry) => [entry.key, entry]));
  for (const [key, text] of edits) {
    const { value } = typedValue(text);
    const old = entries.get(key);
    const siblings = old?.siblings?.[0] && [{ ...old.siblings[0], value }];
    if (value === undefined) entries.delete(key);
    else entries.set(key, { ...old, key, value, siblings });
  }
  return [...entries.values()];
}

function textOf(entry: LabEntry | undefined): string {
  const { value } = entry?.siblings?.[0] ?? entry ?? {};
  return value === undefined ? '' : typedText(value);
}

function hintOf(entry: LabEntry | undefined): string | undefined {
  if (entry === undefined) return 'A new key, once it has a value.';
  const { kind = 'register', siblings = [] } = entry;
  if (siblings.length > 1)
    return `The newest of ${siblings.length} concurrent values. A change replaces them all.`;
  return kind === 'register' ? undefined : `A ${kind}.`;
}

interface DataFieldsProps {
  readonly data: readonly LabEntry[];
  readonly edits: Texts;
  readonly onChange: (edits: Texts) => void;
}

export function DataFields({ data, edits, onChange }: DataFieldsProps) {
  const [filter, setFilter] = useState('');
  const entries = new Map(data.map((entry) => [entry.key, entry]));
  const keys = [...new Set([filter, ...entries.keys(), ...edits.keys()])].filter(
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
        <Field
          key={key}
          label={key}
          isMono
          placeholder="no value"
          hint={hintOf(entries.get(key))}
          error={typedValue(edits.get(key) ?? '').error}
          value={edits.get(key) ?? textOf(entries.get(key))}
          onChange={(text) => onChange(new Map(edits).set(key, text))}
        />
      ))}
      {keys.length > LISTED_MAX && <p>and {keys.length - LISTED_MAX} more</p>}
    </>
  );
}
