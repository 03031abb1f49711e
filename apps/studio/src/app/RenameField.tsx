/**
 * The input that renames the open DAG. Loaded lazily.
 */
import { useState } from 'react';
import { Field } from '../design/primitives/Field.tsx';
import { renameDocument } from '../document/rename-document.ts';
import { followInAddress } from '../saving/catch-up.ts';
import { inTurn } from '../saving/in-turn.ts';
import styles from './TopBar.module.css';

export function RenameField({
  name,
  onDone,
}: {
  readonly name: string;
  readonly onDone: () => void;
}) {
  const [text, setText] = useState(name);
  const [error, setError] = useState<string>();

  async function keep() {
    const wanted = text.trim();
    const problem = wanted === name ? undefined : await inTurn(() => renameDocument(wanted));
    setError(problem);
    if (problem !== undefined) return;
    onDone();
    followInAddress(name, wanted);
  }

  return (
    <form
      className={styles['rename']}
      onSubmit={(event) => {
        event.preventDefault();
        void keep();
      }}
      onKeyDown={(event) => {
        if (event.key === 'Escape') onDone();
      }}
    >
      <Field
        label="Name of the DAG"
        isLabelHidden
        autoFocus
        value={text}
        error={error}
        onChange={(value) => {
          setText(value);
          setError(undefined);
        }}
        onBlur={() => {
          if (error === undefined) void keep();
        }}
        data-testid="dag-name-field"
      />
    </form>
  );
}
