/** Handles paste and drop on the canvas, and explains why content was refused. */
import { type RefObject, useEffect, useEffectEvent, useState } from 'react';
import { useBackend } from '../../../base/backend/backend.ts';
import { isTyping } from '../../../base/ui/commands.ts';
import { Button } from '../../../base/ui/Button.tsx';
import { Notice } from '../../../base/ui/Notice.tsx';
import { selectionStore } from '../../../base/document/selection-store.ts';
import { useReveal } from '../viewport.ts';
import type { PasteRefusal } from './paste.ts';
import { isAboutNodes } from './use-clipboard.ts';
import styles from './PasteTarget.module.css';

const SHAPE = `{"nodes": [
   {"id": "a", "function": "f"},
   {"id": "b", "function": "g"}],
 "edges": [{"from": "a",
   "to": "b", "parameter": "x"}]}`;

export function PasteTarget({ region }: { readonly region: RefObject<HTMLElement | null> }) {
  const backend = useBackend();
  const [refusal, setRefusal] = useState<PasteRefusal>();
  const reveal = useReveal();

  async function take(data: DataTransfer) {
    // The data can be read only while its event lasts.
    const items = data.files.length > 0 ? [...data.files] : [data.getData('text/plain')];
    const { paste } = await import('./paste.ts');
    setRefusal(await paste(backend, items));
    const [first] = selectionStore.getState().nodes;
    if (first !== undefined) requestAnimationFrame(() => reveal(first));
  }

  const onPaste = useEffectEvent((event: ClipboardEvent) => {
    if (event.clipboardData === null || !isAboutNodes(region.current)) return;
    event.preventDefault();
    void take(event.clipboardData);
  });
  const onDrag = useEffectEvent((event: DragEvent) => {
    const { dataTransfer, target } = event;
    if (dataTransfer === null || event.defaultPrevented) return;
    const isOnCanvas =
      target instanceof Node && region.current?.contains(target) === true && !isTyping(target);
    // A file that misses the canvas would make the browser leave the page.
    if (!isOnCanvas && !dataTransfer.types.includes('Files')) return;
    event.preventDefault();
    if (event.type === 'drop') void take(dataTransfer);
  });
  useEffect(() => {
    const listening = new AbortController();
    const options = { signal: listening.signal };
    document.addEventListener('paste', onPaste, options);
    document.addEventListener('dragover', onDrag, options);
    document.addEventListener('drop', onDrag, options);
    document.addEventListener(
      'keydown',
      ({ key }) => {
        if (key === 'Escape') setRefusal(undefined);
      },
      options,
    );
    return () => listening.abort();
  }, []);

  if (refusal === undefined) return null;
  return (
    <div className={styles['refusal']}>
      <Notice
        tone="danger"
        data-testid="paste-problem"
        actions={
          <Button size="small" variant="plain" onPress={() => setRefusal(undefined)}>
            Dismiss
          </Button>
        }
      >
        <strong>{refusal.headline}</strong> {refusal.reason}
        {refusal.showsShape && (
          <>
            <p>A DAG looks like this:</p>
            <pre>{SHAPE}</pre>
          </>
        )}
      </Notice>
    </div>
  );
}
