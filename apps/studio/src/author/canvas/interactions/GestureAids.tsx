/** The hints and the toolbar that appear only during a gesture, and so load after the canvas. */
import type { RefObject } from 'react';
import { ConnectionHint } from './ConnectionHint.tsx';
import { PickTargetHint } from './PickTargetHint.tsx';
import { SelectionBar } from './SelectionBar.tsx';

export function GestureAids({ region }: { readonly region: RefObject<HTMLDivElement | null> }) {
  return (
    <>
      <ConnectionHint region={region} />
      <PickTargetHint />
      <SelectionBar />
    </>
  );
}
