/** The ways into the table of keys: a search, the prefixes, and the indexes. */
import type { IndexDetail } from '@stormglass/contract';
import { Plus, Zap } from 'lucide-react';
import { SEARCHING } from '../../../base/address/addresses.ts';
import { changeQuery } from '../../../base/address/use-address-query.ts';
import { FilterField } from '../../../base/page/FilterField.tsx';
import { Prefixes } from './Prefixes.tsx';
import { Size } from './Size.tsx';
import { showIndex, showPrefix, type TableView } from './table-view.ts';
import styles from './Table.module.css';

interface SidebarProps {
  readonly view: TableView;
  readonly indexes: readonly IndexDetail[];
  /** The number of keys under the prefix. */
  readonly total: number | undefined;
  readonly onNewIndex: (() => void) | undefined;
}

export function Sidebar({ view, indexes, total, onNewIndex }: SidebarProps) {
  const { prefix, contains } = view;
  const near = indexes.filter(
    (index) => index.prefix.startsWith(prefix) || prefix.startsWith(index.prefix),
  );
  return (
    <div className={styles['sidebar']}>
      <div role="search" aria-label="Keys" className={styles['search']}>
        <FilterField
          label="Key contains"
          isLabelHidden
          placeholder="Find a key"
          autoFocus={history.state === SEARCHING}
          value={contains}
          parse={(text) => ({ ...showPrefix(prefix), contains: text })}
        />
        <FilterField
          label="Key begins with"
          isLabelHidden
          placeholder="Key begins with"
          value={prefix}
          parse={(text) => ({ ...showPrefix(text), contains })}
        />
      </div>
      <Prefixes prefix={prefix} />
      {total !== undefined && <Size key={prefix} prefix={prefix} keys={total} />}
      {(near.length > 0 || onNewIndex !== undefined) && (
        <section aria-label="Indexes">
          <h2>
            Indexes
            {prefix !== '' && (
              <>
                {' '}
                of <code>{prefix}</code>
              </>
            )}
          </h2>
          {near.map((index) => (
            <button
              key={index.name}
              type="button"
              data-index
              aria-current={index.name === view.indexName}
              onClick={() => changeQuery(showIndex(index))}
            >
              <Zap size={15} aria-hidden />
              <span>
                <b>{index.name}</b>{' '}
                <small>
                  {index.prefix !== prefix && `${index.prefix}… `}
                  {index.fields.join(', ')}
                  {index.status === 'building' && ' (building)'}
                </small>
              </span>
            </button>
          ))}
          {onNewIndex !== undefined && (
            <button type="button" data-action onClick={onNewIndex}>
              <Plus size={15} aria-hidden />
              New index
            </button>
          )}
        </section>
      )}
    </div>
  );
}
