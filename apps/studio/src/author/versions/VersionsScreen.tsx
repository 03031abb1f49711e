/** The versions of a DAG or function: list, compare any two, restore. */
import { type ApiResult, getFunctionVersion, getPublish } from '@stormglass/client';
import { type ComponentType, useState } from 'react';
import { Redirect } from 'wouter';
import { useBackend } from '../../base/backend/backend.ts';
import { type QueryKey, usePages, useRequest } from '../../base/backend/queries.ts';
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
import { FunctionDiff, PublishDiff, type VersionPair } from './Diffs.tsx';
import { RestorePublish } from './RestorePublish.tsx';
import { RestoreVersion } from './RestoreVersion.tsx';
import page from '../../base/page/Page.module.css';
import styles from './Versions.module.css';

interface VersionsProps<T> {
  readonly of: Versioned<T>;
  readonly name: string;
}

interface ComparisonProps<Shown> extends Readonly<Record<'from' | 'to', string>> {
  /** Identifies the subject in the cache. */
  readonly subject: QueryKey;
  readonly load: (id: string) => Promise<ApiResult<Shown>>;
  readonly Diff: ComponentType<VersionPair<Shown>>;
}

function Comparison<Shown extends object>({
  subject,
  load,
  Diff,
  from,
  to,
}: ComparisonProps<Shown>) {
  const before = useRequest([...subject, from], () => load(from));
  const after = useRequest([...subject, to], () => load(to));
  return (
    <section className={page['stack']} aria-label="Changes">
      <h2 className={page['title']}>
        {from === to ? `Version ${to}` : `From version ${from} to version ${to}`}
      </h2>
      <RetryNotice problem={before.problem ?? after.problem} />
      {before.value !== undefined && after.value !== undefined && (
        <Diff before={before.value} after={after.value} />
      )}
    </section>
  );
}

function Versions<T extends Definition>({ of, name }: VersionsProps<T>) {
  const backend = useBackend();
  const query = useAddressQuery();
  const [restoring, setRestoring] = useState<{
    readonly id: string;
    readonly isPublish: boolean;
  }>();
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
  const newest = versions[0]?.id ?? '1';
  const to = query['to'] ?? newest;
  const next = versions.findIndex(({ id }) => id === to) + 1;
  const earlier = next > 0 ? versions[next] : versions.find(({ version }) => version < Number(to));
  const from = query['from'] ?? earlier?.id ?? to;
  const compared = { subject: [of.kind, name, deleted], from, to };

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
              onRestore={(id) => setRestoring({ id, isPublish: of.kind === 'dag' && !isDeleted })}
              // No link for a function: its count includes DAG runs, which cannot be filtered by function.
              runsOf={(version) =>
                of.kind === 'dag' && (!isDeleted || current === undefined)
                  ? runsAddress({ dag: name, version })
                  : undefined
              }
            />
            {end}
          </div>
          {of.kind === 'dag' ? (
            <Comparison
              {...compared}
              load={(id) => getPublish(backend, name, id, { deleted })}
              Diff={PublishDiff}
            />
          ) : (
            <Comparison
              {...compared}
              load={(id) => getFunctionVersion(backend, name, Number(id), { deleted })}
              Diff={FunctionDiff}
            />
          )}
        </div>
      )}
      {restoring?.isPublish === true && (
        <RestorePublish
          name={name}
          id={restoring.id}
          newest={newest}
          onClose={() => setRestoring(undefined)}
        />
      )}
      {restoring?.isPublish === false && isCurrentKnown && (
        <RestoreVersion
          of={of}
          name={name}
          deleted={deleted}
          current={problem?.status === 404 || current?.name !== name ? undefined : current}
          version={Math.floor(Number(restoring.id))}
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
