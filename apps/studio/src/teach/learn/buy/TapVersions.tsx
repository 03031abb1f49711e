/** The versions that some taps wrote, in columns. */
import type { Tap } from '@stormglass/contract';
import { writerAfter } from '@stormglass/core';
import type { ReactNode } from 'react';
import { VersionColumns } from '../../../base/clock-glyph/VersionColumns.tsx';

interface TapVersionsProps {
  readonly taps: readonly Tap[];
  readonly labelOf: (tap: Tap) => ReactNode;
  /** Also the values, and the version that all of them read if there is one. */
  readonly isDetailed?: boolean;
}

export function TapVersions({ taps, labelOf, isDetailed = false }: TapVersionsProps) {
  const [first] = taps;
  if (taps.every(({ version }) => version === undefined)) return null;
  const isShared = new Set(taps.map((tap) => JSON.stringify(tap.readVersion))).size === 1;
  const read = { label: 'Read', rows: [{ version: first?.readVersion ?? {}, value: first?.read }] };
  const written = taps.map((tap) => {
    const { version = {}, readVersion = {}, wrote } = tap;
    const writer = writerAfter(version, [readVersion]);
    return {
      label: labelOf(tap),
      rows: [{ version, writer, value: isDetailed ? wrote : undefined }],
    };
  });
  return (
    <VersionColumns
      title="Versions of the stock"
      groups={isDetailed && isShared ? [read, ...written] : written}
    />
  );
}
