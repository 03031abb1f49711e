/** The keys, hints and lists for editing. The first picture does without them, so they load later. */
import { memo, type RefObject } from 'react';
import { CanvasKeys } from './CanvasKeys.tsx';
import { useInteraction } from './interaction-store.ts';
import { ConnectionHint } from './interactions/ConnectionHint.tsx';
import { LibraryDrop } from './interactions/LibraryDrop.tsx';
import { PasteTarget } from './interactions/PasteTarget.tsx';
import { PickTargetHint } from './interactions/PickTargetHint.tsx';
import { QuickAdd } from './interactions/QuickAdd.tsx';
import { SelectionBar } from './interactions/SelectionBar.tsx';
import { useSwipeToPan } from './interactions/use-swipe-to-pan.ts';
import { useAutomaticLayout } from './layout/follow-edits.ts';
import { Suspense } from '../../base/ui/Suspense.tsx';
import { lazyComponent } from '../../base/ui/lazy-component.ts';

export { CanvasLayers } from './CanvasLayers.tsx';

const ContextMenu = lazyComponent(async () => (await import('./menu/ContextMenu.tsx')).ContextMenu);

interface ToolsProps {
  readonly region: RefObject<HTMLDivElement | null>;
}

/** The tools inside React Flow's element. */
export const CanvasTools = memo(function CanvasTools({ region }: ToolsProps) {
  useSwipeToPan(region);
  useAutomaticLayout();
  return (
    <>
      <CanvasKeys region={region} />
      <ConnectionHint region={region} />
      <PickTargetHint />
      <SelectionBar />
      <QuickAdd />
    </>
  );
});

/** The tools above it, which also cover the hint of an empty canvas. */
export const CanvasOverlays = memo(function CanvasOverlays({ region }: ToolsProps) {
  const menu = useInteraction(({ interaction }) =>
    interaction.kind === 'menu' ? interaction : undefined,
  );
  return (
    <>
      <Suspense>{menu && <ContextMenu region={region} menu={menu} />}</Suspense>
      <PasteTarget region={region} />
      <LibraryDrop region={region} />
    </>
  );
});
