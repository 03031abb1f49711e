/**
 * The form that creates a function from a name.
 */
import { useState } from 'react';
import { useBackend } from '../../base/backend/backend.ts';
import { Button } from '../../base/ui/Button.tsx';
import { Field } from '../../base/ui/Field.tsx';
import { createFunction } from './create-function.ts';
import styles from './Library.module.css';

/** `onDone` receives the new function's name, or nothing if the user cancelled. */
export function NewFunction({ onDone }: { readonly onDone: (name?: string) => void }) {
  const backend = useBackend();
  const [name, setName] = useState('');
  const [error, setError] = useState<string>();
  const [isBusy, setBusy] = useState(false);

  async function create() {
    setBusy(true);
    const problem = await createFunction(backend, name.trim());
    setBusy(false);
    setError(problem);
    if (problem === undefined) onDone(name.trim());
  }

  return (
    <form
      className={styles['create']}
      onSubmit={(event) => {
        event.preventDefault();
        void create();
      }}
      onKeyDown={(event) => {
        if (event.key === 'Escape') onDone();
      }}
    >
      <Field
        label="Name of the new function"
        isMono
        autoFocus
        placeholder="square"
        value={name}
        onChange={(value) => {
          setName(value);
          setError(undefined);
        }}
        error={error}
        data-testid="new-function-name"
      />
      <div className={styles['createActions']}>
        <Button size="small" variant="plain" onPress={() => onDone()}>
          Cancel
        </Button>
        <Button
          size="small"
          variant="primary"
          type="submit"
          isDisabled={isBusy}
          data-testid="create-function"
        >
          Create
        </Button>
      </div>
    </form>
  );
}
