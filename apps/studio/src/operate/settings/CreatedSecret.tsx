/** The dialog that shows the secret of a new token or API key, for the only time. */
import type { ReactNode } from 'react';
import { Button } from '../../base/ui/Button.tsx';
import { CopyButton } from '../../base/ui/CopyButton.tsx';
import { Dialog } from '../../base/ui/Dialog.tsx';
import { Notice } from '../../base/ui/Notice.tsx';
import styles from './Settings.module.css';

interface CreatedSecretProps {
  readonly title: string;
  readonly secret: string;
  /** Further texts to copy. `noun` is the label within a sentence. */
  readonly facts?: readonly {
    readonly label: string;
    readonly noun: string;
    readonly text: string;
  }[];
  /** How the secret is used. */
  readonly children: ReactNode;
  readonly onClose: () => void;
}

export function CreatedSecret({ title, secret, facts, children, onClose }: CreatedSecretProps) {
  const shown = [{ label: 'Secret', noun: 'secret', text: secret }, ...(facts ?? [])];
  return (
    <Dialog
      title={title}
      isOpen
      onClose={onClose}
      actions={
        <Button variant="primary" onPress={onClose}>
          Done
        </Button>
      }
    >
      <div className={styles['body']}>
        <Notice tone="warning">Copy the secret now. It will not be shown again.</Notice>
        <dl className={styles['created']}>
          {shown.map(({ label, noun, text }) => (
            <div key={label}>
              <dt>{label}</dt>
              <dd>
                <code>{text}</code>
                <CopyButton text={text} label={`Copy the ${noun}`} />
              </dd>
            </div>
          ))}
        </dl>
        <p>{children}</p>
      </div>
    </Dialog>
  );
}
