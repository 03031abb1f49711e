/** Switches the setting *Only new items* on and off. */
import { newSeenPrefix } from '../../../document/box-nodes.ts';
import { EMPTY, textValue } from '../../../document/form-values.ts';
import { fieldName } from '../../node-names.ts';
import type { FormOfKind } from '../block.ts';

export const NEW_ITEMS_DEFAULT = 100;
export const NEW_ITEMS_MAX = 1_000;

export const withOnlyNew = ({ lastPrefix, ...form }: FormOfKind<'each'>): FormOfKind<'each'> => ({
  ...form,
  onlyNew: { atMost: NEW_ITEMS_DEFAULT, prefix: lastPrefix ?? newSeenPrefix(fieldName(form.list)) },
  by: form.keyBy === undefined ? EMPTY : textValue([{ $item: form.keyBy.replace(/^\.$/u, '') }]),
});

export const withoutOnlyNew = ({
  onlyNew,
  by: _by,
  ...form
}: FormOfKind<'each'>): FormOfKind<'each'> => ({
  ...form,
  ...(onlyNew && { lastPrefix: onlyNew.prefix }),
});
