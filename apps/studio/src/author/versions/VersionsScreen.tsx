/** The versions of a DAG or function: list, compare any two, restore. */
import type { OfDeleted } from '@stormglass/client';
import { useState } from 'react';
import { Redirect } from 'wouter';
import { useBackend } from '../../base/backend/backend.ts';
import { usePages, useRequest } from '../../base/backend/queries.ts';
import { useHasPython } from '../../base/document/use-has-python.ts';
import { ListEnd } from '../../base/page/ListEnd.tsx';
import { Page } from '../../base/page/Page.tsx';
import { RetryNotice } from '../../base/page/RetryNotice.tsx';
import { SubjectTabs, ToLab } from '../../base/page/SubjectTabs.tsx';
import { Notice } from '../../base/ui/Notice.tsx';
import { useAddressQuery } from '../../base/address/use-address-query.ts';
import { runsAddress, versionsAddress } from '../../base/address/addresses.ts';
import { VersionTable } from './VersionTable.tsx';
import { type Definition, type Versioned, versionedDag, versionedFunction } from './versioned.ts';
import { RestoreVersion } from './RestoreVersion.tsx';
import page from '../../base/page/Page.module.css';
import styles from './Versions.module.css';

interface VersionsProps<T> {
  readonly of: Versioned<T>;
  readonly name: string;
}

function Comparison<T extends Definition>({
  of,
  name,
  deleted,
  from,
  to,
}: VersionsProps<T> & OfDeleted & Readonly<Record<'from' | 'to', number>>) {
  const backend = useBackend();
  const before = useRequest([of.kind, name, deleted, from], () =>
    of.get(backend, name, from, { deleted }),
  );
  const after = useRequest([of.kind, name, deleted, to], () =>
    of.get(backend, name, to, { deleted }),
  );
  return (
    <section className={page['stack']} aria-label="Changes">
      <h2 className={page['title']}>
        {from === to ? `Version ${to}` : `From version ${from} to version ${to}`}
      </h2>
      <RetryNotice problem={before.problem ?? after.problem} />
      {before.value !== undefined && after.value !== undefined && (
        <of.Diff before={before.value} after={after.value} />
      )}
    </section>
  );
}

function Versions<T extends Definition>({ of, name }: VersionsProps<T>) {
  const backend = useBackend();
  const query = useAddressQuery();
  const [restoring, setRestoring] = useState<number>();
  const { deleted } = query;
  const { value: current, problem } = useRequest([of.kind, name], () => of.current(backend, name));
  const { pages, paging } = usePages([of.kind, name, deleted, 'versions'], (cursor) =>
    of.list(backend, name, { cursor, deleted }),
  );
  const hasPython = useHasPython(current !== undefined && 'nodes' in current ? current.nodes : []);
  // A reload forgets the 404 for a moment. The dialog has to outlast that, or its message is lost.
  const [isCurrentKnown, setCurrentKnown] = useState(false);
  if (!isCurrentKnown && (current !== undefined || problem?.status === 404)) setCurrentKnown(true);
  if (current !== undefined && current.name !== name && deleted === undefined)
    return <Redirect replace to={versionsAddress(of.kind, current.name, query)} />;

  const versions = pages.flatMap((loaded) => loaded.versions);
  const isDeleted = pages[0]?.deleted === true;
  const to = Number(query['to']) || (versions[0]?.version ?? 1);
  const from =
    Number(query['from']) || (versions.find(({ version }) => version < to)?.version ?? to);

  const end = (
    <ListEnd paging={paging} more="Older versions" isEmpty={versions.length === 0}>
      No version is saved yet.
    </ListEnd>
  );
  return (
    <Page
      title={`Versions of ${name}`}
      section={of.kind === 'dag' ? 'DAGs' : 'Functions'}
      subject={name}
      tabs={
        <SubjectTabs
          subject={{ kind: of.kind, name }}
          current="Changes"
          editedIn={query['dag']}
          absence={isDeleted ? 'deleted' : undefined}
        />
      }
      actions={of.kind === 'dag' && !isDeleted && !hasPython && <ToLab dag={name} />}
    >
      {isDeleted && (
        <Notice tone="warning">
          This {of.kind === 'dag' ? 'DAG' : 'function'} has been deleted. Restoring one of its
          versions brings it back.
        </Notice>
      )}
      {versions.length === 0 ? (
        end
      ) : (
        <div className={styles['columns']}>
          <div className={page['stack']}>
            <h2 className={page['title']}>Versions</h2>
            <VersionTable
              versions={versions}
              compared={{ from, to }}
              isDeleted={isDeleted}
              onRestore={setRestoring}
              // No link for a function: its count includes DAG runs, which cannot be filtered by function.
              runsOf={(version) =>
                of.kind === 'dag' && (!isDeleted || current === undefined)
                  ? runsAddress({ dag: name, version })
                  : undefined
              }
            />
            {end}
          </div>
          <Comparison of={of} name={name} deleted={deleted} from={from} to={to} />
        </div>
      )}
      {restoring !== undefined && isCurrentKnown && (
        <RestoreVersion
          of={of}
          name={name}
          deleted={deleted}
          current={problem?.status === 404 || current?.name !== name ? undefined : current}
          version={restoring}
          onClose={() => setRestoring(undefined)}
        />
      )}
    </Page>
  );
}

export function VersionsScreen({
  kind,
  name,
}: {
  readonly kind: 'dag' | 'function';
  readonly name: string;
}) {
  const key = `${kind} ${name}`;
  return kind === 'dag' ? (
    <Versions key={key} of={versionedDag} name={name} />
  ) : (
    <Versions key={key} of={versionedFunction} name={name} />
  );
}
