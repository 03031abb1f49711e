/** The sentence above the table: how many keys it has, and why these. */
import { isBounds } from '@stormglass/core';
import { Fragment } from 'react';
import { conditionText, isFiltered, type TableView } from './table-view.ts';
import { COUNT_MAX } from './use-key-rows.ts';
import page from '../../../base/page/Page.module.css';
import styles from './Table.module.css';

export const amountText = (count: number): string =>
  `${count.toLocaleString('en')}${count >= COUNT_MAX ? '+' : ''}`;

interface HeadlineProps {
  readonly view: TableView;
  /** The keys of the view, and all under its prefix. */
  readonly count: number | undefined;
  readonly total: number | undefined;
}

export function Headline({ view, count, total }: HeadlineProps) {
  const { prefix, contains, where } = view;
  const hasTotal = count !== undefined && total !== undefined && isFiltered(view);
  const noun = (hasTotal ? total : count) === 1 ? 'key' : 'keys';
  const verb = count === undefined ? 'with' : count === 1 ? 'has' : 'have';
  return (
    <h1 className={`${page['title'] ?? ''} ${styles['headline'] ?? ''}`} aria-live="polite">
      {count === undefined ? (
        'Keys'
      ) : (
        <>
          <b>{amountText(count)}</b>
          {hasTotal && ` of ${amountText(total)}`} {noun}
        </>
      )}
      {prefix !== '' && (
        <>
          {' '}
          under <code>{prefix}</code>
        </>
      )}
      {contains !== undefined && (
        <>
          {' '}
          that contain <code>{contains}</code>
        </>
      )}
      {Object.entries(where).map(([field, condition], at) => (
        <Fragment key={field}>
          {' '}
          {at === 0 ? verb : 'and'} {isBounds(condition) ? '' : 'the '}
          {field === '$value' ? 'value' : field} <code>{conditionText(condition)}</code>
        </Fragment>
      ))}
    </h1>
  );
}
