/** The table of keys. A heading sorts it, and a row opens the key beside it. */
import { COUNTED_VERSIONS_MAX, type IndexDetail } from '@stormglass/contract';
import { VALUE_FIELD } from '@stormglass/core';
import { ArrowDown, ArrowUp, Zap } from 'lucide-react';
import type { MouseEvent } from 'react';
import { Link } from 'wouter';
import { keyAddress } from '../../../base/address/addresses.ts';
import { changeQuery } from '../../../base/address/use-address-query.ts';
import { nowOf, useBackend } from '../../../base/backend/backend.ts';
import { clockWords, originText } from '../../../base/clock-glyph/clock-entries.ts';
import { bytesText, countText } from '../../../base/text/format-amount.ts';
import { ExpiryBadge } from '../ExpiryBadge.tsx';
import { cellOf, cellText, type Column, isRecord, type KeyRow } from './columns.ts';
import { conditionOf, sortBy, sortedFieldOf, type TableView } from './table-view.ts';
import page from '../../../base/page/Page.module.css';
import styles from './Table.module.css';

const TITLE_LENGTH_MAX = 400;

interface RowsProps {
  readonly view: TableView;
  readonly indexes: readonly IndexDetail[];
  readonly columns: readonly Column[];
  readonly rows: readonly KeyRow[];
  readonly chosen: string | undefined;
  /** Absent for a reader who may make no index. */
  readonly onNewIndex: ((field: string) => void) | undefined;
}

/** @param column absent for the key */
function Heading({ view, indexes, onNewIndex, column }: RowsProps & { readonly column?: Column }) {
  const field = column?.field;
  const name = field === VALUE_FIELD ? 'value' : (field ?? 'key');
  const isSorted = field === sortedFieldOf(view);
  const change = sortBy(view, indexes, field);
  const offer =
    field === undefined || view.prefix === '' ? undefined : onNewIndex?.bind(undefined, field);
  const onClick = change === undefined ? offer : () => changeQuery(change);
  const Arrow = view.isDescending ? ArrowDown : ArrowUp;
  return (
    <th
      data-number={column?.isNumber === true || undefined}
      data-active={
        isSorted || (field !== undefined && conditionOf(view, field) !== undefined) || undefined
      }
      aria-sort={isSorted ? (view.isDescending ? 'descending' : 'ascending') : undefined}
    >
      {onClick === undefined ? (
        <code>{name}</code>
      ) : (
        <button
          type="button"
          title={change === undefined ? `New index on ${name}` : `Sort by ${name}`}
          onClick={onClick}
        >
          <code>{name}</code>
          {isSorted ? (
            <Arrow size={13} aria-hidden />
          ) : (
            field !== undefined && change !== undefined && <Zap size={12} aria-hidden />
          )}
        </button>
      )}
    </th>
  );
}

function Cell({ row, column }: { readonly row: KeyRow; readonly column: Column }) {
  const backend = useBackend();
  const value = cellOf(row, column.field);
  const json = value === undefined ? undefined : JSON.stringify(value).slice(0, TITLE_LENGTH_MAX);
  if (column.field === VALUE_FIELD)
    return (
      <td data-whole data-number={column.isNumber || undefined} title={json ?? row.preview}>
        <code>{json ?? row.preview}</code>
      </td>
    );
  const { text, isQuiet = false } = cellText(value, nowOf(backend));
  return (
    <td
      title={json}
      data-number={column.isNumber || undefined}
      className={isQuiet ? page['quiet'] : undefined}
    >
      {text}
    </td>
  );
}

function Versions({ row: { key, siblings = 1, versions } }: { readonly row: KeyRow }) {
  // The history may have dropped even the write of the present value.
  const count = versions === undefined ? undefined : Math.max(1, versions);
  const text = count === undefined ? '…' : `${count}${count >= COUNTED_VERSIONS_MAX ? '+' : ''}`;
  return (
    <button
      type="button"
      className={styles['versions']}
      aria-label={`${siblings > 1 ? `${siblings} siblings` : count === undefined ? 'Versions' : countText(count, 'version')} of ${key}`}
      onClick={() => changeQuery({ key })}
    >
      {siblings > 1 ? (
        <span className={page['badge']} data-tone="danger">
          {siblings} siblings
        </span>
      ) : (
        <u>{text}</u>
      )}
    </button>
  );
}

function open(key: string, { target }: MouseEvent): void {
  const isControl = target instanceof Element && target.closest('a, button') !== null;
  if (!isControl && getSelection()?.type !== 'Range') changeQuery({ key });
}

export function Rows(props: RowsProps) {
  const { view, columns, rows, chosen } = props;
  const hasWhole = columns.some(({ field }) => field === VALUE_FIELD);
  const hasDetails = hasWhole && columns.length === 1 && chosen === undefined;
  const hasExpiries = rows.some(({ expiresAt }) => expiresAt !== undefined);
  return (
    <table className={`${page['table'] ?? ''} ${styles['rows'] ?? ''}`} aria-label="Keys">
      <thead>
        <tr>
          <Heading {...props} />
          {columns.map((column) => (
            <Heading key={column.field} {...props} column={column} />
          ))}
          {hasExpiries && <th>Expiry</th>}
          {hasDetails && (
            <>
              <th data-detail>Written</th>
              <th data-detail>Kind</th>
              <th data-detail data-number>
                Size
              </th>
            </>
          )}
          <th data-number>Versions</th>
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr
            key={row.key}
            className={page['linked']}
            aria-current={row.key === chosen}
            onClick={(event) => open(row.key, event)}
          >
            <td data-key title={row.key}>
              <Link href={keyAddress(row.key)}>
                <code>
                  <span>{view.prefix}</span>
                  {row.key.slice(view.prefix.length)}
                </code>
              </Link>
            </td>
            {hasWhole || isRecord(row.value) ? (
              columns.map((column) => <Cell key={column.field} row={row} column={column} />)
            ) : (
              <td colSpan={columns.length} data-other title={row.preview}>
                <code>{row.preview}</code>
              </td>
            )}
            {hasExpiries && (
              <td>
                <ExpiryBadge expiresAt={row.expiresAt} />
              </td>
            )}
            {hasDetails && (
              <>
                <td
                  data-detail
                  className={page['quiet']}
                  title={row.version && clockWords(row.version)}
                >
                  {row.version && originText(row.version)}
                </td>
                <td data-detail className={page['quiet']}>
                  {row.kind}
                </td>
                <td data-detail data-number>
                  {row.bytes !== undefined && bytesText(row.bytes)}
                </td>
              </>
            )}
            <td data-number>
              <Versions row={row} />
            </td>
          </tr>
        ))}
      </tbody>
    </table>
  );
}
