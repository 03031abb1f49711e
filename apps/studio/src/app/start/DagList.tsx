/**
 * The DAGs on the server, and those that only this browser has, with their health, the worst first.
 */
import type { DagDetail, TrafficRow } from '@stormglass/contract';
import type { DagName } from '@stormglass/core';
import { Download, Trash2 } from 'lucide-react';
import { memo, useState } from 'react';
import { Link } from 'wouter';
import { dagAddress, liveAddress } from '../../base/address/addresses.ts';
import { changeQuery, useAddressQuery } from '../../base/address/use-address-query.ts';
import { useBackend } from '../../base/backend/backend.ts';
import { reloadQueries } from '../../base/backend/queries.ts';
import { useAuth, useMayChange } from '../../base/backend/use-rights.ts';
import { hasDraft } from '../../base/document/open-document.ts';
import { FilterField } from '../../base/page/FilterField.tsx';
import { LinkedRow } from '../../base/page/LinkedRow.tsx';
import { HEALTH_SPAN } from '../../base/text/time-text.ts';
import { Button, IconButton } from '../../base/ui/Button.tsx';
import { LongList } from '../../base/ui/LongList.tsx';
import { withBreaks } from '../../base/ui/with-breaks.tsx';
import { worstFirst } from '../../inspect/health/health.ts';
import { DraftBadge, Marks, RunBars } from '../../inspect/health/HealthCells.tsx';
import { Panel, PanelNote } from '../../inspect/health/Panel.tsx';
import type { Health } from '../../base/backend/use-health.ts';
import { latencyText, readsOf, shareText } from '../../inspect/live/figures.ts';
import { DeleteDag } from '../DeleteDag.tsx';
import { LastRunCell } from './LastRunCell.tsx';
import type { LastRun, useLastRuns } from './use-last-runs.ts';
import styles from '../../inspect/health/Health.module.css';

const EPOCH = '1970-01-01T00:00:00Z';
/** With this many rows the endpoints and functions are still on a laptop's first screen. */
const FIRST_ROWS = 6;

interface DagRowProps {
  readonly name: DagName;
  /** False for a DAG that only this browser has. */
  readonly isPublished: boolean;
  readonly row: TrafficRow | undefined;
  /** The start of the row's window. */
  readonly from: string | undefined;
  readonly last: LastRun | undefined;
  /** `undefined` for a viewer who may not delete. */
  readonly onDelete: ((name: DagName) => void) | undefined;
  readonly onDownload: (name: DagName) => void;
}

function DagRowView({ name, isPublished, row, from, last, onDelete, onDownload }: DagRowProps) {
  const reads = readsOf(row ? [row] : []);
  return (
    <LinkedRow href={dagAddress(name)} testId={`dag-${name}`}>
      <td>
        <Link href={dagAddress(name)} className={styles['name'] ?? ''}>
          {withBreaks(name)}
        </Link>{' '}
        {onDelete && (!isPublished || hasDraft(name)) && <DraftBadge />}
      </td>
      <td data-column="bars">
        <RunBars row={row} />
      </td>
      <td data-column="number">{row?.runs.toLocaleString('en')}</td>
      <td data-column="number">{row?.p95Ms !== undefined && latencyText(row.p95Ms)}</td>
      <td data-column="number">{reads.all > 0 && shareText(reads.hits, reads.all)}</td>
      <td data-column="marks">
        <Marks row={row} runs={{ dag: name, from }} />
        {!isPublished && <span className={styles['quiet']}>only in this browser</span>}
      </td>
      <td data-column="last" className={styles['quiet']}>
        <LastRunCell last={last} />
      </td>
      <td data-column="actions">
        <span className={styles['line']}>
          {isPublished && (
            <Link href={liveAddress(name)} aria-label={`Live view of ${name}`}>
              Live
            </Link>
          )}
          <IconButton
            label={`Download ${name} as a bundle`}
            isDisabled={!isPublished}
            onPress={() => onDownload(name)}
          >
            <Download size={16} aria-hidden />
          </IconButton>
          {onDelete && (
            <IconButton label={`Delete ${name}`} onPress={() => onDelete(name)}>
              <Trash2 size={16} aria-hidden />
            </IconButton>
          )}
        </span>
      </td>
    </LinkedRow>
  );
}

const DagRow = memo(DagRowView);

interface DagListProps {
  readonly dags: readonly DagDetail[];
  /** The DAGs that only this browser has. */
  readonly localNames: readonly DagName[];
  readonly health: Health;
  readonly runs: ReturnType<typeof useLastRuns>;
  readonly onDownload: DagRowProps['onDownload'];
}

export function DagList({ dags, localNames, health, runs, onDownload }: DagListProps) {
  const backend = useBackend();
  const mayChange = useMayChange();
  const foreignTitle = useAuth(({ space, person }) =>
    space?.kind === 'personal' && space.space === person?.space ? undefined : space?.title,
  );
  const { all, find = '' } = useAddressQuery();
  const [deleting, setDeleting] = useState<DagName>();
  const startMs = (name: DagName) => Date.parse(runs?.first.get(name)?.run?.startedAt ?? EPOCH);
  const isLocal = (name: DagName) => Number(localNames.includes(name));
  const names = [...dags.map(({ name }) => name), ...localNames];
  const found = names
    .filter((name) => name.toLowerCase().includes(find.toLowerCase()))
    .toSorted(
      (a, b) =>
        worstFirst(health.dags.get(a), health.dags.get(b)) ||
        isLocal(b) - isLocal(a) ||
        startMs(b) - startMs(a) ||
        a.localeCompare(b),
    );
  const isWhole = all !== undefined || find !== '';
  return (
    <Panel
      title={foreignTitle === undefined ? 'DAGs' : `DAGs in ${foreignTitle}`}
      aside={
        (names.length > FIRST_ROWS || find !== '') && (
          <>
            <FilterField
              label="Find a DAG"
              placeholder="Find a DAG"
              isLabelHidden
              value={find}
              parse={(text) => ({ find: text.trim() || undefined })}
            />
            <Button
              size="small"
              aria-expanded={isWhole}
              onPress={() => changeQuery({ all: isWhole ? undefined : 1, find: undefined })}
            >
              {isWhole ? `Only the first ${FIRST_ROWS}` : `All ${names.length}`}
            </Button>
          </>
        )
      }
    >
      {found.length === 0 ? (
        <PanelNote>
          {find === ''
            ? `None yet. ${mayChange ? 'Open an example, or draw a new DAG.' : ''}`
            : 'No DAG name contains this.'}
        </PanelNote>
      ) : (
        <table className={styles['table']} aria-label="DAGs">
          <thead>
            <tr>
              <th>Name</th>
              <th data-column="bars">Runs, {HEALTH_SPAN}</th>
              <th data-column="number">Runs</th>
              <th data-column="number">p95</th>
              <th data-column="number">Cache hits</th>
              <th data-column="marks">Marks</th>
              <th data-column="last">Last run</th>
              <th data-column="actions">
                <span className="visually-hidden">Actions</span>
              </th>
            </tr>
          </thead>
          <tbody>
            <LongList items={isWhole ? found : found.slice(0, FIRST_ROWS)}>
              {(name) => (
                <DagRow
                  key={name}
                  name={name}
                  isPublished={!localNames.includes(name)}
                  row={health.dags.get(name)}
                  from={health.overview?.from}
                  last={runs?.now.get(name)}
                  onDelete={mayChange ? setDeleting : undefined}
                  onDownload={onDownload}
                />
              )}
            </LongList>
          </tbody>
        </table>
      )}
      {deleting !== undefined && (
        <DeleteDag
          name={deleting}
          dag={dags.find(({ name }) => name === deleting)}
          onClose={() => setDeleting(undefined)}
          onDeleted={() => void reloadQueries(backend)}
        />
      )}
    </Panel>
  );
}
