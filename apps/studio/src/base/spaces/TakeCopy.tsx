/** The button that copies a DAG into another space. */
import { CopyPlus } from 'lucide-react';
import { useState } from 'react';
import { useMayChange } from '../backend/use-rights.ts';
import { Button, IconButton } from '../ui/Button.tsx';
import { Suspense } from '../ui/Suspense.tsx';
import { lazyComponent } from '../ui/lazy-component.ts';

const CopyDialog = lazyComponent(async () => (await import('./CopyDialog.tsx')).CopyDialog);

export function TakeCopy({ dag }: { readonly dag: string }) {
  const [isOpen, setOpen] = useState(false);
  const mayChange = useMayChange();
  const open = () => setOpen(true);
  return (
    <>
      {mayChange ? (
        <IconButton label="Take a copy" onPress={open}>
          <CopyPlus size={16} aria-hidden />
        </IconButton>
      ) : (
        <Button variant="primary" onPress={open}>
          Take a copy
        </Button>
      )}
      <Suspense>{isOpen && <CopyDialog dag={dag} onClose={() => setOpen(false)} />}</Suspense>
    </>
  );
}
