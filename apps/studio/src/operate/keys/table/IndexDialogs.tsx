/** The dialogs that declare and delete an index. */
import { deleteIndex, putIndex } from '@stormglass/client';
import type { IndexDetail } from '@stormglass/contract';
import { useState } from 'react';
import { changeQuery } from '../../../base/address/use-address-query.ts';
import { useBackend } from '../../../base/backend/backend.ts';
import { reloadQueries } from '../../../base/backend/queries.ts';
import { ActionDialog } from '../../../base/ui/ActionDialog.tsx';
import { Field } from '../../../base/ui/Field.tsx';
import { showIndex, showPrefix } from './table-view.ts';

interface NewIndexProps {
  readonly prefix: string;
  readonly field: string;
  readonly onClose: () => void;
}

const nameFor = (prefix: string, fields: readonly string[]): string =>
  `${prefix} by ${fields.join(' ')}`
    .replaceAll(/[^\dA-Za-z]+/gu, '-')
    .replace(/^[^A-Za-z]+/u, '')
    .replace(/-$/u, '')
    .slice(0, 64);

export function NewIndex({ onClose, ...first }: NewIndexProps) {
  const backend = useBackend();
  const [prefix, setPrefix] = useState(first.prefix);
  const [fieldsText, setFieldsText] = useState(first.field);
  const [typedName, setName] = useState<string>();
  const fields = fieldsText
    .split(',')
    .map((one) => one.trim())
    .filter((one) => one !== '');
  const name = typedName ?? (fields.length === 0 ? '' : nameFor(prefix, fields));
  async function create() {
    if (fields.length === 0) return 'Name at least one field.';
    if (name.trim() === '') return 'Give the index a name.';
    const created = await putIndex(backend, name.trim(), { prefix, fields });
    if (!created.ok) return created.problem.detail;
    await reloadQueries(backend);
    changeQuery(showIndex(created.value));
    return undefined;
  }
  return (
    <ActionDialog title="New index" action="Create index" perform={create} onClose={onClose}>
      <Field label="Keys that begin with" isMono value={prefix} onChange={setPrefix} />
      <Field
        label="Fields"
        isMono
        autoFocus
        placeholder="customer, placed"
        hint="One to four, with commas: first those to filter by, last the one to sort by. $value is the whole value."
        value={fieldsText}
        onChange={setFieldsText}
      />
      <Field
        label="Name"
        isMono
        hint="A function passes it to cloud.query."
        value={name}
        onChange={setName}
      />
    </ActionDialog>
  );
}

export function DeleteIndex({
  index,
  onClose,
}: {
  readonly index: IndexDetail;
  readonly onClose: () => void;
}) {
  const backend = useBackend();
  async function remove() {
    const deleted = await deleteIndex(backend, index.name);
    if (!deleted.ok) return deleted.problem.detail;
    changeQuery(showPrefix(index.prefix));
    await reloadQueries(backend);
    return undefined;
  }
  return (
    <ActionDialog
      title={`Delete the index ${index.name}?`}
      action="Delete index"
      variant="danger"
      perform={remove}
      onClose={onClose}
    >
      <p>The keys stay. A function that queries this index will fail.</p>
    </ActionDialog>
  );
}
