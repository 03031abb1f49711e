/** A recorded step in the shared picture: its panes, over the caches and the store with the followed key. */
import { compareVersions, type Moment, type Timeline } from '@stormglass/contract';
import { Fragment, type ReactNode } from 'react';
import { Link } from 'wouter';
import { keyAddress } from '../../base/address/addresses.ts';
import { VectorChips } from '../../base/clock-glyph/VectorChips.tsx';
import { vectorsInRun, versionInRun } from '../../base/run/marks/access-versions.ts';
import { CacheCard, StoreTile, Verdict } from '../../base/step-picture/Cards.tsx';
import { excerptOf } from '../../base/step-picture/excerpt.ts';
import { Floors, Nothing } from '../../base/step-picture/Floors.tsx';
import type { Pipe } from '../../base/step-picture/Pipes.tsx';
import { verdictOf } from '../../base/step-picture/verdict.ts';
import { namesText } from '../../base/text/phrases.ts';
import type { Floors as KeyFloors, Held } from './floors.ts';
import { markOnTrack } from './views.tsx';
import { isRuled } from './session/session-at.ts';

const CARDS_MAX = 4;
const byName = new Intl.Collator('en', { numeric: true }).compare;

interface StepPictureProps {
  readonly timeline: Timeline;
  /** Absent if the run touched no key. */
  readonly floors: KeyFloors | undefined;
  /** The event of the current step. */
  readonly head: Moment;
  readonly isLow: boolean;
  /** Makes the open rule, from the cards that stand beside it. */
  readonly rule: ((caches: ReactNode) => ReactNode) | undefined;
  readonly children: ReactNode;
}

export function StepPicture({ timeline, floors, head, isLow, rule, children }: StepPictureProps) {
  const {
    key = '',
    caches = new Map<string, readonly Held[]>(),
    stored = [],
    siblings = 0,
    contrast,
  } = floors ?? {};
  const worker = 'worker' in head.record ? head.record.worker : undefined;
  const pair = contrast?.pair ?? [];
  const vectors = vectorsInRun(timeline, key, [...pair, ...[...caches.values()].flat(), ...stored]);
  const shownOf = ({ preview = '', version }: Held) => {
    const shown = Object.keys(version).length > 0 && versionInRun(timeline, key, version);
    const at = pair.findIndex((one) => compareVersions(one.version, version) === 'same');
    return {
      value: excerptOf(preview, at < 0 ? undefined : pair[1 - at]?.preview),
      whole: preview,
      vector: shown && <VectorChips {...shown} vectors={vectors} />,
    };
  };
  const holders = pair.map(({ version }) =>
    caches
      .keys()
      .find((name) => compareVersions(caches.get(name)?.[0]?.version ?? {}, version) === 'same'),
  );
  // Two cards that lead with the two versions stand on both sides of the verdict. Else the verdict has them.
  const isFlanked = new Set(holders.filter(Boolean)).size === 2;
  const only = caches.has(worker ?? '') ? worker : caches.keys().next().value;
  const all = [...caches.keys()].filter(
    (name) => !contrast || (isFlanked ? holders.includes(name) : name === only),
  );
  // The current worker has a card, and then those that hold the key.
  const rankOf = (name: string) => (name === worker ? 0 : caches.get(name)?.length ? 1 : 2);
  const kept = all.toSorted((a, b) => rankOf(a) - rankOf(b)).slice(0, CARDS_MAX);
  const sorted = all.length > 2 ? kept.toSorted(byName) : all;
  // The cache that reads is the rule's card, and one other has room beside it.
  const reader = isRuled(head.record) ? worker : undefined;
  const workers = rule ? kept.filter((name) => name !== reader).slice(0, 1) : sorted;
  const writers = namesText([...new Set(stored.map(({ name }) => name).filter(Boolean))]);
  const mark = head.key === key && worker !== undefined ? markOnTrack(head) : undefined;
  const pipes: Pipe[] = [
    ...workers.map((name) => ({ from: `cache-${name}`, to: rule ? 'floor' : 'store' })),
    ...(rule ? [{ from: 'rule', to: 'floor' }] : []),
    ...(mark
      ? [
          {
            from: 'current',
            to: `cache-${worker}`,
            kind: 'now',
            mark: rule ? undefined : mark,
          } as const,
        ]
      : []),
  ];
  const cards = workers.map((name, at) => (
    <Fragment key={name}>
      <CacheCard
        worker={name}
        isCurrent={name === worker}
        empty="no copy seen"
        rows={(caches.get(name) ?? [])
          .slice(0, 2)
          .map((held) => ({ label: held.label, mark: held.mark, ...shownOf(held) }))}
      />
      {at === 0 && contrast && !rule && (
        <Verdict
          words={verdictOf(contrast, vectors)}
          versions={
            isFlanked ? undefined : pair.map((held) => ({ name: held.name, ...shownOf(held) }))
          }
        />
      )}
    </Fragment>
  ));
  return (
    <Floors
      form={!rule && (isLow || floors === undefined) ? 'strips' : 'wide'}
      pipes={pipes}
      caches={
        rule ? (
          rule(cards)
        ) : workers.length === 0 ? (
          <Nothing>{floors ? 'No cache has it yet.' : 'This run touched no key.'}</Nothing>
        ) : (
          <>
            {cards}
            {all.length > workers.length && (
              <Nothing>{all.length - workers.length} more in the lanes</Nothing>
            )}
          </>
        )
      }
      store={
        stored.length === 0 ? (
          <Nothing>
            {floors ? 'The trace does not show what it holds.' : 'Nothing went to the store.'}
          </Nothing>
        ) : (
          <StoreTile
            name={key}
            title={
              <Link href={keyAddress(key)}>
                <code>{key}</code>
              </Link>
            }
            tone={siblings > 1 ? 'bad' : undefined}
            note={siblings > 1 ? `${siblings} concurrent values` : writers && `from ${writers}`}
            values={stored.slice(0, 2).map(shownOf)}
          />
        )
      }
    >
      {children}
    </Floors>
  );
}
