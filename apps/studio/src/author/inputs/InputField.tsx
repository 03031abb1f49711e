/** One input with its name, its origin, an editor for JSON, and what its text is taken for. */
import { type ReactNode, useId } from 'react';
import { readTyped, typedHint } from '../../base/run/form/invocation-form.ts';
import { inputError } from './input-text.ts';
import { JsonEditor } from './JsonEditor.tsx';
import styles from './Inputs.module.css';

interface InputFieldProps {
  readonly name: string;
  /** Stands after the name, such as `from parseOrder`. */
  readonly origin?: string | undefined;
  readonly placeholder: string;
  readonly text: string;
  /** Shown in place of what is wrong with the text itself. */
  readonly error?: string | undefined;
  readonly onChange: (text: string) => void;
  /** Stands below the editor. */
  readonly children?: ReactNode;
}

export function InputField(props: InputFieldProps) {
  const { name, origin, placeholder, text, onChange, children } = props;
  const errorId = useId();
  const error = props.error ?? inputError(text);
  return (
    <div
      className={styles['field']}
      data-invalid={error !== undefined}
      data-testid={`input-${name}`}
    >
      <p className={styles['caption']}>
        <span>
          <code>{name}</code> {origin}
        </span>
        {error === undefined && <small>{typedHint(readTyped(text))}</small>}
      </p>
      <JsonEditor
        key={placeholder}
        label={`Value of ${name}`}
        describedBy={errorId}
        placeholder={placeholder}
        text={text}
        onChange={onChange}
      />
      <p id={errorId} className={styles['error']}>
        {error}
      </p>
      {children}
    </div>
  );
}
