/** The first values of the setting *Only new items*. */
import { newSeenPrefix } from '../../../document/box-nodes.ts';
import { EMPTY, textValue } from '../../../document/form-values.ts';
import { fieldName } from '../../node-names.ts';
import type { FormOfKind } from '../block.ts';

export const NEW_ITEMS_DEFAULT = 100;
export const NEW_ITEMS_MAX = 1_000;

/** @param prefix an earlier one of this box, so that switching the setting off and on forgets nothing */
export const withOnlyNew = (
  form: FormOfKind<'each'>,
  prefix = newSeenPrefix(fieldName(form.list)),
): FormOfKind<'each'> => ({
  ...form,
  onlyNew: { atMost: NEW_ITEMS_DEFAULT, prefix },
  by: form.keyBy === undefined ? EMPTY : textValue([{ $item: form.keyBy.replace(/^\.$/u, '') }]),
});
