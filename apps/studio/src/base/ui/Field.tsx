/**
 * A text field with its label, its hint and, where it belongs, its error.
 */
import type { ReactNode } from 'react';
import {
  FieldError,
  Input,
  Label,
  Text,
  TextArea,
  TextField,
  type TextFieldProps,
} from 'react-aria-components';
import styles from './Field.module.css';

interface FieldProps extends Omit<TextFieldProps, 'className' | 'style' | 'children'> {
  readonly label: string;
  /** Keeps the label for screen readers only. */
  readonly isLabelHidden?: boolean | undefined;
  /** Stands at the end of the label's line. */
  readonly note?: string | undefined;
  readonly hint?: string | undefined;
  readonly error?: string | undefined;
  readonly placeholder?: string | undefined;
  readonly isMono?: boolean | undefined;
  /** Selects the text when the field appears, so that typing replaces it. */
  readonly isSelectedAtFirst?: boolean | undefined;
  /** Makes it a field of several lines. */
  readonly rows?: number;
  readonly icon?: ReactNode;
  readonly 'data-testid'?: string | undefined;
}

const selectText = (control: HTMLInputElement | HTMLTextAreaElement | null) => control?.select();

export function Field({
  label,
  isLabelHidden = false,
  note,
  hint,
  error,
  placeholder,
  isMono = false,
  isSelectedAtFirst = false,
  icon,
  rows,
  'data-testid': testId,
  ...rest
}: FieldProps) {
  const Control = rows === undefined ? Input : TextArea;
  return (
    <TextField {...rest} isInvalid={error !== undefined} className={styles['field'] ?? ''}>
      <Label className={isLabelHidden ? 'visually-hidden' : (styles['label'] ?? '')}>{label}</Label>
      {note !== undefined && <small className={styles['note']}>{note}</small>}
      <span className={styles['box']} data-with-icon={icon !== undefined}>
        {icon}
        <Control
          {...(rows === undefined ? {} : { rows })}
          ref={isSelectedAtFirst ? selectText : null}
          className={styles['input'] ?? ''}
          data-mono={isMono}
          data-testid={testId}
          spellCheck="false"
          autoComplete="off"
          {...(placeholder === undefined ? {} : { placeholder })}
        />
      </span>
      {hint === undefined || error !== undefined ? null : (
        <Text slot="description" className={styles['hint'] ?? ''}>
          {hint}
        </Text>
      )}
      <FieldError className={styles['error'] ?? ''}>{error}</FieldError>
    </TextField>
  );
}
