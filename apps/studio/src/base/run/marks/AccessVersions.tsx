/** The version of a read or a write, or the names of the siblings that a read got. */
import type { Timeline } from '@stormglass/contract';
import { Version } from '../../clock-glyph/Version.tsx';
import type { Access } from './node-accesses.ts';
import { versionsOfAccess } from './access-versions.ts';

interface AccessVersionsProps {
  readonly access: Access;
  readonly timeline: Timeline | undefined;
}

/** The characters that a row of a node has for versions. */
const ROOM = 16;

export const AccessVersions = ({ access, timeline }: AccessVersionsProps) =>
  versionsOfAccess(access, timeline).map((shown, at, all) => (
    <Version key={at} {...shown} room={all.length > 1 ? 0 : ROOM} isUntitled />
  ));
