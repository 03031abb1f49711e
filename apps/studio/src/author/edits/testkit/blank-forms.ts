/** The form with which each block begins. */
import type { FormOfKind } from '../../../base/blocks/kinds/block.ts';
import { BLOCK_KINDS, BLOCKS } from '../../../base/blocks/kinds/table.ts';
import type { FormBlock } from '../../../base/document/forms.ts';

export const BLANK_FORMS = Object.fromEntries(
  BLOCK_KINDS.map((kind) => [kind, BLOCKS[kind].entries[0].blank]),
) as { readonly [Kind in FormBlock]: FormOfKind<Kind> };
