/** Runs that each read a key and put it: stacks of those that read the same, and two compared. */
import type { VersionVector } from '@stormglass/contract';
import { compareClocks, writerAfter } from '@stormglass/core';
import { Fragment } from 'react';
import type { Caption } from '../clock-glyph/vector-order.ts';
import { Mark } from '../ui/Mark.tsx';
import { capital } from '../text/phrases.ts';
import { CacheCard, ComparisonCard, Figure } from '../caches-and-store/Cards.tsx';
import { raceCaption } from '../caches-and-store/verdict.ts';
import { RunBadge } from './Tags.tsx';
import styles from './Race.module.css';

/** A run's read of a key, and its put. */
export interface Update {
  readonly name: string;
  readonly worker: string | undefined;
  readonly read: string;
  readonly wrote: string;
  readonly readVersion: VersionVector;
  readonly version: VersionVector;
}

const clockOf = (version: VersionVector) => new Map(Object.entries(version));
export const writeOf = ({ version, readVersion }: Update) => ({
  version,
  writer: writerAfter(version, [readVersion]),
});

function captionOn(a: Update, b: Update): Caption | undefined {
  const hasSeen = (reader: Update, writer: Update) =>
    ['before', 'same'].includes(
      compareClocks(clockOf(writer.version), clockOf(reader.readVersion)),
    );
  const [first, second] = hasSeen(a, b) ? [b, a] : [a, b];
  return hasSeen(second, first)
    ? { tone: 'good', title: 'In order', text: `${second.name} saw the put of ${first.name}.` }
    : raceCaption(a, b);
}

/** A class has many concurrent writers, whose entries would take the room of the names and of the store. */
const ENTRIES_MAX = 5;

/** The writers whose entries are equal in two wide vectors. They do not affect the verdict. */
function equalWritersOf(a: VersionVector, b: VersionVector): string[] {
  const equal = Object.keys(a).filter((writer) => a[writer] === b[writer]);
  const width = Object.keys({ ...a, ...b }).length;
  return width > ENTRIES_MAX && equal.length < width ? equal : [];
}

interface UpdateCardsProps {
  /** One or two. */
  readonly updates: readonly Update[];
  readonly hasBadges?: boolean;
  readonly hidesReads?: boolean | undefined;
}

/** For the caches' floor. The cards' anchors are `cache-0` and `cache-1`. */
export function UpdateCards({ updates, hasBadges, hidesReads }: UpdateCardsProps) {
  const [first, second] = updates;
  const equal = first && second ? equalWritersOf(first.version, second.version) : [];
  const rows = updates.map((update, at) => ({
    ...writeOf(update),
    version: Object.fromEntries(
      Object.entries(update.version).filter(([writer]) => !equal.includes(writer)),
    ),
    name: update.name,
    ...(hasBadges
      ? { badge: <RunBadge index={at} name={update.name} /> }
      : { label: capital(update.name) }),
    value: <Figure value={update.wrote} />,
  }));
  const verdict = first && second && captionOn(first, second);
  const caption =
    verdict && equal.length > 0
      ? { ...verdict, text: `${verdict.text} Equal entries are left out.` }
      : verdict;
  // The table has the vectors of two puts. A lone one keeps its vector in its card.
  return updates.map((update, at) => (
    <Fragment key={at}>
      {at === 1 && <ComparisonCard comparison={{ rows, caption }} />}
      <CacheCard
        worker={update.worker ?? 'a worker'}
        anchor={`${at}`}
        rows={[
          {
            label: 'put',
            value: update.wrote,
            version: second ? undefined : writeOf(update),
          },
          ...(hidesReads ? [] : [{ label: 'got', value: update.read }]),
        ]}
      >
        {hasBadges && <RunBadge index={at} name={update.name} />}
      </CacheCard>
    </Fragment>
  ));
}

export interface Stack {
  readonly id: string;
  /** The value that its runs read, and the one that the first of them put. Else `to` names the stack. */
  readonly from?: string | undefined;
  readonly to: string;
  readonly members: readonly { readonly name: string; readonly status: string }[];
}

interface StacksProps {
  readonly stacks: readonly Stack[];
  readonly chosen: string | undefined;
  readonly onChoose: (id: string) => void;
  /** Those whose stacks had no room. They stand in one line. */
  readonly rest?: Stack['members'] | undefined;
}

/** The names of a column. A larger stack gets wider. */
const COLUMN_NAMES = 3;
const COLUMNS_MAX = 7;
const REST_MAX = 7;

/** The last place counts those without room. */
const within = (members: Stack['members'], places: number): Stack['members'] =>
  members.length <= places
    ? members
    : [
        ...members.slice(0, places - 1),
        { name: `${members.length - places + 1} more`, status: '' },
      ];

const Members = ({ members, isLow }: Pick<Stack, 'members'> & { readonly isLow: boolean }) =>
  members.map(({ name, status }, at) => (
    <li key={at} data-status={status}>
      {status === 'counted' && <Mark kind="write" />}
      {status === 'lost' && <Mark kind="lost" />}
      <span className="ellipsis" title={name}>
        {name}
      </span>{' '}
      <small className={status === 'counted' && !isLow ? undefined : 'visually-hidden'}>
        {status}
      </small>
    </li>
  ));

/** For the store's floor. A stack's anchor is `stack-<id>`. */
export function Stacks({ stacks, chosen, onChoose, rest = [] }: StacksProps) {
  const isLow = stacks.length > 6 && stacks.every(({ members }) => members.length === 1);
  // The line of the rest takes the room of one row.
  const rows = COLUMN_NAMES - (rest.length > 0 ? 1 : 0);
  return (
    <ol aria-label="Stacks" className={styles['stacks']} data-low={isLow || undefined}>
      {stacks.map(({ id, from, to, members }) => {
        const columns = Math.min(
          COLUMNS_MAX,
          Math.max(1, Math.ceil((members.length - 1) / COLUMN_NAMES)),
        );
        return (
          <li
            key={id}
            style={{ flexGrow: columns }}
            data-anchor={`stack-${id}`}
            data-lost={members.some(({ status }) => status === 'lost') || undefined}
          >
            <button
              type="button"
              aria-pressed={id === chosen}
              title={from && `${from} → ${to}`}
              onClick={() => onChoose(id)}
            >
              {from !== undefined && `${from} → `}
              <b>{to}</b>
            </button>
            <ul style={{ gridTemplateColumns: `repeat(${columns}, auto)` }}>
              <Members members={within(members, 1 + columns * rows)} isLow={isLow} />
            </ul>
          </li>
        );
      })}
      {rest.length > 0 && (
        <li data-rest>
          <ul aria-label="In other stacks">
            <Members members={within(rest, REST_MAX)} isLow />
          </ul>
        </li>
      )}
    </ol>
  );
}
