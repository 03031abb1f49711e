/** The fields of a key's state, and a list of such states to which rows can be added. */
import { capsuleKinds } from '@stormglass/core';
import { X } from 'lucide-react';
import { Button, IconButton } from '../../../base/ui/Button.tsx';
import { Field } from '../../../base/ui/Field.tsx';
import { Select } from '../../../base/ui/Select.tsx';
import { BLANK_ROW, changeRow, type EntryRow } from './entry-rows.ts';
import { typedValue } from './typed-value.ts';
import styles from './Setup.module.css';

const kindChoices = capsuleKinds.map((id) => ({ id, label: id }));

interface EntryFieldsProps {
  readonly label: string;
  /** The meaning of an empty value. */
  readonly placeholder: string;
  readonly hint?: string | undefined;
  readonly row: EntryRow;
  readonly onChange: (row: EntryRow) => void;
}

export function EntryFields({ label, placeholder, hint, row, onChange }: EntryFieldsProps) {
  const change = (fields: Partial<EntryRow>) => onChange(changeRow(row, fields));
  const { siblings } = row;
  return (
    <div className={styles['stored']}>
      <Field
        label={label}
        isMono
        placeholder={placeholder}
        hint={hint}
        error={typedValue(row.text).error}
        value={row.text}
        onChange={(text) => change({ text })}
      />
      <Select
        label="Kind"
        choices={kindChoices}
        value={row.kind}
        onChange={(kind) => change({ kind })}
      />
      <details>
        <summary>
          {siblings.length > 0
            ? `The newest of ${siblings.length + 1} siblings`
            : 'Version and siblings'}
        </summary>
        <div className={styles['fields']}>
          <Field
            label="Version"
            isMono
            placeholder="any"
            hint={'Writer and count: {"w1": 2}'}
            value={row.version}
            onChange={(version) => change({ version })}
          />
          <Field
            label="Depends on"
            isMono
            placeholder="nothing"
            hint={'Key and version: {"question": {"w1": 1}}'}
            value={row.dependencies}
            onChange={(dependencies) => change({ dependencies })}
          />
          {[...siblings.entries()].map(([at, text]) => (
            <div key={at} className={styles['removable']}>
              <Field
                label={`Sibling ${at + 2}`}
                isMono
                placeholder="a delete"
                value={text}
                onChange={(changed) => change({ siblings: siblings.with(at, changed) })}
              />
              <RemoveButton
                what={`sibling ${at + 2}`}
                onPress={() => change({ siblings: siblings.toSpliced(at, 1) })}
              />
            </div>
          ))}
        </div>
        {row.kind === 'register' && (
          <Button size="small" onPress={() => change({ siblings: [...siblings, ''] })}>
            Add a sibling
          </Button>
        )}
      </details>
    </div>
  );
}

export function RemoveButton(props: { readonly what: string; readonly onPress: () => void }) {
  return (
    <IconButton label={`Remove ${props.what}`} onPress={props.onPress}>
      <X size={16} aria-hidden />
    </IconButton>
  );
}

interface EntryRowsProps extends Pick<EntryFieldsProps, 'placeholder'> {
  /** The word for a row, such as "write". */
  readonly noun: string;
  readonly rows: readonly EntryRow[];
  readonly onChange: (rows: readonly EntryRow[]) => void;
}

export function EntryRows({ noun, placeholder, rows, onChange }: EntryRowsProps) {
  return (
    <>
      {[...rows.entries()].map(([at, row]) => {
        const replace = (changed: EntryRow) => onChange(rows.with(at, changed));
        return (
          <div key={at} role="group" aria-label={`${noun} ${at + 1}`} className={styles['entry']}>
            <Field
              label="Key"
              isMono
              value={row.key}
              onChange={(key) => replace(changeRow(row, { key }))}
            />
            <EntryFields label="Value" placeholder={placeholder} row={row} onChange={replace} />
            <RemoveButton
              what={`${noun} ${at + 1}`}
              onPress={() => onChange(rows.toSpliced(at, 1))}
            />
          </div>
        );
      })}
      <div>
        <Button size="small" onPress={() => onChange([...rows, BLANK_ROW])}>
          Add a {noun}
        </Button>
      </div>
    </>
  );
}
