/** The page of one key: its value, the picture of its versions, their list, and its replicas. */
import { type ApiResult, getKey, getKeyHistory } from '@stormglass/client';
import type { KeyDetail, KeyVersion } from '@stormglass/contract';
import { type Key, writerAfter } from '@stormglass/core';
import { useState } from 'react';
import { Link, useLocation } from 'wouter';
import { usePathname } from 'wouter/use-browser-location';
import { type Backend, useBackend } from '../../base/backend/backend.ts';
import { POLL_INTERVAL_MS, useRequest } from '../../base/backend/queries.ts';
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
import { comparableIn } from './key-picture.ts';
import { KeyActions } from './KeyActions.tsx';
import { KeyNow } from './KeyNow.tsx';
import { KeyPicture } from './KeyPicture.tsx';
import { Replicas } from './Replicas.tsx';
import { VersionCard } from './VersionCard.tsx';
import page from '../../base/page/Page.module.css';
import styles from './Keys.module.css';

/** How many versions are loaded automatically in search of the chosen one. */
const SEARCHED_VERSIONS_MAX = 1_000;

/** The picture has the newest writes, so the list opens with only a few. */
const LISTED_AT_FIRST = 5;

const staleReadsOf = ({ reads }: KeyVersion) => reads.filter((read) => read.stale);

/** When a sibling expires, the key may come back to an earlier tag. */
const identityOf = ({ etag, expired, at }: KeyVersion): string =>
  expired === true ? `${etag} ${at}` : etag;

/** Like `getKey`, but an absent key is a result rather than a problem. */
async function findKey(
  backend: Backend,
  key: Key,
): Promise<ApiResult<{ readonly detail?: KeyDetail }>> {
  const response = await getKey(backend, key);
  if (response.ok) return { ok: true, value: { detail: response.value } };
  return response.problem.type === 'key-not-found' ? { ok: true, value: {} } : response;
}

function KeyPage({ name }: { readonly name: Key }) {
  const backend = useBackend();
  const [isUnfolded, setUnfolded] = useState(false);
  const { version, run, stale } = useAddressQuery();
  const { value: now, problem } = useRequest(
    ['key', name],
    () => findKey(backend, name),
    POLL_INTERVAL_MS,
  );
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
  const isCounter = now?.detail?.kind === 'counter';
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
  const writerOf = (entry: KeyVersion) =>
    newest?.writes?.find(({ etag }) => etag === entry.etag)?.worker ??
    writerAfter(entry.version, [rows[rows.indexOf(entry) + 1]?.version ?? {}]);
  const isComparable = comparableIn(rows);
  const listedCount = Math.max(LISTED_AT_FIRST, shown.findIndex(({ etag }) => etag === chosen) + 1);
  const isFolded = !isUnfolded && !isStaleOnly && shown.length > listedCount;
  return (
    <Page title={name} section="Keys">
      <RetryNotice problem={problem} />
      <KeyNow name={name} now={now} updates={newest?.updates}>
        <Link href={runsAddress({ read: name })}>Runs that read it</Link>
        <Link href={runsAddress({ wrote: name })}>Runs that wrote it</Link>
        {now !== undefined && <KeyActions name={name} detail={now.detail} />}
      </KeyNow>
      {newest !== undefined && now !== undefined && (
        <KeyPicture history={newest} detail={now.detail} chosen={chosen} />
      )}
      <div className={styles['columns']}>
        <section className={page['stack']} aria-label="Versions">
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
              The version you came for is not among these: it is older, newer, or never reached the
              store in that form.{' '}
              <Link href={runsAddress({ read: `${name}@${chosen}` })}>Runs that got it</Link>
            </Notice>
          )}
          <ol className={page['stack']}>
            {shown.slice(0, isFolded ? listedCount : undefined).map((entry) => (
              <VersionCard
                key={identityOf(entry)}
                name={name}
                entry={entry}
                replacedAt={replacedAt.get(entry.etag)}
                isMerged={mergedTags.has(entry.etag)}
                isCounter={isCounter && mergedTags.has(entry.etag)}
                writer={writerOf(entry)}
                isComparable={isComparable(entry.at)}
                isChosen={entry.etag === chosen}
                isStaleOnly={isStaleOnly}
              />
            ))}
          </ol>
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
        {now?.detail !== undefined && <Replicas name={name} isCounter={isCounter} />}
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
