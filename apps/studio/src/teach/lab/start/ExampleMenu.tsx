/** The name of the open experiment, which opens the examples. */
import { ChevronDown } from 'lucide-react';
import { useState } from 'react';
import { Button } from '../../../base/ui/Button.tsx';
import { Dialog } from '../../../base/ui/Dialog.tsx';
import { Menu } from '../../../base/ui/Menu.tsx';
import { labExamples, loadExample } from './examples.ts';
import styles from '../Lab.module.css';

const items = labExamples.map(({ title, summary }) => ({ id: title, title, hint: summary }));

export function ExampleMenu({ name }: { readonly name: string }) {
  const [failed, setFailed] = useState<string>();
  const close = () => setFailed(undefined);
  const open = (title: string) => {
    const example = labExamples.find((candidate) => candidate.title === title);
    if (example !== undefined) loadExample(example).catch(() => setFailed(title));
  };
  return (
    <>
      <h1 className={styles['name']}>
        <Menu label="Examples" items={items} onChoose={open}>
          <Button variant="plain" aria-label={`${name}: open an example`}>
            <span className="ellipsis" title={name}>
              {name}
            </span>
            <ChevronDown size={14} aria-hidden />
          </Button>
        </Menu>
      </h1>
      <Dialog
        title={`${failed} could not be loaded`}
        isOpen={failed !== undefined}
        onClose={close}
        actions={<Button onPress={close}>Close</Button>}
      >
        Check the connection and reload.
      </Dialog>
    </>
  );
}
