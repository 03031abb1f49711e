/** The versions that some taps wrote: in columns, or by their names where the columns have no room. */
import type { Tap } from '@stormglass/contract';
import { writerAfter } from '@stormglass/core';
import type { ReactNode } from 'react';
import { WriteName } from '../../../base/clock-glyph/Version.tsx';
import { VersionColumns } from '../../../base/clock-glyph/VersionColumns.tsx';
import styles from './Buy.module.css';

interface TapVersionsProps {
  readonly taps: readonly Tap[];
  readonly labelOf: (tap: Tap) => ReactNode;
}

export const columnCountOf = (taps: readonly Tap[]): number =>
  new Set(taps.flatMap(({ version = {} }) => Object.keys(version))).size;

const writeOf = ({ version = {}, readVersion = {} }: Tap) => ({
  version,
  writer: writerAfter(version, [readVersion]),
});

/** With `isDetailed`, also the values, and the version that all of them read if there is one. */
export function TapColumns(props: TapVersionsProps & { readonly isDetailed?: boolean }) {
  const { taps, labelOf, isDetailed = false } = props;
  const [first] = taps;
  const isShared = new Set(taps.map((tap) => JSON.stringify(tap.readVersion))).size === 1;
  const read = { label: 'Read', rows: [{ version: first?.readVersion ?? {}, value: first?.read }] };
  const written = taps.map((tap) => ({
    label: labelOf(tap),
    rows: [{ ...writeOf(tap), value: isDetailed ? tap.wrote : undefined }],
  }));
  return (
    <VersionColumns
      title="Versions of the stock"
      groups={isDetailed && isShared ? [read, ...written] : written}
    />
  );
}

export function TapNames({ taps, labelOf }: TapVersionsProps) {
  return (
    <dl className={styles['names']}>
      {taps.map((tap, at) => (
        <div key={at}>
          <dt>{labelOf(tap)}</dt>
          <dd>
            <WriteName {...writeOf(tap)} />
          </dd>
        </div>
      ))}
    </dl>
  );
}
