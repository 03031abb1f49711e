/** A stage on which nobody moves: each worker's functions and cache in a column, over the store. */
import { type ReactNode, useEffect, useLayoutEffect, useRef, useState } from 'react';
import { Pipes } from '../caches-and-store/Pipes.tsx';
import {
  MESSAGE_MS,
  messageDelayMsOf,
  messagesWithin,
  type StageFrame,
  type StageMessage,
  type StageTrip,
} from './stage-frame.ts';
import { functionsHeightEmOf, type StageLayout } from './stage-layout.ts';
import { Cache, FunctionCard, Message, Tile } from './StageParts.tsx';
import { useMarks } from './use-marks.ts';
import styles from './FixedStage.module.css';

/** As in `FixedStage.module.css`. */
const COLUMN_EM_MIN = 13;
/** A story with more columns pans, unless the stage is too narrow even for this many. */
const COLUMNS_MAX = 4;
const PHONE_EM = 32;

interface FixedStageProps {
  readonly layout: StageLayout;
  readonly frame: StageFrame;
  /** The event that is on its way. `frame` is then the one before it. */
  readonly trip?: StageTrip | undefined;
  readonly label: string;
  /** One line above the functions. */
  readonly heading: ReactNode;
  /** Opens over the caches and the store, and moves nothing. */
  readonly panel?: ReactNode;
  /** A slide cannot grow, so it pans where a page would turn its columns into rows. */
  readonly isSlide?: boolean | undefined;
}

function useWidthEm() {
  const ref = useRef<HTMLDivElement>(null);
  const [widthEm, setWidthEm] = useState(Infinity);
  useLayoutEffect(() => {
    const stage = ref.current;
    if (stage === null) return undefined;
    const measure = () =>
      setWidthEm(stage.clientWidth / Number.parseFloat(getComputedStyle(stage).fontSize));
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(stage);
    return () => observer.disconnect();
  }, []);
  return [widthEm, ref] as const;
}

export function FixedStage(props: FixedStageProps) {
  const { layout, frame, trip, label, heading, panel, isSlide = false } = props;
  const { columns } = layout;
  const [widthEm, stage] = useWidthEm();
  const floors = useMarks(trip);
  const scroller = useRef<HTMLDivElement>(null);
  const neededEm = (count: number) => count * COLUMN_EM_MIN + 1;
  const hasRows =
    !isSlide && widthEm < Math.max(PHONE_EM, neededEm(Math.min(columns.length, COLUMNS_MAX)));
  const pans = !hasRows && widthEm < neededEm(columns.length);
  const messagesEm = hasRows
    ? widthEm / 2 - 2
    : Math.max(COLUMN_EM_MIN, widthEm / columns.length) - 1;
  const currentColumn = columns.findIndex(({ cards }) =>
    cards.some(({ id }) => frame.cards.get(id)?.isCurrent),
  );
  useEffect(() => {
    const box = scroller.current;
    if (!pans || box === null || currentColumn < 0) return;
    box.scrollLeft =
      (box.scrollWidth * (currentColumn + 0.5)) / columns.length - box.clientWidth / 2;
  }, [pans, currentColumn, columns.length]);
  const timing = trip && {
    animationDelay: `${messageDelayMsOf(trip)}ms`,
    animationDuration: `${MESSAGE_MS}ms`,
  };
  const edges = layout.edges
    .filter((ends) => ends.every((id) => frame.cards.has(id)))
    .map(([from, to]) => ({ from, to, kind: 'now' as const }));
  return (
    <div
      ref={stage}
      className={styles['stage']}
      role="group"
      aria-label={label}
      data-rows={hasRows || undefined}
      data-vectors={layout.hasVectors || undefined}
      data-testid="picture"
    >
      <div className={styles['heading']}>{heading}</div>
      <div
        ref={scroller}
        className={styles['scroller']}
        data-size="slide"
        {...(pans && { role: 'group', 'aria-label': 'Workers', tabIndex: 0, 'data-pans': true })}
      >
        <div ref={floors} className={styles['floors']}>
          {columns.map((column) => {
            const { worker, cards, isFolded } = column;
            const messages = frame.messages.filter((message) => message.worker === worker);
            const moving = trip?.messages.findLast((message) => message.worker === worker);
            const shown = moving ? [moving] : messagesWithin(messages, messagesEm);
            const pillsOf = (direction: StageMessage['to']) =>
              shown
                .filter(({ to }) => to === direction)
                .map((message, at) => (
                  <Message
                    key={moving ? trip?.id : at}
                    message={message}
                    roomEm={hasRows ? Infinity : messagesEm}
                    timing={moving && timing}
                  />
                ));
            const commits = shown.filter(({ to }) => to === 'store');
            return (
              <div
                key={worker}
                className={styles['column']}
                data-commits={commits.length > 0 || undefined}
              >
                <div className={styles['stack']} data-folded={isFolded || undefined}>
                  {cards.map((card) => (
                    <FunctionCard
                      key={card.id}
                      card={card}
                      frame={frame.cards.get(card.id)}
                      isFolded={isFolded}
                      isCommitting={commits.some((commit) => commit.card === card.id)}
                    />
                  ))}
                </div>
                <div className={styles['shelf']}>
                  <Cache
                    column={column}
                    copies={frame.caches.get(worker)}
                    isDead={frame.deadWorkers.includes(worker)}
                  />
                  <div
                    className={styles['messages']}
                    data-held={messages.some(({ isHeld }) => isHeld) || undefined}
                  >
                    {pillsOf('cache')}
                    {commits.length > 0 && <span>{pillsOf('store')}</span>}
                  </div>
                </div>
              </div>
            );
          })}
          <Pipes pipes={edges} />
          <svg className={styles['marks']} data-layer="trips" aria-hidden />
        </div>
      </div>
      <div className={styles['store']} role="group" aria-label="Store" data-size="slide" data-deep>
        <b>Store</b>
        {layout.hasVerdict && (
          <p
            className={styles['verdict']}
            data-absent={frame.verdict === undefined || undefined}
            data-testid={frame.verdict && 'step-verdict'}
          >
            <b>{frame.verdict?.title}</b> {frame.verdict?.text}
          </p>
        )}
        <div data-many={layout.tiles.length > COLUMNS_MAX || undefined}>
          {layout.tiles.map((name) => (
            <Tile key={name} name={name} tile={frame.tiles.get(name)} />
          ))}
        </div>
      </div>
      {Boolean(panel) && (
        <div
          className={styles['panel']}
          style={
            hasRows
              ? undefined
              : {
                  minHeight: `calc(100% - var(--stage-heading, 2em) - ${functionsHeightEmOf(layout)}em)`,
                }
          }
          role="group"
          aria-label="Details"
          tabIndex={0}
        >
          {panel}
        </div>
      )}
    </div>
  );
}
