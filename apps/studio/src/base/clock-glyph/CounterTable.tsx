/**
 * A counter's vector, which says which merges a copy has, above its shares, which say how much each added.
 */
import type { VersionVector } from '@stormglass/contract';
import type { Share } from './counter-shares.ts';
import { Shares } from './Shares.tsx';
import { Vector } from './Vector.tsx';
import styles from './VersionTable.module.css';

interface CounterTableProps {
  readonly name: string;
  readonly version: VersionVector;
  readonly shares: readonly Share[];
}

export function CounterTable({ name, version, shares }: CounterTableProps) {
  return (
    <div className={styles['counter']} role="group" aria-label={`The counter ${name}`}>
      <b>Vector</b> <Vector version={version} />
      <b>Shares</b> <Shares shares={shares} />
      <p>
        The vector says which merges a copy has. Each writer adds only to its own share, so no merge
        is lost, and none is counted twice.
      </p>
    </div>
  );
}
