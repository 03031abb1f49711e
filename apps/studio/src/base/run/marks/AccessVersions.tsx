/** The versions of a run's reads and writes: as vectors, or as labels where a node has little room. */
import type { ShownVersion } from '@stormglass/core';
import { FittedVector } from '../../clock-glyph/FittedVector.tsx';
import { labelOfVersion, versionsOfAccess } from './access-versions.ts';
import type { Access } from './node-accesses.ts';
import styles from './NodeParts.module.css';

/** The entries for which a row of a list has room. */
const ENTRIES_MAX = 3;

export const AccessVersions = ({ access }: { readonly access: Access }) =>
  versionsOfAccess(access).length > 0 && (
    <span className={styles['version']} data-testid="version-label">
      {labelOfVersion(access.version)}
    </span>
  );

/** A vector in a sentence, or in a row of a list. */
export const InlineVector = ({ version, writer }: ShownVersion) => (
  <FittedVector version={version} writer={writer} entriesMax={ENTRIES_MAX} isInline />
);
