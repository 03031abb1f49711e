/**
 * The DAGs on the server, and those that only this browser has.
 */
import type { DagDetail, LatestInvocation } from '@stormglass/contract';
import type { DagName } from '@stormglass/core';
import { Download, Trash2 } from 'lucide-react';
import { memo, useCallback, useEffect, useState } from 'react';
import { Link } from 'wouter';
import { nowOf, useBackend } from '../base/backend/backend.ts';
import { useMayChange } from '../base/backend/use-rights.ts';
import { IconButton } from '../base/ui/Button.tsx';
import { LongList } from '../base/ui/LongList.tsx';
import { toDagDetail } from '../base/document/document.ts';
import { currentDocument } from '../base/document/undo-history.ts';
import { readStored } from '../base/document/stored-document.ts';
import { countText, durationText } from '../base/text/format-amount.ts';
import { StateMark } from '../base/run/marks/StateMark.tsx';
import { dagAddress } from '../base/address/addresses.ts';
import { Thumbnail } from '../base/graph/Thumbnail.tsx';
import { statusWords } from '../base/text/status-words.ts';
import { dateTimeText } from '../base/text/time-text.ts';
import { DeleteDag } from './DeleteDag.tsx';
import { type LastRun, useLastRuns } from './use-last-runs.ts';
import styles from './StartScreen.module.css';

interface Row {
  readonly name: DagName;
  /** `undefined` for a DAG that was never saved. */
  readonly dag: DagDetail | undefined;
  readonly last: LastRun | undefined;
}

const EPOCH = '1970-01-01T00:00:00Z';
/** The last runs decide the order, so the rows wait this long for them instead of moving. */
const RUNS_WAIT_MS = 300;
const NOTHING_DRAWN = { nodes: [], edges: [] };

/** The local draft of a DAG; empty if the draft cannot be parsed. */
function storedDag(name: DagName) {
  const stored = readStored(name);
  return stored === undefined
    ? NOTHING_DRAWN
    : toDagDetail(currentDocument(stored.history), name, 0);
}

function RunSummary({ run }: { readonly run: LatestInvocation }) {
  const backend = useBackend();
  const { status, durationMs, startedAt } = run;
  return (
    <span className={styles['dagRun']}>
      <StateMark status={status} size={13} />
      <span>
        {statusWords[status]}
        {durationMs === undefined ? '' : ` in ${durationText(durationMs * 1_000)}`}
      </span>
      <time className={styles['dagAge']} dateTime={startedAt}>
        {dateTimeText(startedAt, nowOf(backend))}
      </time>
    </span>
  );
}

/** Drawn when it first comes into view: a sketch measures its room and lays out its graph. */
function Sketch({ name, dag }: Omit<Row, 'last'>) {
  const [wasSeen, setSeen] = useState(false);
  const watch = useCallback((element: HTMLElement) => {
    const observer = new IntersectionObserver(
      (entries) => setSeen(entries.some(({ isIntersecting }) => isIntersecting)),
      { rootMargin: '100%' },
    );
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  return wasSeen ? (
    <Thumbnail dag={dag ?? storedDag(name)} className={styles['dagPicture']} />
  ) : (
    <span ref={watch} className={styles['dagPicture']} />
  );
}

function DagLink({ name, dag, last }: Row) {
  return (
    <Link href={dagAddress(name)} className={styles['dagLink'] ?? ''} data-testid={`dag-${name}`}>
      <Sketch name={name} dag={dag} />
      <span className={styles['dagMain']}>
        <span className={styles['dagName']} title={name}>
          {name}
        </span>
        <span className={styles['dagText']}>
          {dag === undefined
            ? 'only in this browser, not saved'
            : `${countText(dag.nodes.length, 'node')}, ${countText(dag.edges.length, 'connection')}`}
        </span>
      </span>
      {last?.run === undefined ? (
        <span className={styles['dagRun']}>
          {last && (last.mayBeForgotten ? 'no run in the history' : 'no run yet')}
        </span>
      ) : (
        <RunSummary run={last.run} />
      )}
    </Link>
  );
}

interface DagRowProps extends Row {
  /** `undefined` for a viewer who may not delete. */
  readonly onDelete: ((name: DagName) => void) | undefined;
  readonly onDownload: (name: DagName) => void;
}

function DagRowView({ onDelete, onDownload, ...row }: DagRowProps) {
  return (
    <li className={styles['dag']}>
      <DagLink {...row} />
      <IconButton
        label={`Download ${row.name} as a bundle`}
        isDisabled={row.dag === undefined}
        onPress={() => onDownload(row.name)}
      >
        <Download size={16} aria-hidden />
      </IconButton>
      {onDelete && (
        <IconButton label={`Delete ${row.name}`} onPress={() => onDelete(row.name)}>
          <Trash2 size={16} aria-hidden />
        </IconButton>
      )}
    </li>
  );
}

const DagRow = memo(DagRowView);

/** Whether `RUNS_WAIT_MS` have passed since the DAGs came. */
function useHasWaited(hasDags: boolean): boolean {
  const [hasWaited, setWaited] = useState(false);
  useEffect(() => {
    if (!hasDags) return undefined;
    const timer = setTimeout(() => setWaited(true), RUNS_WAIT_MS);
    return () => clearTimeout(timer);
  }, [hasDags]);
  return hasWaited;
}

interface DagListProps {
  /** `undefined` while the list is loading. */
  readonly dags: readonly DagDetail[] | undefined;
  readonly localNames: readonly DagName[];
  readonly onChanged: () => void;
  readonly onDownload: DagRowProps['onDownload'];
}

export function DagList({ dags, localNames, onChanged, onDownload }: DagListProps) {
  const runs = useLastRuns(dags);
  const hasWaited = useHasWaited(dags !== undefined);
  const mayChange = useMayChange();
  const startMs = ({ name }: Row) => Date.parse(runs?.first.get(name)?.run?.startedAt ?? EPOCH);
  const [deleting, setDeleting] = useState<DagName>();
  const onServer = new Set((dags ?? []).map(({ name }) => name));
  const onlyHere =
    dags === undefined || !mayChange ? [] : localNames.filter((name) => !onServer.has(name));
  const rows: readonly Row[] = [
    ...(dags ?? []).map((dag) => ({
      name: dag.name,
      dag,
      last: runs?.now.get(dag.name),
    })),
    ...onlyHere.map((name) => ({ name, dag: undefined, last: undefined })),
  ].toSorted((a, b) => startMs(b) - startMs(a) || a.name.localeCompare(b.name));

  if (dags === undefined || (runs === undefined && !hasWaited))
    return <p className={styles['quiet']}>They appear when the server answers.</p>;
  if (rows.length === 0) {
    return (
      <p className={styles['quiet']}>None yet. {mayChange && 'Open an example, or start empty.'}</p>
    );
  }
  return (
    <>
      <ul className={styles['dags']}>
        <LongList items={rows}>
          {(row) => (
            <DagRow
              key={row.name}
              {...row}
              onDelete={mayChange ? setDeleting : undefined}
              onDownload={onDownload}
            />
          )}
        </LongList>
      </ul>
      {deleting === undefined ? null : (
        <DeleteDag
          name={deleting}
          dag={dags.find(({ name }) => name === deleting)}
          onClose={() => setDeleting(undefined)}
          onDeleted={onChanged}
        />
      )}
    </>
  );
}
