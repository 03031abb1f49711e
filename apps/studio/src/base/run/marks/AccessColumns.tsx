/** The version of a read or a write in full, beside the versions that it is compared with. */
import type { Timeline } from '@stormglass/contract';
import { legendOf } from '../../clock-glyph/clock-entries.ts';
import { Version, WriteName } from '../../clock-glyph/Version.tsx';
import { VersionColumns, type VersionGroup } from '../../clock-glyph/VersionColumns.tsx';
import type { Access } from './node-accesses.ts';
import { versionsOfAccess } from './access-versions.ts';

interface AccessColumnsProps {
  readonly access: Access;
  readonly timeline?: Timeline | undefined;
}

export function AccessColumns({ access, timeline }: AccessColumnsProps) {
  const own = versionsOfAccess(access, timeline);
  const [first] = own;
  if (first === undefined) return null;
  const isRead = access.kind === 'cache.read';
  const other = (isRead ? access.required : access.before) ?? {};
  const isCompared = Object.keys(other).length > 0;
  const rows = own.map((shown) => ({ ...shown, name: <WriteName {...shown} /> }));
  const groups: VersionGroup[] = [
    ...(isCompared ? [{ label: isRead ? 'Required' : 'Cached', rows: [{ version: other }] }] : []),
    own.length > 1
      ? { label: <b>Concurrent</b>, order: 'concurrent', rows }
      : { label: isRead ? 'Read' : 'Written', rows },
  ];
  const legend = legendOf([...(isCompared ? [other] : []), ...own.map(({ version }) => version)]);
  return (
    <>
      {isCompared || own.length > 1 ? (
        <VersionColumns title={`Versions of ${access.key}`} groups={groups} />
      ) : (
        <p>
          Version <Version {...first} />
        </p>
      )}
      {legend !== '' && <p>{legend}</p>}
    </>
  );
}
