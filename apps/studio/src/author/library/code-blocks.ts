/** The blocks without code. Each is an ordinary function, which becomes a draft when it is first used. */
import type { DagNode, FunctionName } from '@stormglass/core';
import type { Backend } from '../../base/backend/backend.ts';
import { BLOCK_STEMS } from '../../base/document/block-functions.ts';
import { blockOfSource, codeOfBlock } from '../../base/document/block-versions.ts';
import { FORM_FUNCTIONS, type StoredBlock } from '../../base/document/forms.ts';
import type { CalleeName } from '../../base/document/callees.ts';
import { functionStoreOf, loadFunctions, loadSource } from '../../base/document/function-store.ts';
import { blockNameOf, type CodeBlockId } from '../../base/picture/block-look.ts';
import { sourceOfCode, SOURCES, SOURCES_WITH_FIELDS } from './block-sources.ts';
import { createFunction, nameErrorOf } from './create-function.ts';

/** The port that is left for a line. */
function portOf(block: CodeBlockId, defaults: DagNode['arguments'] = {}): string | undefined {
  const body = defaults['method'] === 'GET' ? [] : ['body'];
  const ports = {
    get: ['key'],
    put: ['value'],
    add: ['number'],
    receive: [],
    request: ['url', ...body],
  };
  return ports[block].find((port) => defaults[port] === undefined);
}

async function sourceOf(backend: Backend, name: FunctionName): Promise<string | undefined> {
  const { drafts, details } = functionStoreOf(backend).getState();
  const known = drafts.get(name) ?? details.get(name);
  if (known !== undefined) return known.source;
  const loaded = await loadSource(backend, name);
  return loaded.ok ? loaded.value.source : undefined;
}

/** A function that has the name and other code stays as it is, and the block takes the next name. */
async function functionWith(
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

/** The callee of a new node, or the reason why there is none. */
export async function calleeOfBlock(
  backend: Backend,
  block: CodeBlockId,
  defaults: DagNode['arguments'],
): Promise<CalleeName | string> {
  const found = await functionWith(backend, BLOCK_STEMS[block].plain, SOURCES[block]);
  if (typeof found === 'string') return found;
  const id = blockNameOf(block, defaults);
  return { ...found, preset: { id, arguments: defaults, port: portOf(block, defaults) } };
}

interface Needs {
  /** The node has values for ports that its function lacks. */
  readonly morePorts: boolean;
  /** It gains a template that only today's code fills in. */
  readonly newerCode: boolean;
}

/**
 * The function for a block whose form has changed, which has today's code; or the reason why there is none.
 * Code that a user has changed stays, if it can serve.
 */
export async function functionAfterEdit(
  backend: Backend,
  before: FunctionName,
  { morePorts, newerCode }: Needs,
): Promise<{ readonly function: FunctionName } | string> {
  const known = blockOfSource((await sourceOf(backend, before)) ?? '');
  if (known === undefined && (morePorts || newerCode))
    return `${before} has code of its own, which may not fill in these fields. Take a new block from the library.`;
  if (known === undefined || (known.isCurrent && !morePorts)) return { function: before };
  const { plain, withFields = plain } = BLOCK_STEMS[known.block];
  const own = sourceOfCode(known.code);
  const source = (morePorts ? SOURCES_WITH_FIELDS[known.block] : undefined) ?? own;
  const stem = source === SOURCES[known.block] ? plain : withFields;
  return functionWith(backend, stem, source);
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
        ? await functionWith(backend, BLOCK_STEMS.receive.plain, sourceOfCode(block))
        : await functionWith(backend, FORM_FUNCTIONS[block], sourceOfCode(codeOfBlock(block)));
    if (typeof found === 'string') return found;
    names.set(block, found.function);
  }
  return (block: string): FunctionName => names.get(block) ?? block;
}
