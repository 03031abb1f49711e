/** A slot of a block's form. It knows its place there, and lets the preview follow a drag. */
import { createContext, use } from 'react';
import type { Chip, FormValue } from '../../base/document/form-values.ts';
import type { SlotPath } from '../../base/document/forms.ts';
import { Slot, type SlotProps } from './Slot.tsx';

/** A `typed` edit joins the one before it for undo. A `tried` one is only previewed. */
export type How = 'typed' | 'tried' | undefined;

export type Edit<Value = FormValue> = (value: Value, how?: How) => void;

interface Filling {
  readonly card: string;
  /** Where the example fails. */
  readonly faultAt: SlotPath | undefined;
  readonly takes: (chip: Chip) => boolean;
  readonly endTrial: () => void;
}

export const FillingContext = createContext<Filling | undefined>(undefined);

export function useFilling(): Filling {
  const filling = use(FillingContext);
  if (filling === undefined) throw new Error('A form’s slot appears in the panel of a block.');
  return filling;
}

interface FormSlotProps extends Omit<SlotProps, 'card' | 'onChange' | 'onTry' | 'row'> {
  readonly at: SlotPath;
  readonly onEdit: Edit;
}

export function FormSlot({ at, onEdit, ...slot }: FormSlotProps) {
  const { card, faultAt, takes, endTrial } = useFilling();
  return (
    <Slot
      card={card}
      row={at.join('.')}
      takes={takes}
      isAtFault={faultAt?.join('.') === at.join('.')}
      onChange={(value, isTyped) => onEdit(value, isTyped ? 'typed' : undefined)}
      onTry={(value) => (value === undefined ? endTrial() : onEdit(value, 'tried'))}
      {...slot}
    />
  );
}
