/** A dialog with a form that makes one request. It closes on success, and else shows the refusal. */
import type { ApiResult } from '@stormglass/client';
import { type ReactNode, useState } from 'react';
import { TouchButton } from '../ui/TouchButton.tsx';
import { Modal } from './Modal.tsx';
import styles from './Modal.module.css';

interface FormModalProps {
  readonly title: string;
  /** The label of the confirming button. */
  readonly action: string;
  /** `field` returns the trimmed text of the control with that name. */
  readonly onSubmit: (field: (name: string) => string) => Promise<ApiResult<unknown>>;
  readonly onClose: () => void;
  readonly children: ReactNode;
}

export function FormModal({ title, action, onSubmit, onClose, children }: FormModalProps) {
  const [isPending, setPending] = useState(false);
  const [hasTyped, setTyped] = useState(false);
  const [refusal, setRefusal] = useState<string>();
  async function submit(data: FormData) {
    setPending(true);
    const response = await onSubmit((name) => {
      const value = data.get(name);
      return typeof value === 'string' ? value.trim() : '';
    });
    setPending(false);
    if (response.ok) onClose();
    else setRefusal(response.problem.detail);
  }
  const cancel = () => (!hasTyped || confirm('Discard what you have typed?')) && onClose();
  return (
    <Modal title={title} onClose={cancel}>
      <form
        onInput={() => setTyped(true)}
        onSubmit={(event) => {
          event.preventDefault();
          if (!isPending) void submit(new FormData(event.currentTarget));
        }}
      >
        {children}
        {refusal !== undefined && <p role="alert">{refusal}</p>}
        <div className={styles['actions']}>
          <TouchButton onClick={cancel}>Cancel</TouchButton>
          <TouchButton type="submit" variant="primary" aria-disabled={isPending}>
            {action}
          </TouchButton>
        </div>
      </form>
    </Modal>
  );
}
