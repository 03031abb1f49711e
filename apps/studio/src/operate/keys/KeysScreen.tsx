/** The keys of the store as a table: the values under a prefix, sorted and filtered by an index. */
import { listIndexes } from '@stormglass/client';
import type { IndexDetail } from '@stormglass/contract';
import { ArrowLeft, ArrowRight, Plus, Trash2, Zap } from 'lucide-react';
import { useState } from 'react';
import { Link } from 'wouter';
import { keyAddress } from '../../base/address/addresses.ts';
import { useAddressQuery } from '../../base/address/use-address-query.ts';
import { nowOf, useBackend } from '../../base/backend/backend.ts';
import { reloadQueries, useRequest } from '../../base/backend/queries.ts';
import { useMayChange } from '../../base/backend/use-rights.ts';
import { Page } from '../../base/page/Page.tsx';
import { RetryNotice } from '../../base/page/RetryNotice.tsx';
import { timeText } from '../../base/text/time-text.ts';
import { Button, IconButton } from '../../base/ui/Button.tsx';
import { CopyButton } from '../../base/ui/CopyButton.tsx';
import { Notice } from '../../base/ui/Notice.tsx';
import { cellOf, columnsOf } from './table/columns.ts';
import { FieldFilter } from './table/FieldFilter.tsx';
import { amountText, Headline } from './table/Headline.tsx';
import { DeleteIndex, NewIndex } from './table/IndexDialogs.tsx';
import { KeyPanel } from './table/KeyPanel.tsx';
import { Rows } from './table/Rows.tsx';
import { Sidebar } from './table/Sidebar.tsx';
import { codeOf, isFiltered, selectionOf, type TableView, viewOf } from './table/table-view.ts';
import { COUNT_MAX, useCount, useKeyRows } from './table/use-key-rows.ts';
import { WriteKey } from './WriteKey.tsx';
import page from '../../base/page/Page.module.css';
import styles from './table/Table.module.css';

const BUILD_POLL_MS = 500;

const isBuilding = (index: IndexDetail | undefined): boolean => index?.status === 'building';

function NoRows({ view }: { readonly view: TableView }) {
  const mayChange = useMayChange();
  const searchText = view.contains ?? view.prefix;
  if (isFiltered(view)) return 'No key has these values.';
  if (searchText !== '')
    return (
      <>
        No stored key matches. If it was deleted, see{' '}
        <Link href={keyAddress(searchText)}>the history of {searchText}</Link>.
      </>
    );
  return (
    <>
      The store is empty.{' '}
      {mayChange && (
        <>
          Add a key here, or call <code>cloud.put</code> in a function.
        </>
      )}
    </>
  );
}

function Footer({
  loaded,
  count,
}: {
  readonly loaded: ReturnType<typeof useKeyRows>;
  readonly count: number | undefined;
}) {
  const backend = useBackend();
  const { page: shown, rowsBefore, onNext, onPrevious } = loaded;
  if (shown === undefined) return null;
  const [first, last] = [1, shown.rows.length].map((at) => (rowsBefore + at).toLocaleString('en'));
  return (
    <footer className={page['line']}>
      <p className={page['grow']}>
        {shown.rows.length === 0 ? (
          'As'
        ) : (
          <>
            {first} to {last}
            {count !== undefined && (
              <>
                {' '}
                of <b>{amountText(count)}</b>
              </>
            )}
            , as
          </>
        )}{' '}
        of {timeText(shown.at.getTime(), nowOf(backend))}.{' '}
        {count === COUNT_MAX && `Counts stop at ${COUNT_MAX.toLocaleString('en')}. `}
        <Button variant="link" onPress={() => void reloadQueries(backend)}>
          Refresh
        </Button>
      </p>
      {onPrevious && (
        <Button onPress={onPrevious}>
          <ArrowLeft size={15} aria-hidden />
          Previous
        </Button>
      )}
      {onNext && (
        <Button onPress={onNext}>
          Next
          <ArrowRight size={15} aria-hidden />
        </Button>
      )}
    </footer>
  );
}

type Opened =
  | { readonly dialog: 'key' }
  | { readonly dialog: 'index'; readonly field: string }
  | { readonly dialog: 'delete'; readonly index: IndexDetail };

export function KeysScreen() {
  const backend = useBackend();
  const mayChange = useMayChange();
  const address = useAddressQuery();
  const [opened, setOpened] = useState<Opened>();
  const close = () => setOpened(undefined);
  const { value: indexes = [] } = useRequest(
    ['indexes'],
    () => listIndexes(backend),
    (known) => known?.some(isBuilding) === true && BUILD_POLL_MS,
  );
  const view = viewOf(address, indexes);
  const { prefix, contains, index } = view;
  const loaded = useKeyRows(view);
  const { rows = [] } = loaded.page ?? {};
  const total = useCount(contains === undefined ? { prefix } : undefined);
  const matching = useCount(isFiltered(view) && !isBuilding(index) ? selectionOf(view) : undefined);
  const count = isFiltered(view) ? matching : total;
  const indexed = indexes
    .filter((candidate) => candidate.prefix === prefix)
    .flatMap(({ fields }) => fields);
  // Keys under different prefixes have little in common.
  const columns = columnsOf(prefix === '' && index === undefined ? [] : rows, [
    ...(index?.fields ?? []),
    ...(prefix === '' ? [] : indexed),
  ]);
  const onNewIndex = mayChange ? (field = '') => setOpened({ dialog: 'index', field }) : undefined;
  const chosen = address['key'];
  const newKey = mayChange && (
    <Button data-testid="new-key" onPress={() => setOpened({ dialog: 'key' })}>
      <Plus size={16} aria-hidden />
      New key
    </Button>
  );
  return (
    <Page title="Keys" section="Keys" hasOwnHeading>
      <div className={styles['screen']} data-has-panel={chosen !== undefined}>
        <Sidebar
          view={view}
          indexes={indexes}
          total={total}
          onNewIndex={onNewIndex && (() => onNewIndex())}
        />
        <div className={styles['head']}>
          <Headline view={view} count={count} total={total} />
          {newKey}
        </div>
        <div className={styles['filters']}>
          {index?.fields.map((field) => (
            <FieldFilter
              key={field}
              view={view}
              field={field}
              samples={rows.map((row) => cellOf(row, field) ?? null)}
            />
          ))}
          {index !== undefined && (
            <span className={styles['indexName']}>
              <Zap size={14} aria-hidden />
              <span className="ellipsis">{index.name}</span>
            </span>
          )}
          {index !== undefined && mayChange && (
            <IconButton
              label="Delete this index"
              onPress={() => setOpened({ dialog: 'delete', index })}
            >
              <Trash2 size={15} aria-hidden />
            </IconButton>
          )}
          {index === undefined && (
            <span className={page['quiet']}>
              In the order of their names.
              {prefix !== '' && ' An index sorts and filters by a field.'}
            </span>
          )}
          <span className={page['grow']} />
          {contains === undefined && (
            <CopyButton label="Copy as code" isLabelShown text={() => codeOf(view)} />
          )}
        </div>
        <div className={styles['table']}>
          {view.whereError !== undefined && (
            <Notice tone="warning">The address’s filter is left out: {view.whereError}</Notice>
          )}
          {!isBuilding(index) && <RetryNotice problem={loaded.problem} />}
          <div key={loaded.rowsBefore} className={styles['scroller']}>
            {rows.length > 0 ? (
              <Rows {...{ view, indexes, columns, rows, chosen, onNewIndex }} />
            ) : (
              <p role="status" className={page['empty']}>
                {isBuilding(index) ? (
                  'The index is being built over the existing keys…'
                ) : loaded.page !== undefined ? (
                  <NoRows view={view} />
                ) : (
                  loaded.problem === undefined &&
                  (contains === undefined ? 'Loading…' : 'Searching…')
                )}
              </p>
            )}
          </div>
          <Footer loaded={loaded} count={count} />
        </div>
        {chosen !== undefined && (
          <KeyPanel
            key={chosen}
            name={chosen}
            bytes={rows.find(({ key }) => key === chosen)?.bytes}
          />
        )}
      </div>
      {opened?.dialog === 'key' && <WriteKey onClose={close} />}
      {opened?.dialog === 'index' && (
        <NewIndex prefix={prefix} field={opened.field} onClose={close} />
      )}
      {opened?.dialog === 'delete' && <DeleteIndex index={opened.index} onClose={close} />}
    </Page>
  );
}
