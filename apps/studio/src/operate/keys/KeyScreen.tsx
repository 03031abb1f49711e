/** The page of one key: its value, the table of its versions, the chosen one, and where it is held. */
import { getKeyHistory } from '@stormglass/client';
import type { KeyVersion } from '@stormglass/contract';
import type { Key } from '@stormglass/core';
import { useState } from 'react';
import { Link, useLocation } from 'wouter';
import { usePathname } from 'wouter/use-browser-location';
import { useBackend } from '../../base/backend/backend.ts';
import { POLL_INTERVAL_MS } from '../../base/backend/queries.ts';
import { CounterTable } from '../../base/clock-glyph/CounterTable.tsx';
import { Button } from '../../base/ui/Button.tsx';
import { useCommandKeys } from '../../base/ui/commands.ts';
import { Notice } from '../../base/ui/Notice.tsx';
import { Page } from '../../base/page/Page.tsx';
import { ListEnd } from '../../base/page/ListEnd.tsx';
import { NewerButton } from '../../base/page/NewerButton.tsx';
import { RetryNotice } from '../../base/page/RetryNotice.tsx';
import { changeQuery, useAddressQuery } from '../../base/address/use-address-query.ts';
import { useSteadyList } from '../../base/page/use-steady-list.ts';
import { countText } from '../../base/text/format-amount.ts';
import { keyOfPath, runsAddress, SEARCHING } from '../../base/address/addresses.ts';
import { groupsOf } from './key-rows.ts';
import { KeyActions } from './KeyActions.tsx';
import { KeyNow } from './KeyNow.tsx';
import { KeyHolders, KeyVersions } from './KeyVersions.tsx';
import { Replicas } from './Replicas.tsx';
import { useKey } from './use-key.ts';
import { VersionCard } from './VersionCard.tsx';
import page from '../../base/page/Page.module.css';
import styles from './Keys.module.css';

/** How many versions are loaded automatically in search of the chosen one. */
const SEARCHED_VERSIONS_MAX = 1_000;

const LISTED_AT_FIRST = 5;

const staleReadsOf = ({ reads }: KeyVersion) => reads.filter((read) => read.stale);

/** When a sibling expires, the key may come back to an earlier tag. */
const identityOf = ({ etag, expired, at }: KeyVersion): string =>
  expired === true ? `${etag} ${at}` : etag;

function KeyPage({ name }: { readonly name: Key }) {
  const backend = useBackend();
  const [isUnfolded, setUnfolded] = useState(false);
  const { version, run, stale } = useAddressQuery();
  const { value: now, problem } = useKey(name, POLL_INTERVAL_MS);
  const { rows, newest, newer, paging } = useSteadyList(
    ['key history', name],
    (cursor) => getKeyHistory(backend, name, { cursor }),
    ({ versions }) => versions,
    identityOf,
  );
  // Only a delete lets a key change its kind, so the versions since the last one have today's.
  const deletedAt = rows.findIndex(({ siblings }) => siblings === 0);
  const ofThisKind = rows.slice(0, deletedAt === -1 ? undefined : deletedAt);
  const isMerged = (now?.detail?.kind ?? 'register') !== 'register';
  const mergedTags = new Set(isMerged ? ofThisKind.map(({ etag }) => etag) : []);
  const isStaleOnly = stale === '1';
  const shown = isStaleOnly ? rows.filter((entry) => staleReadsOf(entry).length > 0) : rows;
  // A run's write may have been merged with another before it was stored, and then has another etag.
  const written = run === undefined ? undefined : rows.find(({ invocation }) => invocation === run);
  const isUnlisted =
    version === undefined || (!paging.hasMore && !rows.some(({ etag }) => etag === version));
  const chosen = isUnlisted ? (written?.etag ?? version) : version;
  const lacksChosen = chosen !== undefined && !rows.some(({ etag }) => etag === chosen);
  const isSearching =
    (lacksChosen || shown.length === 0) && paging.hasMore && rows.length < SEARCHED_VERSIONS_MAX;
  const replacedAt = new Map(
    rows.flatMap(({ replaces, at }) => replaces.map((etag) => [etag, at])),
  );
  const opened = shown.find(({ etag }) => etag === chosen) ?? shown[0];
  const groups = groupsOf(rows, newest?.writes ?? [])
    .map((group) => group.filter(({ entry }) => !isStaleOnly || (entry && shown.includes(entry))))
    .filter((group) => group.length > 0);
  const openedAt = groups.findLastIndex((group) => group.some(({ entry }) => entry === opened));
  const listedCount = Math.max(LISTED_AT_FIRST, openedAt + 1);
  const isFolded = !isUnfolded && !isStaleOnly && groups.length > listedCount;
  return (
    <Page title={name} section="Keys">
      <RetryNotice problem={problem} />
      <KeyNow name={name} now={now} updates={newest?.updates}>
        <Link href={runsAddress({ read: name })}>Runs that read it</Link>
        <Link href={runsAddress({ wrote: name })}>Runs that wrote it</Link>
        {now !== undefined && <KeyActions name={name} detail={now.detail} />}
      </KeyNow>
      <div className={styles['columns']}>
        <div className={page['stack']}>
          <section className={styles['box']} aria-label="Versions">
            <div className={page['line']}>
              <h3 className={page['heading']}>
                {paging.hasMore && 'The newest '}
                {newest === undefined ? 'Versions' : countText(rows.length, 'version')}
              </h3>
              <NewerButton {...newer} noun="version" />
              <span className={page['grow']} />
              <label className={styles['toggle']}>
                <input
                  type="checkbox"
                  checked={isStaleOnly}
                  onChange={() => changeQuery({ stale: isStaleOnly ? undefined : 1 })}
                />
                Only stale reads ({rows.flatMap(staleReadsOf).length})
              </label>
            </div>
            {lacksChosen && !isSearching && !paging.isLoading && (
              <Notice tone="info">
                The version you came for is not among these: it is older, newer, or never reached
                the store in that form.{' '}
                <Link href={runsAddress({ read: `${name}@${chosen}` })}>Runs that got it</Link>
              </Notice>
            )}
            {groups.length > 0 && (
              <KeyVersions
                name={name}
                groups={groups.slice(0, isFolded ? listedCount : undefined)}
                chosen={opened}
              />
            )}
            {isFolded && !isSearching ? (
              <div>
                <Button onPress={() => setUnfolded(true)}>Older versions</Button>
              </div>
            ) : (
              <ListEnd
                paging={paging}
                more="Older versions"
                isEmpty={shown.length === 0}
                isSearching={isSearching}
              >
                {rows.length > 0
                  ? 'None of the listed reads was stale.'
                  : 'The history has no write or read of this key.'}
              </ListEnd>
            )}
          </section>
          {opened !== undefined && (
            <VersionCard
              key={identityOf(opened)}
              name={name}
              entry={opened}
              replacedAt={replacedAt.get(opened.etag)}
              isMerged={mergedTags.has(opened.etag)}
              isChosen={opened.etag === chosen}
              isStaleOnly={isStaleOnly}
            />
          )}
        </div>
        <div className={page['stack']}>
          {now?.detail?.shares !== undefined && (
            <section className={styles['box']} aria-label="Its shares">
              <h3 className={page['heading']}>Its shares</h3>
              <CounterTable name={name} version={now.detail.version} shares={now.detail.shares} />
            </section>
          )}
          {newest !== undefined && <KeyHolders history={newest} />}
          {now?.detail !== undefined && <Replicas name={name} />}
        </div>
      </div>
    </Page>
  );
}

export function KeyScreen() {
  const query = useAddressQuery();
  const name = keyOfPath(usePathname()) || (query['name'] ?? '');
  const [, navigate] = useLocation();
  useCommandKeys({ follow: () => navigate('/keys', { state: SEARCHING }) });
  return <KeyPage key={name} name={name} />;
}
