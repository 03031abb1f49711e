/** The keys in the cache of a worker, a page at a time. */
import { listCachedKeys } from '@stormglass/client';
import type { CachedKey } from '@stormglass/contract';
import type { WorkerId } from '@stormglass/core';
import { keyAddress } from '../../base/address/addresses.ts';
import { changeQuery, useAddressQuery } from '../../base/address/use-address-query.ts';
import { useBackend } from '../../base/backend/backend.ts';
import { POLL_INTERVAL_MS, useRequest } from '../../base/backend/queries.ts';
import { FilterField } from '../../base/page/FilterField.tsx';
import { KeyTable } from '../../base/page/KeyTable.tsx';
import { countText } from '../../base/text/format-amount.ts';
import { Button } from '../../base/ui/Button.tsx';
import { Notice } from '../../base/ui/Notice.tsx';
import page from '../../base/page/Page.module.css';
import styles from './Worker.module.css';

const PAGE_LENGTH = 100;

const rowOf = (copy: CachedKey) => ({
  ...copy,
  href: keyAddress(copy.key, copy.etag),
  version: copy.etag === undefined ? undefined : copy.version,
});

interface CachedKeysProps {
  readonly worker: WorkerId;
  readonly pid: number | undefined;
}

export function CachedKeys({ worker, pid }: CachedKeysProps) {
  const backend = useBackend();
  const { contains, cursor } = useAddressQuery();
  // The cache itself is asked: events tell nothing of untraced runs, or of the time before this page opened.
  const { value, problem } = useRequest(
    ['cache', worker, pid, contains, cursor],
    () => listCachedKeys(backend, worker, { contains, cursor, limit: PAGE_LENGTH }),
    POLL_INTERVAL_MS,
  );
  const { keys = [], total = 0, cursor: next } = value ?? {};
  const part = keys.length < total ? `${keys.length} of ` : '';
  return (
    <section aria-label={`Cache of ${worker}`} className={page['stack']}>
      <div role="search" aria-label="Cached keys" className={styles['search']}>
        <FilterField
          label="Key contains"
          value={contains}
          parse={(text) => ({ contains: text, cursor: undefined })}
        />
      </div>
      <div className={page['line']}>
        <p role="status" className={page['heading']}>
          {value !== undefined &&
            `${part}${countText(total, contains === undefined ? 'key' : 'matching key')} in the cache`}
        </p>
        {cursor !== undefined && (
          <Button size="small" onPress={() => changeQuery({ cursor: undefined })}>
            First keys
          </Button>
        )}
        {next !== undefined && (
          <Button size="small" onPress={() => changeQuery({ cursor: next })}>
            Next keys
          </Button>
        )}
      </div>
      {problem !== undefined && (
        <Notice tone="warning">
          {problem.detail} {keys.length > 0 && 'Below is its last answer.'}
        </Notice>
      )}
      {keys.length > 0 && <KeyTable label="Cached keys" rows={keys.map(rowOf)} />}
      {value !== undefined && total === 0 && contains === undefined && (
        <p className={page['empty']}>
          A key enters this cache when a function on {worker} reads or writes it. Keys of other
          spaces are not listed.
        </p>
      )}
    </section>
  );
}
