/** Offers today's code, and `respondWith`, to a DAG whose blocks an earlier release has drawn. */
import { CircleArrowUp } from 'lucide-react';
import { useEffect, useState } from 'react';
import { type Backend, useBackend } from '../../base/backend/backend.ts';
import { blockOf } from '../../base/document/block-functions.ts';
import type { BlockCode } from '../../base/document/block-versions.ts';
import { performGesture, useDocument } from '../../base/document/document-store.ts';
import { editFunction, loadSource, useFunctions } from '../../base/document/function-store.ts';
import { namesText } from '../../base/text/phrases.ts';
import { ActionDialog } from '../../base/ui/ActionDialog.tsx';
import { Button } from '../../base/ui/Button.tsx';
import { checkTyped } from '../saving/function-drafts.ts';
import { type BlockUpdate, blockUpdateOf } from './block-updates.ts';
import styles from './UpdateBlocks.module.css';

const READS =
  'keeps every digit of a long id, reads a response in its charset, and keeps a body that is no JSON';
const LISTS = 'takes fields inside lists';

const FIXES: Readonly<Partial<Record<BlockCode, string>>> = {
  request: `${READS}. It also ${LISTS}`,
  'plain-request': READS,
  'put-by-fields': LISTS,
  add: 'fails on a long id, which it would round',
};

async function update(
  backend: Backend,
  { functions, respondWith }: BlockUpdate,
): Promise<undefined> {
  const { sourceOfCode } = await import('./block-sources.ts');
  if (respondWith !== undefined)
    performGesture('Update the blocks', { type: 'configure', respondWith });
  for (const [name, code] of functions)
    editFunction(backend, name, { source: sourceOfCode(code), language: 'javascript' });
  await Promise.all(functions.keys().map((name) => checkTyped(backend, name)));
}

export function UpdateBlocks() {
  const [backend, document] = [useBackend(), useDocument()];
  const { functions, details, drafts } = useFunctions((state) => state);
  const [shown, setShown] = useState<BlockUpdate>();
  const sourceOf = (name: string) => (drafts.get(name) ?? details.get(name))?.source;
  const names = document.nodes.flatMap((node) => (blockOf(node) && node.function) ?? []);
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
          <p>
            An earlier release has drawn these blocks. They run as before until you publish the
            update.
          </p>
          <ul className={styles['fixes']}>
            {shown.respondWith !== undefined && (
              <li>
                What a block passes on is data, even with a field <code>statusCode</code>.{' '}
                {shown.respondWith.length > 0 &&
                  `An endpoint responds with the result of ${namesText(shown.respondWith)}.`}
              </li>
            )}
            {Array.from(shown.functions, ([name, code]) => (
              <li key={name}>
                <code>{name}</code> {FIXES[code] ?? 'gets today’s code'}.
              </li>
            ))}
          </ul>
          {shown.functions.size > 0 && (
            <p>Other DAGs with these functions get the new code too. Publishing names them.</p>
          )}
        </ActionDialog>
      )}
    </>
  );
}
