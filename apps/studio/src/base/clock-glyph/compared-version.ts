/** A version with what a screen compares it to, which decides the entries that it shows. Pure. */
import type { VersionVector } from '@stormglass/contract';
import { ownPartOf, type VersionParts, versionPartsOf, versionText } from '@stormglass/core';

export interface ComparedVersion {
  readonly version: VersionVector;
  /** The versions beside it. Entries that all of them share are left out. */
  readonly among?: readonly VersionVector[] | undefined;
  /** For a write, the version before it. The write shows only the entries that it has added. */
  readonly before?: VersionVector | undefined;
}

const argumentsOf = ({ version, among, before }: ComparedVersion): Parameters<typeof versionText> =>
  before === undefined ? [version, among] : [ownPartOf(version, before)];

export const shownPartsOf = (compared: ComparedVersion): VersionParts =>
  versionPartsOf(...argumentsOf(compared));

export const shownText = (compared: ComparedVersion): string =>
  versionText(...argumentsOf(compared));

/** One of several concurrent values, which shows only the entry of its writer. */
export const siblingVersionOf = ({
  version,
  writer,
}: {
  readonly version: VersionVector;
  readonly writer: string;
}): ComparedVersion => ({ version, before: { ...version, [writer]: 0 } });
