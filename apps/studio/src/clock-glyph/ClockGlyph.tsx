/**
 * A version, everywhere one is named: the inline form, and the whole table on hover or focus.
 */
import type { VersionVector } from '@stormglass/contract';
import { Button, Tooltip, TooltipTrigger } from 'react-aria-components';
import { ClockInline } from './ClockInline.tsx';
import { ClockTable } from './ClockTable.tsx';
import { clockWords } from './clock-entries.ts';
import styles from './ClockGlyph.module.css';

interface ClockGlyphProps {
  readonly version: VersionVector;
  /** The version that this one replaced. Entries that have grown are underlined. */
  readonly before?: VersionVector | undefined;
  /** The version that the table compares with; `referenceName` labels it. */
  readonly reference?: VersionVector | undefined;
  readonly referenceName?: string | undefined;
}

export function ClockGlyph({ version, before, reference, referenceName }: ClockGlyphProps) {
  return (
    <TooltipTrigger delay={250} closeDelay={80}>
      <Button className={styles['glyph'] ?? ''}>
        <ClockInline version={version} before={before} />
        <span className="visually-hidden">{clockWords(version)}</span>
      </Button>
      <Tooltip className={styles['tooltip'] ?? ''} offset={6}>
        <ClockTable
          version={version}
          reference={reference ?? before}
          referenceName={referenceName ?? 'before'}
        />
      </Tooltip>
    </TooltipTrigger>
  );
}
