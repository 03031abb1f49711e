/** The rows of Live's panel: a join with its siblings and its put, or else the key's newest writes. */
import type { TrafficJoin, TrafficKey, TrafficVersion } from '@stormglass/contract';
import { keyAddress } from '../../base/address/addresses.ts';
import { joinGroupsOf, Lost, type NamedRow } from '../../base/clock-glyph/join-groups.tsx';
import { captionOf } from '../../base/clock-glyph/vector-order.ts';
import type { VersionGroup } from '../../base/clock-glyph/VersionTable.tsx';
import { ShortValue } from '../../base/dag-picture/run-floors.tsx';
import { RunBadge } from '../../base/step-picture/Tags.tsx';
import { FigureLink } from './FigureLink.tsx';
import { groupsOf } from './key-versions.ts';

function lettered(index: number) {
  const name = String.fromCodePoint(65 + index);
  return { name, badge: <RunBadge index={index} name={name} /> };
}

const valueOf = (preview: string | undefined) => preview && <ShortValue preview={preview} />;

/** In the order in which they were written. */
export const siblingsOf = ({ values }: TrafficJoin): TrafficJoin['values'] =>
  values.toSorted((a, b) => a.timestamp - b.timestamp);

function groupsOfJoin(join: TrafficJoin): VersionGroup[] {
  const { put } = join;
  const rows = siblingsOf(join).map(({ version, writer, preview, lost }, at) => ({
    ...lettered(at),
    version,
    writer,
    value: valueOf(preview),
    note: lost === true && <Lost />,
  }));
  const reader = lettered(rows.length);
  return joinGroupsOf({
    rows,
    reader: reader.name,
    put: { ...reader, version: put.version, writer: put.worker, value: valueOf(put.preview) },
  });
}

function groupsOfWrites(key: string, versions: readonly TrafficVersion[]): VersionGroup[] {
  const groups = groupsOf(versions);
  const all = groups.flatMap((group) => group.versions);
  const rowOf = (listed: TrafficVersion): NamedRow => {
    const { version, preview, write } = listed;
    return {
      ...lettered(all.indexOf(listed)),
      version,
      writer: write?.worker,
      value: preview !== undefined && (
        <FigureLink figure={{ text: preview, href: write && keyAddress(key, write.etag) }}>
          <ShortValue preview={preview} />
        </FigureLink>
      ),
      note: write?.lost === true && <Lost />,
    };
  };
  // A verdict is about a pair, so a sequence of writes has one for its newest two.
  return groups.flatMap(({ order, versions: listed }): VersionGroup[] => {
    const rows = listed.map(rowOf);
    if (rows.length < 2) return [{ rows }];
    const compared = order === 'concurrent' ? rows : rows.slice(-2);
    const earlier = rows.slice(0, -compared.length);
    return [
      ...(earlier.length > 0 ? [{ rows: earlier }] : []),
      { rows: compared, kind: 'compared', caption: captionOf(compared) },
    ];
  });
}

export const versionGroupsOf = ({ key, join, versions = [] }: TrafficKey): VersionGroup[] =>
  join === undefined ? groupsOfWrites(key, versions) : groupsOfJoin(join);
