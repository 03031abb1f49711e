/**
 * The newest versions of the followed key, with their vectors and their order. Any hot key can be followed.
 */
import type { TrafficKey, TrafficVersion } from '@stormglass/contract';
import { Link } from 'wouter';
import { keyAddress, lessonAddress } from '../../base/address/addresses.ts';
import { VersionColumns, type VersionRow } from '../../base/clock-glyph/VersionColumns.tsx';
import { StudioLink } from '../../base/page/TopBar.tsx';
import { ShortValue } from '../../base/picture/run-floors.tsx';
import { Select } from '../../base/ui/Select.tsx';
import { FigureLink } from './FigureLink.tsx';
import { type Counted, runsOf, tracedRateText } from './figures.ts';
import { groupsOf, type OrderedGroup, prefixOf, vectorsOf } from './key-versions.ts';
import styles from './Live.module.css';

function rowOf(key: string, { version, preview, write }: TrafficVersion): VersionRow {
  const read = write?.read?.preview;
  return {
    version,
    writer: write?.worker,
    value: preview !== undefined && (
      <FigureLink figure={{ text: preview, href: write && keyAddress(key, write.etag) }}>
        <ShortValue preview={preview} />
      </FigureLink>
    ),
    note: write && (
      <>
        {read !== undefined && read.length <= READ_LENGTH_MAX && `read ${read}`}{' '}
        {write.lost === true && <b className={styles['lost']}>lost</b>}
      </>
    ),
  };
}

/** A longer value has no room beside the vector. The write's page has it. */
const READ_LENGTH_MAX = 8;

function captionOf({ order, versions: { length } }: OrderedGroup) {
  const [title, text] = {
    concurrent: [
      'Concurrent.',
      `Each is ahead in some column, so ${length === 2 ? 'neither saw the other' : 'none saw the others'}.`,
    ],
    ordered: ['In order.', 'No row is behind the one above in any column.'],
    timed: ['By timestamp.', 'The latest wins, whatever it saw. The causal levels have vectors.'],
  }[order];
  return length < 2 ? undefined : (
    <>
      <b>{title}</b> {text}
    </>
  );
}

interface KeyVersionsProps {
  readonly traffic: Counted;
  readonly followed: TrafficKey;
  readonly onFollow: (key: string) => void;
}

export function KeyVersions({ traffic, followed, onFollow }: KeyVersionsProps) {
  const { key, versions = [] } = followed;
  const groups = groupsOf(versions);
  const captioned = groups.findLast(({ order }) => order === 'concurrent') ?? groups.at(-1);
  return (
    <section
      className={`${styles['panel']} ${styles['versions']}`}
      aria-label="Hottest keys"
      data-testid={`live-key-${key}`}
      data-region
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
      <div className={styles['scrolled']}>
        {versions.length === 0 ? (
          <p>No write of this key is known.</p>
        ) : (
          <VersionColumns
            title={`The newest versions of ${key}`}
            isWide
            vectors={vectorsOf(followed)}
            groups={groups.map((group) => ({
              order: group.order === 'timed' ? undefined : group.order,
              caption: group === captioned ? captionOf(group) : undefined,
              rows: group.versions.map((version) => rowOf(key, version)),
            }))}
          />
        )}
        <p>
          <Link href={runsOf(traffic, { read: key })}>Its readers</Link>
          {' · '}
          <StudioLink href={lessonAddress('before-after-or-concurrent')}>
            Lesson on vectors
          </StudioLink>
        </p>
      </div>
    </section>
  );
}
