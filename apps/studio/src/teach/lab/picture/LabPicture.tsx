/** One play in the shared picture, with a button for everything that can come next. */
import type { Moment } from '@stormglass/contract';
import { formatMove } from '@stormglass/contract/lab';
import { Ellipsis } from 'lucide-react';
import { Fragment, type ReactNode, useMemo, useState } from 'react';
import { CacheCard, ComparisonCard, StoreTile } from '../../../base/caches-and-store/Cards.tsx';
import { excerptOf } from '../../../base/caches-and-store/excerpt.ts';
import { Floors, Nothing } from '../../../base/caches-and-store/Floors.tsx';
import type { Pipe } from '../../../base/caches-and-store/Pipes.tsx';
import { StateTag } from '../../../base/step-picture/Tags.tsx';
import { IconButton } from '../../../base/ui/Button.tsx';
import { Menu } from '../../../base/ui/Menu.tsx';
import { type Actor, actorsOf, isWaiting, unfoldedOf } from '../play/actors.ts';
import type { Controls } from './Go.tsx';
import { MessageCard, messagesOf, MoreSteps } from './Messages.tsx';
import { ActorPane, FoldedRuns } from './Runs.tsx';
import { shownActorsOf } from './shown-actors.ts';
import { isRuled } from '../../../inspect/step/session/session-at.ts';
import { levelTraits } from '@stormglass/core';
import type { Held } from '../../../base/caches-and-store/key-state.ts';
import { tableOf } from '../../../base/step-picture/comparison-table.tsx';
import { floorsOf, type KeyFloors } from './lab-floors.ts';
import styles from './Picture.module.css';

interface LabPictureProps {
  readonly controls: Controls;
  readonly followed: string | undefined;
  readonly head: Moment | undefined;
  readonly form: 'wide' | 'compact' | 'strips';
  /** It has room for one pane and two caches. */
  readonly isSmall: boolean;
  readonly label?: string;
  readonly heading?: ReactNode;
  /** The DAG, which takes the place of a second pane that there is not, or that the user has given up. */
  readonly graph?: ReactNode;
  readonly wantsGraph?: boolean;
  /** While the rule is open: the session's card, and what makes the rule from the cards beside it. */
  readonly session?: ReactNode;
  readonly renderRule?: ((caches: ReactNode) => ReactNode) | undefined;
  /** Stands below the folded runs. */
  readonly children?: ReactNode;
}

function CacheMenu({
  controls,
  worker,
  evictable,
}: {
  readonly controls: Controls;
  readonly worker: string;
  readonly evictable: string | undefined;
}) {
  const items = [
    { id: formatMove({ kind: 'crash', worker }), title: `Crash ${worker}` },
    ...(evictable === undefined
      ? []
      : [
          {
            id: formatMove({ kind: 'evict', worker, keys: [evictable] }),
            title: `Evict ${evictable}`,
          },
        ]),
  ];
  return (
    <Menu label={`Faults of ${worker}`} items={items} onChoose={controls.onTake}>
      <IconButton label={`Faults of ${worker}`}>
        <Ellipsis size={15} aria-hidden />
      </IconButton>
    </Menu>
  );
}

/** The caches of the comparison and of the unfolded calls come first. */
function shownCaches(
  { caches, comparison, race, stale }: KeyFloors,
  unfolded: readonly Actor[],
  count: number,
) {
  const compared = comparison?.read ? [comparison.read] : (race ?? []);
  const wanted = [
    ...compared.map(({ worker }) => worker),
    ...(comparison?.kind === 'stale' ? stale : []),
    ...unfolded.map(({ worker }) => worker),
    ...caches.keys(),
  ];
  const kept = [...new Set(wanted)]
    .filter((name) => caches.has(name ?? ''))
    .slice(0, comparison ? 2 : count);
  return [...caches].filter(([worker]) => kept.includes(worker));
}

export function LabPicture(props: LabPictureProps) {
  const {
    controls,
    followed,
    head,
    form,
    isSmall,
    graph,
    wantsGraph,
    session,
    renderRule: rule,
  } = props;
  const { experiment, play, next } = controls;
  const step = play.steps.length;
  const [pick, setPick] = useState<{ readonly id: string; readonly step: number }>();
  const actors = useMemo(
    () => shownActorsOf(experiment, actorsOf(experiment, play)),
    [experiment, play],
  );
  const floors = useMemo(
    () => floorsOf(experiment, play, followed ?? ''),
    [experiment, play, followed],
  );
  const hasGraph =
    !isSmall && !rule && graph !== undefined && (wantsGraph === true || actors.length === 1);
  const unfolded = unfoldedOf(actors, isSmall || hasGraph || rule ? 1 : 2, {
    picked:
      pick?.step === step
        ? pick.id
        : rule && actors.find(({ lastStep }) => lastStep === step && step > 0)?.id,
    next,
    step,
  });
  // The cache that reads is the rule's card, and one other has room beside it.
  const reader = head && isRuled(head.record) ? head.record.worker : undefined;
  const caches = rule
    ? [...floors.caches].filter(([worker]) => worker !== reader).slice(0, 1)
    : shownCaches(floors, unfolded, isSmall ? 2 : 4);
  const { tiles, comparison } = floors;
  const messages = messagesOf(play, next, followed, isSmall ? 1 : 2);
  const previews = [...caches.flatMap(([, rows]) => rows), ...tiles].map(({ preview }) => preview);
  const shownOf = ({ preview = '', version, writer, holder, siblings }: Held) => ({
    value: excerptOf(
      preview,
      previews.find((other) => other !== preview && other?.[0] === preview[0]),
    ),
    whole: preview,
    version:
      Object.keys(version).length === 0
        ? undefined
        : {
            ...{ version, writer, holder, siblings },
            stacksTime: holder !== undefined && levelTraits[experiment.level].isCausal,
            stored: holder === undefined || holder === 'store' ? undefined : floors.stored?.version,
            ...(form !== 'wide' && { isInline: true, entriesMax: 3 }),
          },
  });
  const last = play.accesses.findLast((access) => access.step === step && access.key === followed);
  const hasReplicas = tiles.length > 1;
  const pipes: Pipe[] = [
    ...caches.flatMap(([worker]) =>
      hasReplicas ||
      messages.shown.some(({ move }) => move.kind === 'push' && move.worker === worker)
        ? []
        : { from: `cache-${worker}`, to: 'store' },
    ),
    ...unfolded.flatMap(({ id, worker, choice }): Pipe[] => {
      const ends = { from: `call-${id}`, to: `cache-${worker}` };
      if (last !== undefined && id === `${last.run}.${last.node}`)
        return [{ ...ends, kind: 'now' }];
      return choice?.move.kind === 'node' && choice.move.keys.length > 0
        ? [{ ...ends, kind: 'ahead' }]
        : [];
    }),
    ...messages.shown.flatMap(({ move }, at): Pipe[] => {
      const card = `message-${at}`;
      if (move.kind === 'gossip') return [{ from: `store-${move.to}`, to: card, kind: 'ahead' }];
      return move.kind === 'push'
        ? [
            ...(at === 0 ? [{ from: 'store', to: card }] : []),
            { from: card, to: `cache-${move.worker}`, kind: 'ahead' },
          ]
        : [];
    }),
  ];
  // Two levels keep their floors at one height.
  const hasMore =
    form === 'compact' || messages.hidden > 0 || (!rule && caches.length < floors.caches.size);
  // A small picture has no room for the calls that have ended beside an unfolded one of their run.
  const isSpare = (actor: Actor) =>
    isSmall && !isWaiting(actor) && unfolded.some(({ run }) => run === actor.run);
  const folded = actors.filter((actor) => !unfolded.includes(actor) && !isSpare(actor));
  // The table has the writes, so the cards beside it keep their copies.
  const isCompared = comparison !== undefined && !rule && form === 'wide';
  const cards = caches.map(([worker, rows], at) => (
    <Fragment key={worker}>
      <CacheCard
        worker={worker}
        isCurrent={last?.worker === worker}
        empty={followed === undefined ? 'no key yet' : 'no copy'}
        rows={rows
          .slice(...(isCompared ? [-1] : [0, form === 'compact' ? 1 : 2]))
          .map((held) => ({ label: held.label ?? '', mark: held.mark, ...shownOf(held) }))}
      >
        <span className={styles['tools']}>
          {floors.stale.includes(worker) &&
            (form === 'compact' || comparison?.kind !== 'stale') && (
              <StateTag text="stale" tone="warn" />
            )}
          <CacheMenu
            controls={controls}
            worker={worker}
            evictable={rows.length > 0 ? followed : undefined}
          />
        </span>
      </CacheCard>
      {at === 0 && isCompared && <ComparisonCard comparison={tableOf(comparison)} />}
    </Fragment>
  ));
  return (
    <Floors
      className={styles['picture']}
      form={form}
      label={props.label}
      heading={props.heading}
      pipes={pipes}
      storeNote={hasMore ? <MoreSteps controls={controls} shown={messages.shown} /> : undefined}
      caches={rule ? rule(cards) : cards}
      store={
        <div
          className={styles['store']}
          data-replicas={hasReplicas || undefined}
          data-messages={messages.shown.length}
        >
          <div>
            {followed === undefined ? (
              <Nothing>No run has touched a key yet.</Nothing>
            ) : (
              tiles.map(({ replica, ...held }) => (
                <StoreTile
                  key={replica ?? ''}
                  name={replica ?? followed}
                  label={replica && `Replica ${replica}`}
                  note={held.label}
                  tone={!hasReplicas && (held.siblings ?? 0) > 1 ? 'bad' : undefined}
                  {...shownOf(held)}
                />
              ))
            )}
          </div>
          {messages.shown.map((choice, at) => (
            <MessageCard
              key={at}
              controls={controls}
              choice={choice}
              followed={followed}
              anchor={`message-${at}`}
              isTight={isSmall || (messages.shown.length > 1 && !hasReplicas)}
            />
          ))}
        </div>
      }
    >
      {(folded.length > 0 || props.children !== undefined) && (
        <div className={styles['folded']}>
          <div>
            <FoldedRuns
              controls={controls}
              actors={folded}
              onUnfold={(id) => setPick({ id, step })}
            />
            {props.children}
          </div>
        </div>
      )}
      {hasGraph && graph}
      {session}
      {unfolded.map((actor) => (
        <ActorPane key={actor.id} controls={controls} actor={actor} head={head} />
      ))}
    </Floors>
  );
}
