/** The table of all blocks. A kind of form that is missing here does not compile. */
import type { Form, FormBlock, RowForm } from '../../document/forms.ts';
import type { Block, Entry } from './block.ts';
import { addBlock } from './add/block.ts';
import { deleteBlock } from './delete/block.ts';
import { eachBlock } from './each/block.ts';
import { findBlock } from './find/block.ts';
import { getBlock } from './get/block.ts';
import { ifBlock } from './if/block.ts';
import { makeBlock } from './make/block.ts';
import { mergeBlock } from './merge/block.ts';
import { putBlock } from './put/block.ts';
import { requestBlock } from './request/block.ts';
import { respondBlock } from './respond/block.ts';
import { resumeBlock } from './resume/block.ts';

/** In the order of the library. */
export const BLOCKS: { readonly [Kind in FormBlock]: Block<Kind> } = {
  respond: respondBlock,
  get: getBlock,
  put: putBlock,
  merge: mergeBlock,
  delete: deleteBlock,
  find: findBlock,
  request: requestBlock,
  make: makeBlock,
  add: addBlock,
  if: ifBlock,
  each: eachBlock,
  resume: resumeBlock,
};

export const isFormBlock = (kind: string | undefined): kind is FormBlock =>
  kind !== undefined && Object.hasOwn(BLOCKS, kind);

export const BLOCK_KINDS: readonly FormBlock[] = Object.keys(BLOCKS).filter(isFormBlock);

export const definitionOf = <Kind extends FormBlock>(form: { readonly block: Kind }): Block<Kind> =>
  BLOCKS[form.block];

/** The entry of the library that adds such a form. */
export function entryOf(form: Form): Entry {
  const block = definitionOf(form);
  return block.entryOf?.(form) ?? block.entries[0];
}

export const fitsInForEach = (form: Form): form is Extract<Form, Pick<RowForm, 'block'>> =>
  definitionOf(form).refusalInForEach?.(form) === undefined;
