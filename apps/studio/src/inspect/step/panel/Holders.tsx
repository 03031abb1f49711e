/** Tables of the version that each place holds at this step, for one key and for all keys. */
import { heldAt, type Holding, THIS_RUN, type Timeline } from '@stormglass/contract';
import { useDeferredValue, useMemo } from 'react';
import { machinesOf } from '../lanes/lane-layout.ts';
import { type EventScene, type Scene, stepNumber } from '../scene.ts';
import { type VersionRow, VersionTable } from '../../../base/clock-glyph/VersionTable.tsx';
import { labelOfVersion } from '../../../base/run/marks/access-versions.ts';
import styles from './Panel.module.css';

const KEYS_LISTED_MAX = 100;
const VALUE_LENGTH_MAX = 12;

function standingText({ standing, untilStep }: Holding, scene?: EventScene): string {
  const word = standing === 'concurrent' ? 'has a part' : standing;
  return untilStep === undefined || scene === undefined
    ? word
    : `${word} until step ${stepNumber(scene, untilStep)}`;
}

const shortPreviewOf = ({ preview }: Holding): string | undefined =>
  preview !== undefined && preview.length <= VALUE_LENGTH_MAX ? preview : undefined;

const useMachines = (timeline: Timeline) => useMemo(() => machinesOf(timeline), [timeline]);

/** A key has one owner among the storage nodes, which are called `s1`, `s2` and so on. */
const ownerIn = (held: ReadonlyMap<string, Holding>): string =>
  held.keys().find((place) => place.startsWith('s')) ?? '';

export function Holders({ scene, name }: { readonly scene: EventScene; readonly name: string }) {
  const { timeline, head } = scene;
  const { workers } = useMachines(timeline);
  const held = heldAt(timeline, name, head.step);
  const owner = ownerIn(held);
  const replicas = timeline.replicas.get(name);
  const places = [
    [THIS_RUN, THIS_RUN],
    ...workers.map((worker) => [worker, `cache ${worker}`]),
    ...(replicas?.map((node, at) => [node, `${at === 0 ? 'owner' : 'replica'} ${node}`]) ?? [
      [owner, `store ${owner}`],
    ]),
  ];
  const rowOf = (holding: Holding | undefined): VersionRow => {
    if (holding === undefined) return { details: ['unknown'] };
    return {
      version: holding.version,
      value: shortPreviewOf(holding),
      details: [
        <span key="standing" data-standing={holding.standing}>
          {standingText(holding, scene)}
        </span>,
      ],
    };
  };
  return (
    <div className={styles['holders']}>
      <VersionTable
        title={`Who has ${name}`}
        groups={places.map(([place = '', label]) => ({
          rows: [{ label, ...rowOf(held.get(place)) }],
        }))}
        headings={['State']}
        isList
      />
    </div>
  );
}

interface KeysTableProps {
  readonly scene: Scene;
  readonly keys: readonly string[];
  readonly onFollow: (key: string) => void;
}

export function KeysTable({ scene: { timeline, head, followed }, keys, onFollow }: KeysTableProps) {
  const { workers } = useMachines(timeline);
  const step = useDeferredValue(head.step);
  const rows = useMemo(
    () =>
      keys
        .slice(0, KEYS_LISTED_MAX)
        .map((key) => {
          const held = heldAt(timeline, key, step);
          const owner = timeline.replicas.get(key)?.[0] ?? ownerIn(held);
          const holdings = [THIS_RUN, ...workers, owner].map((place) => held.get(place));
          const cells = holdings.map((holding, at) => <HoldingCell key={at} holding={holding} />);
          return {
            key,
            cells,
            differs: holdings.some(
              (holding) => holding !== undefined && holding.standing !== 'newest',
            ),
          };
        })
        .toSorted((a, b) => Number(b.differs) - Number(a.differs)),
    [keys, timeline, step, workers],
  );
  if (keys.length === 0)
    return (
      <section>
        <p className={styles['why']}>This run touched no key.</p>
      </section>
    );
  return (
    <table className={styles['keys']}>
      {keys.length > rows.length && (
        <caption>The {rows.length} busiest keys. Follow finds the others.</caption>
      )}
      <thead>
        <tr>
          {[THIS_RUN, ...workers, 'store'].map((place) => (
            <th key={place} scope="col">
              {place}
            </th>
          ))}
        </tr>
      </thead>
      {rows.map(({ key, cells }) => (
        <tbody key={key} data-followed={key === followed || undefined}>
          <tr>
            <th scope="rowgroup" colSpan={cells.length}>
              <button
                type="button"
                className={styles['link']}
                title="Follow this key"
                aria-pressed={key === followed}
                onClick={() => onFollow(key)}
              >
                <code>{key}</code>
              </button>
            </th>
          </tr>
          <tr>{cells}</tr>
        </tbody>
      ))}
    </table>
  );
}

function HoldingCell({ holding }: { readonly holding: Holding | undefined }) {
  if (holding === undefined) return <td title="unknown">–</td>;
  const value = shortPreviewOf(holding);
  return (
    <td>
      {value !== undefined && <b>{value} </b>}
      <code>{labelOfVersion(holding.version)}</code>
      {holding.standing !== 'newest' && <small>{standingText(holding)}</small>}
    </td>
  );
}
