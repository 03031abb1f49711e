/** A button that opens an experiment's file. While it is mounted, a file can be dropped on the window. */
import { FolderOpen } from 'lucide-react';
import { useEffect, useEffectEvent, useState } from 'react';
import { FileTrigger } from 'react-aria-components';
import { LongLabel } from '../../../base/page/TopBar.tsx';
import { Button, IconButton } from '../../../base/ui/Button.tsx';
import { Dialog } from '../../../base/ui/Dialog.tsx';
import { openExperiment } from '../lab-store.ts';
import { readExperimentFile } from './experiment-file.ts';

export function OpenFile({ isLabelShown }: { readonly isLabelShown: boolean }) {
  const [refusal, setRefusal] = useState<string>();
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
  const close = () => setRefusal(undefined);
  const icon = <FolderOpen size={16} aria-hidden />;
  return (
    <>
      <FileTrigger onSelect={(files) => void open(files)}>
        {isLabelShown ? (
          <Button size="small">
            {icon} <LongLabel>Open a file</LongLabel>
          </Button>
        ) : (
          <IconButton label="Open a file">{icon}</IconButton>
        )}
      </FileTrigger>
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
