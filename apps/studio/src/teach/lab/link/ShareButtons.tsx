/** Copy link. If there can be no link, a dialog says why and offers the file. */
import type { Experiment } from '@stormglass/contract/lab';
import { Check, Link } from 'lucide-react';
import { useEffect, useState } from 'react';
import { LongLabel } from '../../../base/page/TopBar.tsx';
import { Button } from '../../../base/ui/Button.tsx';
import { writeClipboard } from '../../../base/ui/clipboard.ts';
import { Dialog } from '../../../base/ui/Dialog.tsx';
import { saveExperimentFile } from './experiment-file.ts';
import { encodeLink } from './encode-link.ts';

const CONFIRM_MS = 2_000;

export function ShareButtons({ experiment }: { readonly experiment: Experiment }) {
  const [isCopied, setCopied] = useState(false);
  const [refusal, setRefusal] = useState<string>();
  useEffect(() => {
    if (!isCopied) return undefined;
    const timer = setTimeout(() => setCopied(false), CONFIRM_MS);
    return () => clearTimeout(timer);
  }, [isCopied]);
  const copy = async () => {
    const link = await encodeLink(experiment);
    if (link.ok) await writeClipboard(location.href.replace(/[?#].*/u, '') + link.hash);
    else setRefusal(link.reason);
    setCopied(link.ok);
  };
  const close = () => setRefusal(undefined);
  const save = () => {
    saveExperimentFile(experiment);
    close();
  };
  const Icon = isCopied ? Check : Link;
  return (
    <>
      <Button
        size="small"
        onPress={() => void copy().catch(() => setRefusal('The browser refused to copy.'))}
      >
        <Icon size={14} aria-hidden />
        <LongLabel>{isCopied ? 'Copied' : 'Copy link'}</LongLabel>
      </Button>

      <Dialog
        title={refusal ?? ''}
        isOpen={refusal !== undefined}
        onClose={close}
        actions={
          <>
            <Button onPress={close}>Cancel</Button>
            <Button variant="primary" autoFocus onPress={save}>
              Save a file
            </Button>
          </>
        }
      >
        A file holds the same: DAG, code, data, schedule and view. To open it, drop it on the Lab.
      </Dialog>
    </>
  );
}
