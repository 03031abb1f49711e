/**
 * The input for one argument: JSON or plain text, with the detected type and any error.
 */
import { FieldError, Input, Label, TextField } from 'react-aria-components';
import { type ArgumentField as Field, readTyped, typedHint } from './invocation-form.ts';
import styles from './ArgumentField.module.css';

interface ArgumentFieldProps {
  readonly field: Field;
  readonly text: string;
  readonly error: string | undefined;
  readonly autoFocus: boolean;
  readonly onChange: (text: string) => void;
  readonly onEnter: () => void;
}

export function ArgumentField(props: ArgumentFieldProps) {
  const { field, text, error, autoFocus, onChange, onEnter } = props;
  const typed = readTyped(text);
  const isMissing = error !== undefined && typed.kind === 'empty';
  return (
    <TextField
      className={styles['field'] ?? ''}
      value={text}
      autoFocus={autoFocus}
      onChange={onChange}
      isInvalid={error !== undefined}
      isRequired={field.isRequired}
      validationBehavior="aria"
    >
      <Label className={styles['label'] ?? ''}>
        <span className={styles['node']}>{field.node}.</span>
        {field.parameter}
        {field.isRequired && (
          <span aria-hidden className={styles['required']}>
            *
          </span>
        )}
      </Label>
      <span className={styles['box']}>
        <Input
          className={styles['input'] ?? ''}
          data-testid={`argument-${field.node}-${field.parameter}`}
          placeholder={
            isMissing ? '' : field.isRequired ? 'JSON or text' : (field.defaultText ?? 'default')
          }
          title={'JSON, plain text, or {"$ref": "key"} to read it from the store'}
          onKeyDown={({ key, nativeEvent }) => {
            if (key === 'Enter' && !nativeEvent.isComposing) onEnter();
          }}
          autoComplete="off"
          spellCheck={false}
        />
        {isMissing && (
          <span aria-hidden className={styles['missing']}>
            required
          </span>
        )}
        {typedHint(typed) !== '' && (
          <span className={styles['hint']}>
            <span className="visually-hidden">taken for </span>
            {typedHint(typed)}
          </span>
        )}
      </span>
      <FieldError className={isMissing ? 'visually-hidden' : (styles['error'] ?? '')}>
        {error}
      </FieldError>
    </TextField>
  );
}
