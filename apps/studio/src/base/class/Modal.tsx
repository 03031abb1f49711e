/** A modal dialog on the browser's own element, since the light pages have no room for React Aria. */
import { X } from 'lucide-react';
import { type KeyboardEvent, type ReactNode, useLayoutEffect, useRef } from 'react';
import { createPortal } from 'react-dom';
import styles from './Modal.module.css';

interface ModalProps {
  readonly title: string;
  /** Only a small dialog shows its title as a heading. */
  readonly size?: 'small' | 'wide' | 'full';
  /** The codes of keys that close the dialog, besides Esc. */
  readonly closingKeys?: readonly string[];
  readonly onClose: () => void;
  /** No key leaves the dialog, so whoever needs one gets it here. */
  readonly onKey?: (event: KeyboardEvent) => void;
  readonly children: ReactNode;
}

export function Modal(props: ModalProps) {
  return createPortal(<OpenDialog {...props} />, document.body);
}

function OpenDialog({ title, size = 'small', closingKeys, onClose, onKey, children }: ModalProps) {
  const ref = useRef<HTMLDialogElement>(null);
  useLayoutEffect(() => {
    const dialog = ref.current;
    dialog?.showModal();
    // Closing before the removal gives the focus back.
    return () => dialog?.close();
  }, []);
  return (
    <dialog
      ref={ref}
      role="dialog"
      aria-label={title}
      className={styles['modal']}
      data-size={size}
      onCancel={(event) => {
        event.stopPropagation();
        // The owner decides whether it closes.
        event.preventDefault();
        onClose();
      }}
      onKeyDown={(event) => {
        event.stopPropagation();
        if (closingKeys?.includes(event.code)) onClose();
        else onKey?.(event);
      }}
    >
      {size === 'small' && <h2>{title}</h2>}
      {children}
      <button type="button" className={styles['close']} aria-label="Close" onClick={onClose}>
        <X size={20} aria-hidden />
      </button>
    </dialog>
  );
}
