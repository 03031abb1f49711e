/** The bar's menu for files and presenting. While it is mounted, a file can be dropped on the window. */
import type { Experiment } from '@stormglass/contract/lab';
import { Ellipsis } from 'lucide-react';
import { useEffect, useEffectEvent, useRef, useState } from 'react';
import { changeQuery } from '../../../base/address/use-address-query.ts';
import { Button, IconButton } from '../../../base/ui/Button.tsx';
import { Dialog } from '../../../base/ui/Dialog.tsx';
import { Menu } from '../../../base/ui/Menu.tsx';
import { openExperiment } from '../lab-store.ts';
import { readExperimentFile, saveExperimentFile } from './experiment-file.ts';

const items = [
  { id: 'open', title: 'Open a file' },
  { id: 'save', title: 'Save a file' },
  { id: 'present', title: 'Present' },
] as const;

export function MoreMenu({ experiment }: { readonly experiment: Experiment | undefined }) {
  const [refusal, setRefusal] = useState<string>();
  const input = useRef<HTMLInputElement>(null);
  const open = async (files: FileList | null) => {
    const [file, ...others] = files ?? [];
    if (others.length > 0) setRefusal('The Lab opens one file at a time.');
    if (file === undefined || others.length > 0) return;
    const opened = await readExperimentFile(file);
    setRefusal(opened.ok ? undefined : opened.reason);
    if (opened.ok) openExperiment(opened.value, { isTrusted: false });
  };
  const onDrag = useEffectEvent((event: DragEvent) => {
    if (event.defaultPrevented || event.dataTransfer?.types.includes('Files') !== true) return;
    event.preventDefault();
    if (event.type === 'drop') void open(event.dataTransfer.files);
  });
  useEffect(() => {
    const mounted = new AbortController();
    for (const type of ['dragover', 'drop'] as const)
      document.addEventListener(type, (event) => onDrag(event), { signal: mounted.signal });
    return () => mounted.abort();
  }, []);
  const actions = {
    open: () => input.current?.click(),
    save: () => experiment && saveExperimentFile(experiment),
    present: () => changeQuery({ present: '1' }),
  };
  const close = () => setRefusal(undefined);
  return (
    <>
      <Menu
        label="More"
        items={experiment ? items : items.slice(0, 1)}
        onChoose={(id) => actions[id]()}
      >
        <IconButton label="More">
          <Ellipsis size={16} aria-hidden />
        </IconButton>
      </Menu>
      <input
        ref={input}
        type="file"
        hidden
        onChange={({ currentTarget }) => {
          void open(currentTarget.files);
          // The same file may be chosen again.
          currentTarget.value = '';
        }}
      />
      <Dialog
        title="The file cannot be opened"
        isOpen={refusal !== undefined}
        onClose={close}
        actions={
          <Button autoFocus onPress={close}>
            Close
          </Button>
        }
      >
        {refusal}
      </Dialog>
    </>
  );
}
