/** A button that opens what had no room. The dialog is native, because lessons load no component library. */
import { ChevronRight } from 'lucide-react';
import { type ReactNode, type SyntheticEvent, useState } from 'react';
import { createPortal } from 'react-dom';
import styles from './Vector.module.css';

interface VectorDialogProps {
  /** The button's text. */
  readonly text: string;
  readonly title: string;
  readonly children: ReactNode;
}

/** The row or the screen around the button has keys and clicks of its own. */
const keepInside = (event: SyntheticEvent) => event.stopPropagation();

function showModal(dialog: HTMLDialogElement | null): void {
  if (dialog?.open === false) dialog.showModal();
}

export function VectorDialog({ text, title, children }: VectorDialogProps) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button
        type="button"
        className={styles['opener']}
        aria-haspopup="dialog"
        onKeyDown={(event) => ['Enter', ' '].includes(event.key) && keepInside(event)}
        onClick={(event) => {
          keepInside(event);
          setOpen(true);
        }}
      >
        {text} <ChevronRight size="1em" aria-hidden />
      </button>
      {isOpen &&
        createPortal(
          <dialog
            ref={showModal}
            className={styles['dialog']}
            aria-label={title}
            onClose={() => setOpen(false)}
            onClick={keepInside}
            onKeyDown={keepInside}
          >
            <header>
              <h2>{title}</h2>
              <form method="dialog">
                <button type="submit" className={styles['opener']}>
                  Close
                </button>
              </form>
            </header>
            {children}
          </dialog>,
          document.body,
        )}
    </>
  );
}
