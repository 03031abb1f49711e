/**
 * The window of a dialog; see Dialog.
 */
import { type ReactNode, type SyntheticEvent, useState } from 'react';
import { Dialog as AriaDialog, Heading, Modal, ModalOverlay } from 'react-aria-components';
import { Button } from './Button.tsx';
import styles from './Dialog.module.css';

export interface DialogProps {
  readonly title: string;
  readonly isWide?: boolean | undefined;
  readonly isOpen: boolean;
  /** It has changes that typing alone does not show, such as a removed row. */
  readonly isChanged?: boolean | undefined;
  readonly onClose: () => void;
  readonly children: ReactNode;
  /** The buttons, with the confirming one last. One with `slot="close"` closes as Esc does. */
  readonly actions: ReactNode;
}

const TEXT_FIELDS =
  'textarea, [contenteditable], input:not([type=checkbox], [type=radio], [type=file])';

export function DialogWindow(props: DialogProps) {
  const { title, isWide = false, isOpen, onClose, children, actions } = props;
  const [hasTyped, setTyped] = useState(false);
  const [isAsking, setAsking] = useState(false);
  function onType({ target, currentTarget }: SyntheticEvent) {
    // React also bubbles the events of a dialog that was opened from this one.
    if (target instanceof Element && currentTarget.contains(target) && target.closest(TEXT_FIELDS))
      setTyped(true);
  }
  return (
    <ModalOverlay
      isOpen={isOpen}
      isDismissable
      onOpenChange={(open) => {
        if (open) return;
        if (hasTyped || props.isChanged === true) setAsking(!isAsking);
        else onClose();
      }}
      className={styles['scrim'] ?? ''}
    >
      <Modal className={styles['modal'] ?? ''} data-wide={isWide || undefined}>
        <AriaDialog className={styles['dialog'] ?? ''}>
          <Heading slot="title" className={styles['title'] ?? ''}>
            {title}
          </Heading>
          <div className={styles['body']} onInput={onType} onPaste={onType}>
            {children}
          </div>
          {isAsking ? (
            // Without its own key, React would turn a pressed button into the one that submits.
            <div key="question" className={styles['actions']}>
              <p role="alert">Discard what you have typed?</p>
              <Button onPress={() => setAsking(false)}>Keep editing</Button>
              <Button variant="danger" onPress={onClose}>
                Discard
              </Button>
            </div>
          ) : (
            <div className={styles['actions']}>{actions}</div>
          )}
        </AriaDialog>
      </Modal>
    </ModalOverlay>
  );
}
