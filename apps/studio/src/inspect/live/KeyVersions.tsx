/** The panel that compares and joins versions of the followed key. Any hot key can be followed. */
import type { DagTraffic, TrafficKey } from '@stormglass/contract';
import { type ReactNode, useState } from 'react';
import { Link } from 'wouter';
import { keyAddress, lessonAddress, listedRunAddress } from '../../base/address/addresses.ts';
import { legendOf } from '../../base/clock-glyph/clock-entries.ts';
import { CounterTable } from '../../base/clock-glyph/CounterTable.tsx';
import { isTagged } from '../../base/clock-glyph/version-graph.ts';
import { versionsIn, VersionTable } from '../../base/clock-glyph/VersionTable.tsx';
import { StudioLink } from '../../base/page/TopBar.tsx';
import { Select } from '../../base/ui/Select.tsx';
import { type Counted, runsOf, tracedRateText } from './figures.ts';
import { prefixOf } from './key-versions.ts';
import { useCalm } from './use-calm.ts';
import { siblingsOf, versionGroupsOf } from './version-groups.tsx';
import styles from './Live.module.css';

const CHANGE_INTERVAL_MS = 4_000;

/** Step with the runs of the two siblings, and the run that read both. */
function stepAddressOf({ kind, dag }: DagTraffic, { key, join }: TrafficKey): string | undefined {
  const [first, second, ...more] = join ? siblingsOf(join) : [];
  if (first?.invocation === undefined || second?.invocation === undefined || more.length > 0)
    return undefined;
  const subject = kind === 'function' ? { function: dag } : { dag };
  const query = { t: 'live', key, with: first.invocation, reader: join?.put.invocation };
  return listedRunAddress({ ...subject, invocation: second.invocation }, query);
}

/** @param children the links, which stay in view if the panel has no room for its legend */
function Versions({
  shown,
  children,
}: {
  readonly shown: TrafficKey;
  readonly children: ReactNode;
}) {
  const { key, store } = shown;
  if (store?.shares !== undefined)
    return (
      <>
        <CounterTable name={key} version={store.version} shares={store.shares} />
        {children}
      </>
    );
  const groups = versionGroupsOf(shown);
  const versions = groups.flatMap(versionsIn);
  if (versions.length === 0)
    return (
      <>
        <p>No write of this key is known.</p>
        {children}
      </>
    );
  return (
    <>
      <VersionTable title={`The newest versions of ${key}`} groups={groups} />
      {children}
      <p data-legend>
        {versions.every(isTagged)
          ? 'These writes have a time (UTC), and no vector. The causal levels have vectors.'
          : `A worker numbers its writes of all keys, so counts have gaps. ${legendOf(versions)} A filled cell is the write’s own entry.`}
      </p>
    </>
  );
}

interface KeyVersionsProps {
  readonly traffic: Counted;
  readonly followed: TrafficKey;
  readonly onFollow: (key: string) => void;
}

export function KeyVersions({ traffic, followed, onFollow }: KeyVersionsProps) {
  const { key } = followed;
  const [isPointedAt, setPointedAt] = useState(false);
  const [hasFocus, setFocus] = useState(false);
  const isEmpty = (followed.versions ?? []).length === 0;
  const shown = useCalm(followed, `${key} ${isEmpty}`, CHANGE_INTERVAL_MS, isPointedAt || hasFocus);
  const stepAddress = stepAddressOf(traffic, shown);
  return (
    <section
      className={`${styles['panel']} ${styles['versions']}`}
      aria-label="Hottest keys"
      data-testid={`live-key-${key}`}
      data-region
      onPointerEnter={({ pointerType }) => setPointedAt(pointerType !== 'touch')}
      onPointerLeave={() => setPointedAt(false)}
    >
      <header>
        <h2>Versions of</h2>
        <span className={styles['key']} title={key}>
          <Select
            label="Key"
            isLabelHidden
            choices={traffic.keys.map((keyTraffic) => ({
              id: keyTraffic.key,
              label: keyTraffic.key,
              description: `${tracedRateText(traffic, keyTraffic.readsPerSecond)} reads a second`,
            }))}
            value={key}
            valueText={key.slice(prefixOf(traffic.keys).length)}
            onChange={onFollow}
          />
        </span>
        <Link href={keyAddress(key)} aria-label="All versions">
          All
        </Link>
      </header>
      <div
        className={styles['scrolled']}
        tabIndex={0}
        onFocus={() => setFocus(true)}
        onBlur={() => setFocus(false)}
      >
        <Versions shown={shown}>
          <p data-links>
            {stepAddress !== undefined && (
              <>
                <Link href={stepAddress}>Step through these runs</Link>
                {' · '}
              </>
            )}
            <Link href={runsOf(traffic, { read: key })}>Its readers</Link>
            {' · '}
            <StudioLink href={lessonAddress('before-after-or-concurrent')}>
              Lesson on vectors
            </StudioLink>
          </p>
        </Versions>
      </div>
    </section>
  );
}
