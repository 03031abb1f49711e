/** The row of a block's panel that holds its key. */
import type { FormValue } from '../../base/document/form-values.ts';
import { LabelledRow } from '../panel-parts/parts.tsx';
import { type Edit, FormSlot } from '../slots/FormSlot.tsx';

export const KeyRow = ({ value, onEdit }: { readonly value: FormValue; readonly onEdit: Edit }) => (
  <LabelledRow label="Key">
    <FormSlot
      at={['key']}
      label="Key"
      mode="text"
      placeholder="Such as order:{id}"
      value={value}
      onEdit={onEdit}
    />
  </LabelledRow>
);
