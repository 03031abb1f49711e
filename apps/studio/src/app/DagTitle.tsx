/**
 * The name of the open DAG, as a button that starts renaming.
 */
import { lazy, useState } from 'react';
import { Button as AriaButton } from 'react-aria-components';
import { Link, useSearch } from 'wouter';
import { outerDagsOf, subDagAddress } from '../base/address/addresses.ts';
import { useOpenDocument } from '../base/document/document-store.ts';
import { TypeAhead } from '../base/ui/TypeAhead.tsx';
import { Suspense } from '../base/ui/Suspense.tsx';
import styles from '../base/page/TopBar.module.css';

export async function loadRenameField() {
  const { RenameField: component } = await import('./RenameField.tsx');
  return { default: component };
}

const RenameField = lazy(loadRenameField);

/** The way back from a sub-DAG. */
function OuterDag() {
  const from = outerDagsOf(useSearch());
  const outer = from.at(-1);
  if (outer === undefined) return null;
  return (
    <>
      <Link
        href={subDagAddress(outer, from.slice(0, -1))}
        className={`${styles['outer'] ?? ''} ellipsis`}
        title={`Back to ${outer}`}
        data-testid="outer-dag"
      >
        {outer}
      </Link>
      <span aria-hidden>/</span>
    </>
  );
}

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
      <OuterDag />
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
