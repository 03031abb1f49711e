/** A recorded step in the shared picture: its panes, over the caches and the store with the followed key. */
import type { Moment } from '@stormglass/contract';
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import { keyAddress } from '../../base/address/addresses.ts';
import { isSameVector, joinOf } from '../../base/clock-glyph/vector-order.ts';
import { CacheCard, ComparisonCard, StoreTile } from '../../base/caches-and-store/Cards.tsx';
import { excerptOf } from '../../base/caches-and-store/excerpt.ts';
import { Floors, Nothing } from '../../base/caches-and-store/Floors.tsx';
import type { Pipe } from '../../base/caches-and-store/Pipes.tsx';
import { markOnTrack } from './views.tsx';
import { isRuled } from './session/session-at.ts';
import type { Held, KeyState } from '../../base/caches-and-store/key-state.ts';
import { tableOf } from '../../base/step-picture/comparison-table.tsx';
import styles from './Step.module.css';

const CARDS_MAX = 4;
/** Beside a comparison. */
const ASIDE_CARDS_MAX = 2;
/** The entries for which a strip has room. */
const STRIP_ENTRIES_MAX = 2;
const byName = new Intl.Collator('en', { numeric: true }).compare;

interface StepPictureProps {
  /** Absent if the run touched no key. */
  readonly floors: KeyState | undefined;
  /** The event of the current step. */
  readonly head: Moment;
  readonly isLow: boolean;
  readonly followed: string | undefined;
  /** Makes the open rule, from the cards that stand beside it. */
  readonly rule: ((caches: ReactNode) => ReactNode) | undefined;
  readonly children: ReactNode;
}

export function StepPicture({ floors, head, isLow, followed, rule, children }: StepPictureProps) {
  const key = followed ?? '';
  const { caches = new Map<string, readonly Held[]>(), stored } = floors ?? {};
  const isStrips = !rule && (isLow || floors === undefined);
  const contrast = rule || isStrips ? undefined : floors?.comparison;
  const worker = 'worker' in head.record ? head.record.worker : undefined;
  const shownOf = ({ preview = '', version, writer, holder, siblings }: Held) => ({
    value: excerptOf(preview, undefined),
    whole: preview,
    version:
      Object.keys(version).length === 0
        ? undefined
        : {
            ...{ version, writer, holder, siblings },
            stored: holder === undefined || holder === 'store' ? undefined : stored?.version,
            ...(isStrips && { isInline: true, entriesMax: STRIP_ENTRIES_MAX }),
          },
  });
  // While the reader's cache holds just these siblings, the table is that cache's card.
  const joinedIn = caches
    .get(contrast?.read?.worker ?? '')
    ?.find(
      ({ holder, version }) =>
        holder && isSameVector(version, joinOf(contrast?.rows.map((row) => row.version) ?? [])),
    )?.holder;
  // The cache that reads is the rule's card, and one other has room beside it.
  const unfolded = rule && isRuled(head.record) ? worker : joinedIn;
  const all = [...caches.keys()].filter((name) => name !== unfolded);
  // The current worker has a card, and then those that hold the key.
  const rankOf = (name: string) => (name === worker ? 0 : caches.get(name)?.length ? 1 : 2);
  const workers = all
    .toSorted((a, b) => rankOf(a) - rankOf(b))
    .slice(0, rule ? 1 : contrast ? ASIDE_CARDS_MAX : CARDS_MAX)
    .toSorted(byName);
  const mark = head.key === key && worker !== undefined ? markOnTrack(head) : undefined;
  const pipes: Pipe[] = [
    ...(contrast ? workers.slice(-1) : workers).map((name) => ({
      from: `cache-${name}`,
      to: rule || contrast ? 'floor' : 'store',
    })),
    ...(rule ? [{ from: 'rule', to: 'floor' }] : []),
    ...(joinedIn === undefined ? [] : [{ from: 'comparison', to: 'store' }]),
    ...(mark
      ? [
          {
            from: 'current',
            to: contrast ? 'comparison' : `cache-${worker}`,
            kind: 'now',
            mark: rule || contrast ? undefined : mark,
          } as const,
        ]
      : []),
  ];
  const cards = workers.map((name) => {
    const held = caches.get(name) ?? [];
    // The table has the writes, so the cards beside it keep their copies.
    const rows = contrast
      ? held.slice(-1)
      : held.length > 2
        ? held.toSpliced(1, held.length - 2)
        : held;
    return (
      <CacheCard
        key={name}
        worker={name}
        isCurrent={name === worker && !contrast}
        empty="no copy seen"
        rows={rows.map((row) => ({ label: row.label ?? '', mark: row.mark, ...shownOf(row) }))}
      />
    );
  });
  const more = all.length > workers.length && (
    <Nothing>{all.length - workers.length} more in the lanes</Nothing>
  );
  return (
    <Floors
      className={contrast && styles['compared']}
      form={isStrips ? 'strips' : 'wide'}
      pipes={pipes}
      caches={
        rule ? (
          rule(cards)
        ) : contrast ? (
          <>
            {workers.length > 0 && (
              <div className={styles['aside']}>
                {workers.length === 1 && <b>Caches</b>}
                {cards}
                {more}
              </div>
            )}
            <ComparisonCard
              anchor="comparison"
              comparison={{ ...tableOf(contrast, true), holder: joinedIn }}
              heading={
                <>
                  <b>{joinedIn === undefined ? 'Versions of' : `Cache of ${joinedIn}`}</b>{' '}
                  <code>{key}</code>
                </>
              }
            />
          </>
        ) : workers.length === 0 ? (
          <Nothing>{floors ? 'No cache has it yet.' : 'This run touched no key.'}</Nothing>
        ) : (
          <>
            {cards}
            {more}
          </>
        )
      }
      store={
        stored === undefined ? (
          <Nothing>
            {floors ? 'The trace does not show what it holds.' : 'Nothing went to the store.'}
          </Nothing>
        ) : (
          <StoreTile
            name={key}
            label={
              <Link href={keyAddress(key)}>
                <code>{key}</code>
              </Link>
            }
            tone={(stored.siblings ?? 0) > 1 ? 'bad' : undefined}
            note={stored.name && `from ${stored.name}`}
            {...shownOf(stored)}
          />
        )
      }
    >
      {children}
    </Floors>
  );
}
