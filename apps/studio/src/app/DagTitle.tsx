/**
 * The name of the open DAG, with its menu, its settings and the field that renames it.
 */
import { CopyPlus, Download, Trash2 } from 'lucide-react';
import { lazy } from 'react';
import { Link, useSearch } from 'wouter';
import { outerDagsOf, subDagAddress } from '../base/address/addresses.ts';
import { useOpenDocument } from '../base/document/document-store.ts';
import { changeQuery, useAddressQuery } from '../base/address/use-address-query.ts';
import { useBackend } from '../base/backend/backend.ts';
import { DagMenu } from '../base/page/DagMenu.tsx';
import { MenuCommand } from '../base/ui/MenuCommand.tsx';
import { discardDraft } from './load-saving.ts';
import { download, useDuplicate } from './use-editor-entries.ts';
import { useIsDraft } from '../base/document/use-is-draft.ts';
import { TypeAhead } from '../base/ui/TypeAhead.tsx';
import { Suspense } from '../base/ui/Suspense.tsx';
import { lazyComponent } from '../base/ui/lazy-component.ts';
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

const DagSettings = lazyComponent(
  async () => (await import('./workspace/DagSettings.tsx')).DagSettings,
);

const close = () => changeQuery({ open: undefined });

export function DagTitle() {
  const backend = useBackend();
  const name = useOpenDocument((document) => document.name);
  const isPublished = useOpenDocument((document) => document.saved !== undefined);
  const isDraft = useIsDraft();
  const duplicate = useDuplicate();
  const { open } = useAddressQuery();
  if (open === 'rename') {
    return (
      <Suspense fallback={<TypeAhead />}>
        <RenameField name={name} onDone={close} />
      </Suspense>
    );
  }
  return (
    <div className={styles['title']}>
      <OuterDag />
      <DagMenu dag={name}>
        <MenuCommand Icon={CopyPlus} title="Duplicate" onChoose={duplicate} />
        {isPublished && (
          <MenuCommand
            Icon={Download}
            title="Download as a bundle"
            onChoose={() => void download(backend, name)}
          />
        )}
        {isPublished && isDraft && (
          <MenuCommand
            Icon={Trash2}
            title="Discard the draft"
            testId="discard"
            onChoose={() => void discardDraft(backend)}
          />
        )}
      </DagMenu>
      <Suspense>{open === 'settings' && <DagSettings dag={name} onClose={close} />}</Suspense>
    </div>
  );
}
