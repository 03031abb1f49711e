/** The versions of a run's reads and writes: as chips, or as labels where a row has little room. */
import type { Timeline } from '@stormglass/contract';
import type { ShownVersion } from '@stormglass/core';
import { VectorChips } from '../../clock-glyph/VectorChips.tsx';
import { withPrimes } from '../../clock-glyph/Version.tsx';
import type { Access } from './node-accesses.ts';
import { labelOfVersion, vectorsInRun, versionsOfAccess } from './access-versions.ts';
import styles from '../../clock-glyph/Version.module.css';

interface AccessVersionsProps {
  readonly access: Access;
  readonly timeline: Timeline | undefined;
}

export const AccessVersions = ({ access, timeline }: AccessVersionsProps) =>
  versionsOfAccess(access, timeline).map((shown, at) => (
    <span key={at} className={styles['version']} data-testid="version">
      {withPrimes(labelOfVersion(timeline, access.key, shown) ?? '')}
    </span>
  ));

interface RunChipsProps {
  readonly timeline: Timeline | undefined;
  readonly name: string;
  readonly shown: ShownVersion;
  readonly isUntitled?: boolean;
}

export function RunChips({ timeline, name, shown, isUntitled = false }: RunChipsProps) {
  // Before the trace is loaded, a version has nothing to be compared with.
  const vectors = timeline && vectorsInRun(timeline, name);
  return <VectorChips {...shown} vectors={vectors} size="small" isUntitled={isUntitled} />;
}
