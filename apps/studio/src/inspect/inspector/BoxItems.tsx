/** The items of a *For each* in the shown run, each with its outcome. A click on a row shows that item. */
import type { NodeRun } from '@stormglass/contract';
import { useState } from 'react';
import { Hint, Segments } from '../../author/panel-parts/parts.tsx';
import { shortText } from '../../author/slots/field-texts.ts';
import type { Card } from '../../base/blocks/drawing.ts';
import type { ItemRun } from '../../base/blocks/item-runs.ts';
import { memberAt } from '../../base/blocks/preview.ts';
import { isRecord } from '../../base/document/stored-document.ts';
import { StateMark } from '../../base/run/marks/StateMark.tsx';
import { useBoxRun } from '../../base/run/marks/use-box-run.ts';
import { Exchanges } from '../../base/run/requests/Exchanges.tsx';
import { countText } from '../../base/text/format-amount.ts';
import { Button } from '../../base/ui/Button.tsx';
import table from '../../author/block-panels/BlockPanels.module.css';
import styles from './BoxItems.module.css';

const ROWS_PER_PAGE = 50;
const COLUMNS_MAX = 2;

const MARKS = { passed: 'succeeded', ended: 'skipped', failed: 'failed', open: 'waiting' } as const;

/** The id and the next plain fields, or the item itself. */
function columnsOf(items: readonly ItemRun[]): (readonly string[])[] {
  const first = items.find(({ item }) => item !== undefined)?.item;
  const names = isRecord(first)
    ? Object.keys(first).filter((name) => typeof first[name] !== 'object')
    : [];
  const sorted = names.toSorted((a, b) => Number(b === 'id') - Number(a === 'id'));
  return sorted.length === 0 ? [[]] : sorted.slice(0, COLUMNS_MAX).map((name) => [name]);
}

function cellText({ item }: ItemRun, names: readonly string[]): string {
  const value = memberAt(item, names);
  if (item === undefined) return '…';
  return typeof value === 'string' && value !== '' ? value : shortText(value);
}

function outcomeText(box: Card, { outcome, at, message }: ItemRun): string {
  const place = at === undefined ? '' : ` at ${at === box.id ? 'the filter' : at}`;
  if (outcome === 'failed') return `Failed${place}: ${message}`;
  if (outcome === 'ended') return `Ended${place}: No`;
  return outcome === 'passed' ? 'Passed' : 'Not finished';
}

export function BoxItems({ box, run }: { readonly box: Card; readonly run: NodeRun }) {
  const [chosenTab, setTab] = useState<'all' | 'failed' | 'not-new'>('all');
  const [length, setLength] = useState(ROWS_PER_PAGE);
  const boxRun = useBoxRun(box);
  if (boxRun === undefined) return null;
  const { items, count, notNew, shown, show } = boxRun;
  const failed = items.filter(({ outcome }) => outcome === 'failed');
  const tabs = [
    { id: 'all', label: `${notNew === undefined ? 'All' : 'New'} ${count}` } as const,
    ...(failed.length > 0 ? [{ id: 'failed', label: `Failed ${failed.length}` } as const] : []),
    ...(notNew?.count ? [{ id: 'not-new', label: `Not new ${notNew.count}` } as const] : []),
  ];
  const tab = tabs.some(({ id }) => id === chosenTab) ? chosenTab : 'all';
  const [rows, columns] = [tab === 'failed' ? failed : items, columnsOf(items)];
  return (
    <div className={styles['box']} data-testid="box-items">
      {tabs.length > 1 && <Segments label="Items" choices={tabs} value={tab} onChange={setTab} />}
      {tab === 'not-new' ? (
        <Hint>
          {notNew?.ids.length
            ? `These ids were remembered, or repeated in the list: ${notNew.ids.slice(0, ROWS_PER_PAGE).join(', ')}${notNew.count > ROWS_PER_PAGE ? ' …' : ''}`
            : 'The trace does not have their ids.'}
        </Hint>
      ) : rows.length === 0 ? (
        <Hint>No item ran.</Hint>
      ) : (
        <div className={styles['rows']}>
          <table className={table['items']} aria-label="The items of this run">
            <thead>
              <tr>
                <th>
                  <span className="visually-hidden">Show</span>
                </th>
                {columns.map((names) => (
                  <th key={names.join()} className={styles['field']} title={names.join()}>
                    {names.join() || 'item'}
                  </th>
                ))}
                <th>outcome</th>
              </tr>
            </thead>
            <tbody>
              {rows.slice(0, length).map((row) => (
                <tr
                  key={row.path}
                  data-stays
                  data-shown={row === shown}
                  onClick={() => show(row.path)}
                >
                  <td>
                    <button
                      type="button"
                      aria-label={`Show ${row.label}`}
                      aria-pressed={row === shown}
                    >
                      <StateMark status={MARKS[row.outcome]} />
                    </button>
                  </td>
                  {columns.map((names) => (
                    <td key={names.join()} title={cellText(row, names)}>
                      {cellText(row, names)}
                    </td>
                  ))}
                  <td
                    className={styles['outcome']}
                    data-outcome={row.outcome}
                    title={outcomeText(box, row)}
                  >
                    {outcomeText(box, row)}
                  </td>
                </tr>
              ))}
            </tbody>
          </table>
          {rows.length > length && (
            <Button size="small" onPress={() => setLength(length + ROWS_PER_PAGE)}>
              Show more of the other {rows.length - length}
            </Button>
          )}
        </div>
      )}
      {run.omitted?.calls ? (
        <Hint>
          The trace leaves out {countText(run.omitted.calls, 'call')}, none of which failed.
        </Hint>
      ) : null}
      {tab !== 'not-new' && shown !== undefined && (
        <>
          {shown.outcome === 'failed' && (
            <Hint>
              {outcomeText(box, shown)} {shown.at !== box.id && 'Its writes were dropped.'}{' '}
              {notNew !== undefined && 'It stays new, so the next run tries it again.'}
            </Hint>
          )}
          <Exchanges
            requests={run.requests.filter(
              ({ node }) => node === shown.path || node?.startsWith(`${shown.path}/`),
            )}
          />
        </>
      )}
    </div>
  );
}
