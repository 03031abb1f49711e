/** Opens the code, inputs and data of the open experiment. */
import { Code } from 'lucide-react';
import { type ComponentProps, useState } from 'react';
import { LongLabel } from '../../../base/page/TopBar.tsx';
import { Button } from '../../../base/ui/Button.tsx';
import { labStore } from '../lab-store.ts';
import { playLines } from '../play-cache.ts';
import { SetupDialog } from './SetupDialog.tsx';

export function SetupButton({ isInBar = false }: { readonly isInBar?: boolean }) {
  const [shown, setShown] = useState<Omit<ComponentProps<typeof SetupDialog>, 'onClose'>>();
  async function show() {
    const experiment = labStore.getState().open?.experiment;
    if (experiment === undefined) return;
    const start = await playLines(experiment, []);
    setShown({ experiment, signatures: start.ok ? start.value.signatures : undefined });
  }
  return (
    <>
      <Button variant={isInBar ? 'plain' : 'outline'} preventFocusOnPress onPress={() => show()}>
        <Code size={15} aria-hidden />
        {isInBar ? <LongLabel>Code and data</LongLabel> : 'Code and data'}
      </Button>
      {shown !== undefined && <SetupDialog {...shown} onClose={() => setShown(undefined)} />}
    </>
  );
}
