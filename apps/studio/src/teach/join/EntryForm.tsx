/** The form of both steps of coming in: a field, its hint or refusal, and a button. */
import {
  type ComponentProps,
  type ReactNode,
  useId,
  useLayoutEffect,
  useRef,
  useState,
} from 'react';
import { TouchButton } from '../../base/ui/TouchButton.tsx';
import type { Refusal } from './refusal.ts';
import styles from './ComeIn.module.css';

interface EntryFormProps extends Omit<ComponentProps<'input'>, 'onSubmit'> {
  readonly label: string;
  readonly hint?: string;
  readonly refusal: Refusal;
  readonly action: string;
  readonly onSubmit: () => Promise<void>;
  /** Further fields. */
  readonly children?: ReactNode;
}

export function EntryForm({
  label,
  hint,
  refusal,
  action,
  onSubmit,
  children,
  ...input
}: EntryFormProps) {
  const noteId = useId();
  const [isPending, setPending] = useState(false);
  const field = useRef<HTMLInputElement>(null);
  // Preact leaves `autoFocus` to the browser, which obeys it only once in a page.
  useLayoutEffect(() => {
    if (input.autoFocus) field.current?.focus();
  }, [input.autoFocus]);
  const isRefused = refusal.text !== undefined;
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault();
        if (isPending) return;
        setPending(true);
        void onSubmit().finally(() => setPending(false));
      }}
    >
      <label>
        {label}
        <input
          ref={field}
          autoComplete="off"
          spellCheck={false}
          enterKeyHint="go"
          aria-invalid={isRefused}
          aria-describedby={noteId}
          {...input}
        />
      </label>
      <p
        id={noteId}
        className={styles['note']}
        data-refused={isRefused}
        aria-live={refusal.isWaiting ? 'off' : 'polite'}
      >
        {refusal.text ?? hint}
      </p>
      {children}
      <TouchButton type="submit" variant="primary" disabled={refusal.isWaiting}>
        {action}
      </TouchButton>
      <span role="status" className="visually-hidden">
        {refusal.isWaiting && 'Too many wrong tries. Wait a moment.'}
      </span>
    </form>
  );
}
