/** Publishes the open DAG, after giving today's code to the blocks whose older code can miss items. */
import type { Problem } from '@stormglass/contract';
import { functionsCalledBy } from '@stormglass/core';
import type { Backend } from '../../base/backend/backend.ts';
import { lossyNodesOf } from '../../base/blocks/lossy-code.ts';
import { hasBlockName } from '../../base/document/block-functions.ts';
import { documentStore, getDocument, performGesture } from '../../base/document/document-store.ts';
import { functionStoreOf, loadSource } from '../../base/document/function-store.ts';
import { outdatedBlocksOf, updateCodeCommands } from '../drawing/code-updates.ts';
import { getSketch } from '../drawing/use-drawing.ts';
import { publishPrepared } from '../saving/publish.ts';

/** Changes the open draft. Resolves to the problem if that is not possible. */
async function updateLossyBlocks(backend: Backend): Promise<Problem | undefined> {
  const { name } = documentStore.getState();
  const { functions, details } = functionStoreOf(backend).getState();
  const unloaded = functionsCalledBy(getDocument()).filter(
    (called) => hasBlockName(called) && functions?.has(called) === true && !details.has(called),
  );
  for (const loaded of await Promise.all(unloaded.map((called) => loadSource(backend, called))))
    if (!loaded.ok) return loaded.problem;
  const sketch = getSketch(backend);
  const cards = lossyNodesOf(sketch.program).flatMap(
    ({ id }) => sketch.drawing.ownerOf.get(id) ?? [],
  );
  if (cards.length === 0) return undefined;
  const { functionsOfBlocks } = await import('./code-blocks.ts');
  const functionOf = await functionsOfBlocks(backend, outdatedBlocksOf(sketch, cards));
  if (typeof functionOf === 'string')
    return {
      type: 'invalid-request',
      title: 'The blocks cannot be updated',
      status: 400,
      detail: functionOf,
    };
  if (documentStore.getState().name === name)
    performGesture(
      'Update the blocks',
      ...updateCodeCommands(getSketch(backend), cards, functionOf),
    );
  return undefined;
}

export const publishOpen = (backend: Backend): Promise<void> =>
  publishPrepared(backend, () => updateLossyBlocks(backend));
