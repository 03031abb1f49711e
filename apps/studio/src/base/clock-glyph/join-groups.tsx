/** The rows of a comparison and a join: siblings, their join, and the put that read them. */
import { namesText } from '../text/phrases.ts';
import { countIn, countTextOf } from './vector-columns.ts';
import {
  type Caption,
  captionOf,
  coversVector,
  entriesAhead,
  joinOf,
  type NamedVersion,
  subjectOf,
} from './vector-order.ts';
import type { VersionGroup, VersionRow } from './VersionTable.tsx';
import styles from './VersionTable.module.css';

export type NamedRow = VersionRow & NamedVersion;

export interface Comparison {
  readonly rows: readonly NamedRow[];
  /** Replaces the words that follow from the rows, where the story knows more, such as what was read. */
  readonly caption?: Caption | undefined;
  /** Who has read all the rows as siblings. With it, their join follows. */
  readonly reader?: string | undefined;
  /** The worker whose cache holds that join. */
  readonly holder?: string | undefined;
  /** The reader's put. */
  readonly put?: NamedRow | undefined;
}

export const Lost = () => <b className={styles['lost']}>lost</b>;

const NAMES_LENGTH_MAX = 12;

function putCaption({ name, version }: NamedRow, join: NamedVersion['version'], all: string) {
  if (!coversVector(version, join))
    return captionOf([
      { name: 'the join', version: join },
      { name, version },
    ]);
  const raised = entriesAhead(version, join);
  const [only] = raised;
  const before = only && countTextOf(only.writer, countIn(join, only));
  return {
    title: `${subjectOf(name)} covers ${all}`,
    text:
      only && raised.length === 1
        ? `It raises ${only.name} from ${before} to ${only.countText}.`
        : 'It is behind in no column.',
    tone: 'good' as const,
  };
}

export function joinGroupsOf({ rows, caption, reader, holder, put }: Comparison): VersionGroup[] {
  const compared: VersionGroup = { rows, kind: 'compared', caption: caption ?? captionOf(rows) };
  if (reader === undefined) return [compared];
  const version = joinOf(rows.map((row) => row.version));
  const isPair = rows.length === 2;
  const names = namesText([...new Set(rows.map(({ name }) => name))]);
  const isNamed = isPair && rows[0]?.name !== rows[1]?.name && names.length <= NAMES_LENGTH_MAX;
  const join: VersionGroup = {
    kind: 'join',
    rows: [{ version, holder, label: isNamed ? `${names}, joined` : 'Joined' }],
    caption: {
      title: 'Join',
      text: `Each column takes the ${isPair ? 'larger' : 'largest'}. This is what ${reader} read.`,
    },
  };
  if (put === undefined) return [compared, join];
  const all = isPair ? 'both' : `all ${rows.length}`;
  return [compared, join, { kind: 'put', rows: [put], caption: putCaption(put, version, all) }];
}
