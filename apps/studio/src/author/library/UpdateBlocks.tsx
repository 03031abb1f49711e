/** Offers today's code, and `respondWith`, to a DAG whose blocks have older code. */
import { CircleArrowUp } from 'lucide-react';
import { useEffect, useState } from 'react';
import { type Backend, useBackend } from '../../base/backend/backend.ts';
import { isBlockNode, START_FUNCTION, stemOf } from '../../base/document/block-functions.ts';
import { performGesture, useDocument } from '../../base/document/document-store.ts';
import { loadSource, useFunctions } from '../../base/document/function-store.ts';
import { namesText } from '../../base/text/phrases.ts';
import { ActionDialog } from '../../base/ui/ActionDialog.tsx';
import { Button } from '../../base/ui/Button.tsx';
import { repointCommands } from '../drawing/code-updates.ts';
import { markListsCommands } from '../example/list-fields.ts';
import { getPreview } from '../example/example-store.ts';
import { getSketch } from '../drawing/use-drawing.ts';
import { type BlockUpdate, blockUpdateOf, updateLinesOf } from '../drawing/block-updates.ts';
import styles from './UpdateBlocks.module.css';

async function update(
  backend: Backend,
  { functions, respondWith }: BlockUpdate,
): Promise<string | undefined> {
  const [{ sourceOfCode }, { functionWith }] = await Promise.all([
    import('./block-sources.ts'),
    import('./code-blocks.ts'),
  ]);
  const successors = new Map<string | undefined, string>();
  for (const [name, code] of functions) {
    const stem = code === 'checked-receive' ? START_FUNCTION : stemOf(name);
    const found = await functionWith(backend, stem, sourceOfCode(code));
    if (typeof found === 'string') return found;
    successors.set(name, found.function);
  }
  const sketch = getSketch(backend);
  const marks = markListsCommands(sketch, getPreview());
  performGesture(
    'Update the blocks',
    ...(respondWith === undefined ? [] : [{ type: 'configure', respondWith } as const]),
    ...marks,
    ...repointCommands(sketch.after(marks), (node) => successors.get(node.function)),
  );
  return undefined;
}

export function UpdateBlocks() {
  const [backend, document] = [useBackend(), useDocument()];
  const { functions, details, drafts } = useFunctions((state) => state);
  const [shown, setShown] = useState<BlockUpdate>();
  const sourceOf = (name: string) => (drafts.get(name) ?? details.get(name))?.source;
  const names = document.nodes.flatMap((node) => (isBlockNode(node) ? (node.function ?? []) : []));
  const unloaded = [...new Set(names)]
    .filter((name) => functions?.has(name) === true && !details.has(name))
    .join(' ');
  useEffect(() => {
    for (const name of unloaded.split(' ').filter(Boolean)) void loadSource(backend, name);
  }, [backend, unloaded]);
  const due = unloaded === '' ? blockUpdateOf(document, sourceOf) : undefined;
  return (
    <>
      {due !== undefined && (
        <Button data-update onPress={() => setShown(due)}>
          <CircleArrowUp size={14} aria-hidden />
          Update the blocks
        </Button>
      )}
      {shown !== undefined && (
        <ActionDialog
          title="Update the blocks?"
          action="Update the draft"
          perform={() => update(backend, shown)}
          onClose={() => setShown(undefined)}
        >
          <p>The DAG runs as before until you publish the update.</p>
          <ul className={styles['fixes']}>
            {shown.respondWith !== undefined && (
              <li>
                What a block passes on is data, even with a field <code>statusCode</code>.{' '}
                {shown.respondWith.length > 0 &&
                  `An endpoint responds with the result of ${namesText(shown.respondWith)}.`}
              </li>
            )}
            {updateLinesOf(getSketch(backend).program, () => true).map((line) => (
              <li key={line}>{line}</li>
            ))}
          </ul>
          {shown.functions.size > 0 && <p>Only this DAG changes. Other DAGs keep their code.</p>}
        </ActionDialog>
      )}
    </>
  );
}
