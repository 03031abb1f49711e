/** The blocks without code. Each is an ordinary function, which becomes a draft when it is first used. */
import type { FunctionName } from '@stormglass/core';
import type { Backend } from '../../base/backend/backend.ts';
import { START_FUNCTION } from '../../base/document/block-functions.ts';
import { codeOfBlock } from '../../base/document/block-versions.ts';
import { FORM_FUNCTIONS, type StoredBlock } from '../../base/document/forms.ts';
import { functionStoreOf, loadFunctions, loadSource } from '../../base/document/function-store.ts';
import { sourceOfCode } from './block-sources.ts';
import { createFunction, nameErrorOf } from './create-function.ts';

async function sourceOf(backend: Backend, name: FunctionName): Promise<string | undefined> {
  const { drafts, details } = functionStoreOf(backend).getState();
  const known = drafts.get(name) ?? details.get(name);
  if (known !== undefined) return known.source;
  const loaded = await loadSource(backend, name);
  return loaded.ok ? loaded.value.source : undefined;
}

/** A function that has the name and other code stays as it is, and the block takes the next name. */
export async function functionWith(
  backend: Backend,
  stem: string,
  source: string,
): Promise<{ readonly function: FunctionName } | string> {
  if (functionStoreOf(backend).getState().functions === undefined) await loadFunctions(backend);
  for (let count = 1; ; count += 1) {
    const name = `${stem}${count === 1 ? '' : count}`;
    if (nameErrorOf(backend, name) === undefined)
      return (await createFunction(backend, name, { source })) ?? { function: name };
    if ((await sourceOf(backend, name)) === source) return { function: name };
  }
}

/** The functions with the code of these blocks, or the reason why one cannot be had. */
export async function functionsOfBlocks(
  backend: Backend,
  blocks: readonly (StoredBlock | 'receive')[],
) {
  const names = new Map<string, FunctionName>();
  for (const block of blocks) {
    const found =
      block === 'receive'
        ? await functionWith(backend, START_FUNCTION, sourceOfCode('checked-receive'))
        : await functionWith(backend, FORM_FUNCTIONS[block], sourceOfCode(codeOfBlock(block)));
    if (typeof found === 'string') return found;
    names.set(block, found.function);
  }
  return (block: string): FunctionName => names.get(block) ?? block;
}
