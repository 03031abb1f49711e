/** The keys of the store: browse, search, add one. */
import { listKeys } from '@stormglass/client';
import { Plus } from 'lucide-react';
import { useState } from 'react';
import { Link } from 'wouter';
import { useBackend } from '../../base/backend/backend.ts';
import { usePages } from '../../base/backend/queries.ts';
import { useMayChange } from '../../base/backend/use-rights.ts';
import { Button } from '../../base/ui/Button.tsx';
import { FilterField } from '../../base/page/FilterField.tsx';
import { KeyTable } from '../../base/page/KeyTable.tsx';
import { ListEnd } from '../../base/page/ListEnd.tsx';
import { Page } from '../../base/page/Page.tsx';
import { useAddressQuery } from '../../base/address/use-address-query.ts';
import { countText } from '../../base/text/format-amount.ts';
import { WriteKey } from './WriteKey.tsx';
import { keyAddress, SEARCHING } from '../../base/address/addresses.ts';
import page from '../../base/page/Page.module.css';
import styles from './Keys.module.css';

const PAGE_LENGTH = 100;

export function KeysScreen() {
  const backend = useBackend();
  const mayChange = useMayChange();
  const { contains, prefix } = useAddressQuery();
  const [isAdding, setAdding] = useState(false);
  const { pages, paging } = usePages(['keys', contains, prefix], (cursor) =>
    listKeys(backend, { contains, prefix, cursor, limit: PAGE_LENGTH }),
  );
  const keys = pages.flatMap((one) => one.keys);
  const sought = contains ?? prefix;
  return (
    <Page title="Keys" section="Keys">
      <div role="search" aria-label="Keys" className={styles['search']}>
        <FilterField
          label="Key contains"
          autoFocus={history.state === SEARCHING}
          value={contains}
          parse={(text) => ({ contains: text })}
        />
        <FilterField label="Key begins with" value={prefix} parse={(text) => ({ prefix: text })} />
        {mayChange && (
          <Button variant="primary" data-testid="new-key" onPress={() => setAdding(true)}>
            <Plus size={16} aria-hidden />
            New key
          </Button>
        )}
      </div>
      <div className={page['line']}>
        <p role="status" className={page['heading']}>
          {pages.length > 0 &&
            `${paging.hasMore ? 'The first ' : ''}${countText(keys.length, 'key')}`}
        </p>
      </div>
      {keys.length > 0 && (
        <KeyTable
          label="Keys"
          rows={keys.map((one) => ({ ...one, href: keyAddress(one.key) }))}
          hasDetails
        />
      )}
      <ListEnd paging={paging} more="More keys" isEmpty={keys.length === 0}>
        {sought === undefined ? (
          <>
            The store is empty.{' '}
            {mayChange && (
              <>
                Add a key here, or call <code>cloud.put</code> in a function.
              </>
            )}
          </>
        ) : (
          <>
            No stored key matches. If it was deleted, see{' '}
            <Link href={keyAddress(sought)}>the past of {sought}</Link>.
          </>
        )}
      </ListEnd>
      {isAdding && <WriteKey onClose={() => setAdding(false)} />}
    </Page>
  );
}
