/**
 * A modal dialog whose window is loaded lazily. Esc or a click outside closes it, and asks first if
 * that would discard typed text.
 */
import { lazy } from 'react';
import type { DialogProps } from './DialogWindow.tsx';
import { TypeAhead } from './TypeAhead.tsx';
import { Suspense } from './Suspense.tsx';

export async function loadDialogWindow() {
  const { DialogWindow: component } = await import('./DialogWindow.tsx');
  return { default: component };
}

const DialogWindow = lazy(loadDialogWindow);

export function Dialog(props: DialogProps) {
  if (!props.isOpen) return null;
  return (
    <Suspense fallback={<TypeAhead />}>
      <DialogWindow {...props} />
    </Suspense>
  );
}
