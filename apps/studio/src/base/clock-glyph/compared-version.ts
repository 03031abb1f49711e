/** A version with what a screen knows about it. Pure. */
import type { VersionVector } from '@stormglass/contract';
import { type ShownVersion, versionText, writerAfter } from '@stormglass/core';

export interface ComparedVersion extends ShownVersion {
  readonly among?: readonly VersionVector[] | undefined;
  /** For a write, the version before it. */
  readonly before?: VersionVector | undefined;
}

export const shownOf = ({ version, writer, before }: ComparedVersion): ShownVersion => ({
  version,
  writer: writer ?? (before && writerAfter(version, [before])),
});

export const shownText = ({ version }: ComparedVersion): string => versionText(version);

export const siblingVersionOf = ({ version, writer }: ShownVersion): ComparedVersion => ({
  version,
  writer,
});
