/**
 * The input that renames the open DAG. Loaded lazily.
 */
import { useState } from 'react';
import { useBackend } from '../base/backend/backend.ts';
import { Field } from '../base/ui/Field.tsx';
import { renameDocument } from '../base/document/rename-document.ts';
import { followInAddress } from '../author/saving/catch-up.ts';
import { serialize } from '../author/saving/serialize.ts';
import styles from '../base/page/TopBar.module.css';

export function RenameField({
  name,
  onDone,
}: {
  readonly name: string;
  readonly onDone: () => void;
}) {
  const backend = useBackend();
  const [text, setText] = useState(name);
  const [error, setError] = useState<string>();

  async function commit() {
    const wanted = text.trim();
    const problem =
      wanted === name ? undefined : await serialize(() => renameDocument(backend, wanted));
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
        void commit();
      }}
      onKeyDown={(event) => {
        if (event.key === 'Escape') onDone();
      }}
    >
      <Field
        label="Name of the DAG"
        isLabelHidden
        autoFocus
        isSelectedAtFirst
        value={text}
        error={error}
        onChange={(value) => {
          setText(value);
          setError(undefined);
        }}
        onBlur={() => {
          if (error === undefined) void commit();
        }}
        data-testid="dag-name-field"
      />
    </form>
  );
}
