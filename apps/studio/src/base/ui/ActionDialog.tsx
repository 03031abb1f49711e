/**
 * A dialog with one action that may be refused: it stays open then, and says why.
 */
import { type ReactNode, useId, useState } from 'react';
import { Button } from './Button.tsx';
import { Dialog } from './Dialog.tsx';
import { Notice } from './Notice.tsx';
import styles from './Dialog.module.css';

export interface ActionDialogProps {
  readonly title: string;
  readonly action: string;
  readonly cancel?: string;
  readonly isWide?: boolean;
  readonly isChanged?: boolean;
  readonly variant?: 'primary' | 'danger';
  /** Resolves to an error message, or to `undefined` on success. */
  readonly perform: () => Promise<string | undefined>;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

export function ActionDialog(props: ActionDialogProps) {
  const { title, action, variant = 'primary', perform, onClose, children } = props;
  const form = useId();
  const [problem, setProblem] = useState<string>();
  const [isPending, setPending] = useState(false);
  async function submit() {
    setPending(true);
    const refusal = await perform();
    setPending(false);
    setProblem(refusal);
    if (refusal === undefined) onClose();
  }
  return (
    <Dialog
      title={title}
      isOpen
      isWide={props.isWide}
      isChanged={props.isChanged}
      onClose={onClose}
      actions={
        <>
          <Button slot="close">{props.cancel ?? 'Cancel'}</Button>
          <Button type="submit" form={form} variant={variant} isPending={isPending}>
            {action}
          </Button>
        </>
      }
    >
      <form
        id={form}
        className={styles['form']}
        onSubmit={(event) => {
          event.preventDefault();
          // The events of a dialog that was opened from this one pass through here.
          if (!isPending && event.target === event.currentTarget) void submit();
        }}
      >
        {children}
        {problem !== undefined && <Notice tone="danger">{problem}</Notice>}
      </form>
    </Dialog>
  );
}
