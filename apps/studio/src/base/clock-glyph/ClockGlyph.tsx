/**
 * A version that spells itself out on hover or focus.
 */
import type { VersionVector } from '@stormglass/contract';
import { Button, Tooltip, TooltipTrigger } from 'react-aria-components';
import { ClockTable } from './ClockTable.tsx';
import type { ComparedVersion } from './compared-version.ts';
import { Version } from './Version.tsx';
import styles from './ClockGlyph.module.css';

interface ClockGlyphProps extends ComparedVersion {
  /** The version that the table compares with; `referenceName` labels it. */
  readonly reference?: VersionVector | undefined;
  readonly referenceName?: string | undefined;
}

export function ClockGlyph({ version, among, before, reference, referenceName }: ClockGlyphProps) {
  return (
    <TooltipTrigger delay={250} closeDelay={80}>
      <Button className={styles['glyph'] ?? ''}>
        <span className="visually-hidden">version </span>
        <Version version={version} among={among} before={before} isUntitled />
      </Button>
      <Tooltip className={styles['tooltip'] ?? ''} offset={6}>
        <ClockTable version={version} />
        {(reference ?? before) !== undefined && (
          <ClockTable
            version={version}
            reference={reference ?? before}
            referenceName={referenceName}
          />
        )}
      </Tooltip>
    </TooltipTrigger>
  );
}
