/**
 * The name of the open DAG, as a button that starts renaming.
 */
import { lazy, Suspense, useState } from 'react';
import { Button as AriaButton } from 'react-aria-components';
import { useOpenDocument } from '../document/document-store.ts';
import { TypeAhead } from '../ui/TypeAhead.tsx';
import styles from '../page/TopBar.module.css';

export async function loadRenameField() {
  const { RenameField: component } = await import('./RenameField.tsx');
  return { default: component };
}

const RenameField = lazy(loadRenameField);

export function DagTitle() {
  const name = useOpenDocument((open) => open.name);
  const isOpen = useOpenDocument((open) => open.phase.status === 'open');
  const [isRenaming, setRenaming] = useState(false);
  if (!isOpen) return <h1 className={styles['name']}>{name}</h1>;
  if (isRenaming) {
    return (
      <Suspense fallback={<TypeAhead />}>
        <RenameField name={name} onDone={() => setRenaming(false)} />
      </Suspense>
    );
  }
  return (
    <div className={styles['title']}>
      <h1 className={styles['heading']} title={name}>
        <AriaButton
          className={styles['name'] ?? ''}
          aria-label={`${name}, rename`}
          data-testid="dag-name"
          onPress={() => setRenaming(true)}
        >
          {name}
        </AriaButton>
      </h1>
    </div>
  );
}
