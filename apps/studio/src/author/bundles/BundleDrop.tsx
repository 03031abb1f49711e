/** Takes a file that is dropped anywhere, unless the canvas or the code editor does, and opens its dialog. */
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { Region } from '../../base/ui/Region.tsx';
import { bundleStore, offerBundle } from './bundle-store.ts';
import { lazyComponent } from '../../base/ui/lazy-component.ts';

const ImportDialog = lazyComponent(async () => (await import('./ImportDialog.tsx')).ImportDialog);

function onDrag(event: DragEvent): void {
  if (event.defaultPrevented || event.dataTransfer?.types.includes('Files') !== true) return;
  event.preventDefault();
  if (event.type === 'drop') offerBundle([...event.dataTransfer.files]);
}

export function BundleDrop() {
  const offered = useStore(bundleStore, (state) => state.offered);
  useEffect(() => {
    const mounted = new AbortController();
    const { signal } = mounted;
    addEventListener('dragover', onDrag, { signal });
    addEventListener('drop', onDrag, { signal });
    return () => mounted.abort();
  }, []);
  if (offered === undefined) return null;
  return (
    <Region>
      <ImportDialog offered={offered} onClose={() => offerBundle(undefined)} />
    </Region>
  );
}
