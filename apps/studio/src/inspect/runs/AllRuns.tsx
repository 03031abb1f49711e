/** The searchable list of all runs in the history. */
import type { HistoryStatus } from '@stormglass/contract';
import { type Backend, nowOf, useBackend } from '../../base/backend/backend.ts';
import { Button } from '../../base/ui/Button.tsx';
import { Notice } from '../../base/ui/Notice.tsx';
import { ListEnd } from '../../base/page/ListEnd.tsx';
import { NewerButton } from '../../base/page/NewerButton.tsx';
import {
  type AddressQuery,
  changeQuery,
  useAddressQuery,
} from '../../base/address/use-address-query.ts';
import { useSteadyList } from '../../base/page/use-steady-list.ts';
import { bytesText, countText } from '../../base/text/format-amount.ts';
import { filterNames, RunFilters } from './RunFilters.tsx';
import { RunTable } from './RunTable.tsx';
import { searchRuns } from '../../base/backend/search-runs.ts';
import { useRequest } from '../../base/backend/queries.ts';
import { totalText } from './total-text.ts';
import { timeText } from '../../base/text/time-text.ts';
import page from '../../base/page/Page.module.css';
import { subjectOf } from '../../base/address/addresses.ts';

const PAGE_LENGTH = 50;

function retentionText(
  backend: Backend,
  { runs, bytes, bytesMax, forgotten, forgottenUntil }: HistoryStatus,
): string {
  if (bytesMax === 0) return 'Runs are not kept on disk: HISTORY_MB is 0.';
  const retained = `${countText(runs, 'run')} kept, ${bytesText(bytes)} of ${bytesText(bytesMax)}.`;
  if (forgotten === 0) return `${retained} None forgotten.`;
  const until =
    forgottenUntil === undefined ? '' : ` up to ${timeText(forgottenUntil, nowOf(backend))}`;
  return `${retained} ${countText(forgotten, 'run')}${until} forgotten to make room; pinned runs go last.`;
}

const clearFilters = () =>
  changeQuery(Object.fromEntries(filterNames.map((name) => [name, undefined])));

interface TotalProps {
  readonly shown: number;
  readonly filters: AddressQuery;
  /** Where the rows end. Counting from there leaves out the new runs that are not shown yet. */
  readonly cursor: string;
}

function Total({ shown, filters, cursor }: TotalProps) {
  const backend = useBackend();
  const { value } = useRequest(['older runs', filters, cursor], () =>
    searchRuns(backend, { ...filters, cursor, limit: 1, with: 'total' }),
  );
  return totalText(shown, value?.total);
}

/** @param scope the DAG or function of the tab, as a filter */
export function AllRuns({ scope }: { readonly scope: AddressQuery | undefined }) {
  const backend = useBackend();
  const asked = Object.entries(useAddressQuery()).filter(([name]) => filterNames.includes(name));
  // A filter by version or node is about the subject's own runs, so it leaves out the runs that called it.
  const [kind, subject] = Object.entries(scope ?? {})[0] ?? [];
  const runsOf =
    subject === undefined || asked.length > 0 ? scope : { calls: `${kind}s/${subject}` };
  const filters: AddressQuery = { ...Object.fromEntries(asked), ...runsOf };
  const isFiltered = asked.length > 0;
  const {
    rows,
    newest,
    newer,
    cursor: older,
    paging,
  } = useSteadyList(
    ['runs', filters],
    (cursor) =>
      searchRuns(backend, { ...filters, limit: PAGE_LENGTH, cursor, with: 'marks,summary' }),
    ({ invocations }) => invocations,
    ({ invocation }) => invocation,
  );
  const needsTraces = [
    'lost-update',
    'write-skew',
    'read-skew',
    'repeated-request',
    'stale',
    'siblings',
    'node',
  ].some((name) => name in filters);
  const history = newest?.history;
  return (
    <>
      <RunFilters filters={filters} isScoped={scope !== undefined} />
      <div className={page['line']}>
        <p role="status" className={page['heading']}>
          {newest !== undefined && older === undefined && countText(rows.length, 'run')}
          {older !== undefined && rows.length > 0 && (
            <Total shown={rows.length} filters={filters} cursor={older} />
          )}
        </p>
        {isFiltered && (
          <Button size="small" onPress={clearFilters}>
            Clear filters
          </Button>
        )}
        <NewerButton {...newer} noun="run" />
        <span className={page['grow']} />
        {history !== undefined && (
          <p className={page['quiet']}>{retentionText(backend, history)}</p>
        )}
      </div>
      {history !== undefined && history.lost > 0 && (
        <Notice tone="warning">
          {countText(history.lost, 'run')} could not be written to disk since the server started.
        </Notice>
      )}
      {'lost-update' in filters && (
        <p className={page['quiet']}>
          These runs each overwrote a write that they had not seen. One such run can lose several
          updates, and a later run can lose its update in turn, so the count of lost updates
          differs.
        </p>
      )}
      {history !== undefined && needsTraces && (
        <p className={page['quiet']}>
          {history.bytesMax === 0
            ? 'This filter searches the history, so it finds nothing here.'
            : 'This filter searches traces: a run with its trace off is not found.'}
        </p>
      )}
      <RunTable
        runs={rows}
        isScoped={scope !== undefined && rows.every((run) => subjectOf(run).name === subject)}
      />
      <ListEnd paging={paging} more="Older runs" isEmpty={rows.length === 0}>
        {isFiltered
          ? 'No kept run matches these filters.'
          : 'Nothing has run yet. Run a DAG here or over HTTP, and it appears in this list.'}
        {filters['argument'] !== undefined &&
          ' To find the value of one parameter, type it as name: value.'}
      </ListEnd>
    </>
  );
}
