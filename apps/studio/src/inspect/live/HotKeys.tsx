/** The most read keys, and the newest versions of one: their vectors, their order, and who holds which. */
import type { TrafficKey, TrafficVersion } from '@stormglass/contract';
import { writerName, writerPartsOf } from '@stormglass/core';
import { useState } from 'react';
import { Link } from 'wouter';
import { keyAddress, lessonAddress, workerAddress } from '../../base/address/addresses.ts';
import { barTabs } from '../../base/bar/Bar.tsx';
import { Version, withPrimes, WriteName } from '../../base/clock-glyph/Version.tsx';
import { VersionColumns, type VersionRow } from '../../base/clock-glyph/VersionColumns.tsx';
import { StudioLink } from '../../base/page/TopBar.tsx';
import { shortValue } from '../../base/text/short-value.ts';
import { Select } from '../../base/ui/Select.tsx';
import { withBreaks } from '../../base/ui/with-breaks.tsx';
import { FigureLink } from './FigureLink.tsx';
import { type Counted, runsOf, tracedRateText } from './figures.ts';
import { cachesOf, groupsOf, ruleOf, storeText } from './key-versions.ts';
import styles from './HotKeys.module.css';
import live from './Live.module.css';

/** The characters of the keys that stand as tabs. The list has all keys. */
const TABS_LENGTH_MAX = 46;
const TABS_MAX = 3;
/** A longer vector takes the room of what a write had read. */
const ENTRIES_BESIDE_READ_MAX = 7;

const isCrowded = ({ versions = [] }: TrafficKey): boolean =>
  versions.some(({ version }) => Object.keys(version).length > ENTRIES_BESIDE_READ_MAX);

function Holds({ holds }: { readonly holds: boolean | undefined }) {
  if (holds === undefined) return <span title="It did not answer">?</span>;
  return holds && <span className={styles['holds']} role="img" aria-label="holds it" />;
}

function rowOf(
  key: TrafficKey,
  one: TrafficVersion,
  caches: ReturnType<typeof cachesOf>,
): VersionRow {
  const { version, preview, write, stored } = one;
  const read = isCrowded(key) ? undefined : write?.read?.preview;
  return {
    version,
    writer: write?.worker,
    value: preview !== undefined && <span title={preview}>{shortValue(preview)}</span>,
    name: write && (
      <Link href={keyAddress(key.key, write.etag)}>
        <WriteName version={version} writer={write.worker} />
      </Link>
    ),
    note: write && (
      <>
        {read !== undefined && (
          <span className={styles['read']} title={read}>
            read {shortValue(read)}
          </span>
        )}{' '}
        {write.lost === true && <span className={styles['lost']}>lost</span>}
      </>
    ),
    cells: [
      <Holds key="" holds={key.silentStore === true ? undefined : stored} />,
      ...caches.map(({ worker, isSilent }) => (
        <Holds key={worker} holds={isSilent ? undefined : one.caches.includes(worker)} />
      )),
    ],
  };
}

function Holder({
  name,
  held,
}: {
  readonly name: string;
  readonly held: readonly TrafficVersion[];
}) {
  if (held.length === 0) return null;
  return (
    <>
      <dt>{name} holds</dt>
      <dd>
        {held.map(({ version, write }, at) =>
          write ? (
            <WriteName key={at} version={version} writer={write.worker} />
          ) : (
            <Version key={at} version={version} />
          ),
        )}
      </dd>
    </>
  );
}

function Versions({ traffic, of }: { readonly traffic: Counted; readonly of: TrafficKey }) {
  const { key, versions = [] } = of;
  const groups = groupsOf(versions);
  const caches = cachesOf(traffic, of);
  const primed = versions
    .flatMap(({ version }) => Object.keys(version))
    .toSorted()
    .find((writer) => (writerPartsOf(writer)?.slot ?? 1) > 1);
  const behind = caches.filter((cache) => cache.behind > 0);
  return (
    <div
      className={styles['versions']}
      data-crowded={isCrowded(of)}
      data-testid={`live-key-${key}`}
    >
      {versions.length > 0 && (
        <VersionColumns
          title={`The newest versions of ${key}`}
          isWide
          groups={groups.map(({ title, detail, order, versions: own }) => ({
            order,
            label: (
              <span className={styles['order']}>
                <b>{title}</b> {detail}
              </span>
            ),
            rows: own.map((one) => rowOf(of, one, caches)),
          }))}
          extra={{
            title: 'Who holds it',
            columns: [
              'Store',
              ...caches.map(({ worker }) => (
                <FigureLink
                  key={worker}
                  figure={{ text: `Cache ${worker}`, href: workerAddress(worker) }}
                />
              )),
            ],
          }}
        />
      )}
      <dl className={styles['holders']}>
        <Holder name="Store" held={versions.filter(({ stored }) => stored)} />
        {caches.map(({ worker }) => (
          <Holder
            key={worker}
            name={`Cache ${worker}`}
            held={versions.filter((one) => one.caches.includes(worker))}
          />
        ))}
      </dl>
      <p>
        {storeText(of) ?? ruleOf(groups)}
        {behind.map((cache) => ` Cache ${cache.worker} is ${cache.behind} behind.`)}{' '}
        {primed !== undefined && (
          <>
            <code>{withPrimes(writerName(primed))}</code> is worker {writerPartsOf(primed)?.worker}{' '}
            too: it counts there when two of its own writes are concurrent.{' '}
          </>
        )}
        <StudioLink href={lessonAddress('before-after-or-concurrent')}>
          Lesson on vectors
        </StudioLink>
        {' · '}
        <Link href={keyAddress(key)}>All versions</Link>
        {' · '}
        <Link href={runsOf(traffic, { read: key })}>Its readers</Link>
      </p>
    </div>
  );
}

/** The first keys, as far as they fit, and always the shown one. */
function tabsOf(keys: readonly TrafficKey[], shown: TrafficKey): readonly TrafficKey[] {
  let length = shown.key.length;
  const others = keys
    .filter((one) => one !== shown)
    .slice(0, TABS_MAX - 1)
    .filter(({ key }) => (length += key.length) <= TABS_LENGTH_MAX);
  return keys.filter((one) => one === shown || others.includes(one));
}

/** @param about the key that is shown until somebody chooses one */
export function HotKeys({
  traffic,
  about,
}: {
  readonly traffic: Counted;
  readonly about: string | undefined;
}) {
  const { keys } = traffic;
  const [chosen, choose] = useState<string>();
  const shown =
    [chosen, about].flatMap((name) => keys.find(({ key }) => key === name) ?? [])[0] ?? keys[0];
  const rateOf = ({ readsPerSecond }: TrafficKey) => `${tracedRateText(traffic, readsPerSecond)}/s`;
  return (
    <section className={`${live['panel']} ${live['keys']}`} aria-label="Hottest keys" data-region>
      <header className={styles['head']}>
        <h2>Hottest keys</h2>
        {shown !== undefined && (
          <div className={`${barTabs} ${styles['tabs']}`}>
            {tabsOf(keys, shown).map((one) => (
              <button
                key={one.key}
                type="button"
                aria-pressed={one === shown}
                onClick={() => choose(one.key)}
              >
                <code>{withBreaks(one.key)}</code>{' '}
                <small title="Reads a second">{rateOf(one)}</small>
              </button>
            ))}
          </div>
        )}
        {keys.length > 1 && (
          <Select
            label="Key"
            isLabelHidden
            size="small"
            choices={keys.map((one) => ({
              id: one.key,
              label: one.key,
              description: `${rateOf(one)} read`,
            }))}
            value={shown?.key ?? ''}
            valueText={`Top ${keys.length}`}
            onChange={choose}
          />
        )}
      </header>
      {shown === undefined ? (
        <p className={live['nothing']}>
          {traffic.judged === 0
            ? 'Only a traced run tells which keys it read.'
            : 'No counted run has read a key.'}
        </p>
      ) : (
        <Versions traffic={traffic} of={shown} />
      )}
    </section>
  );
}
