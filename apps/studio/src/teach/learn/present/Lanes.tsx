/** A story for the back of a room. Grey arrows follow a run, coloured ones lead from a write to its read. */
import type { PlayedStory } from '@stormglass/lessons';
import { MarkPath } from '../../../base/run/marks/Mark.tsx';
import { Arrow } from '../stage/Arrow.tsx';
import type { Scene } from '../stage/use-scene.ts';
import {
  CARD_HEIGHT,
  LANES_HEIGHT,
  layOutLanes,
  type PlacedCard,
  routesBetween,
  senderOf,
} from './lane-layout.ts';
import styles from './Lanes.module.css';

interface LanesProps {
  readonly scene: Scene;
  readonly story: PlayedStory;
  readonly width: number;
}

function arrowsInto(story: PlayedStory, to: PlacedCard, cards: readonly PlacedCard[]) {
  const { run, event } = to.row.head;
  const earlier = cards.slice(0, cards.indexOf(to));
  const session = [run, story.runs.find(({ name }) => name === run)?.continues];
  const previous = earlier.findLast(
    ({ row: { head } }) => head.run !== undefined && session.includes(head.run),
  );
  // Where the read between two writes has no card, the arrow leads from write to write.
  const causes = story.versions[event?.versions[0] ?? -1]?.dependsOn ?? [];
  const hiddenRead = event?.kind === 'write' && previous === undefined ? [Math.max(...causes)] : [];
  const read = event?.kind === 'read' ? event.versions : hiddenRead;
  const sources = read.flatMap((id) => {
    const holders = earlier.filter(({ row }) => row.head.event?.versions.includes(id));
    const copy = holders.findLast(({ machine }) => machine === to.machine);
    return (
      (to.row.head.mark === 'hit'
        ? copy
        : holders.find(({ row, machine }) => machine === '' || row.head.event?.kind === 'write')) ??
      []
    );
  });
  const sender = senderOf(story, to.row.head);
  const told = earlier.findLast(
    ({ machine, row }) => machine === sender && row.head.run !== undefined,
  );
  if (told !== undefined) sources.push(told);
  return [...new Set([previous, ...sources])].flatMap((from) => {
    const isValue = sources.some((each) => each === from);
    const points = from && routesBetween(from, to, cards).at(isValue ? -1 : 0);
    return points === undefined ? [] : { points, isValue };
  });
}

export function Lanes({ scene: { rows, event }, story, width }: LanesProps) {
  const { cards, lanes, laneHeight } = layOutLanes(story, rows, event, width);
  const shown = cards.filter(({ row }) => row.number <= event);
  const sentences = rows
    .slice(0, event)
    .map(({ head }) => `${head.text}${head.value && `: ${head.value}`}.`);
  return (
    <svg
      className={styles['lanes']}
      viewBox={`0 0 ${width} ${LANES_HEIGHT}`}
      preserveAspectRatio="xMinYMid"
      role="img"
      aria-label={sentences.join(' ')}
    >
      {lanes.map(({ machine, people, isReplica }, index) => (
        <g key={machine} transform={`translate(0 ${(index + 0.5) * laneHeight})`}>
          <path className={styles['rule']} d={`M0 ${-laneHeight / 2}h${width}m0 ${laneHeight}H0`} />
          <text className={styles['person']} y={-4}>
            {machine === '' ? 'Store' : people.length === 1 && people[0]}
          </text>
          {machine === '' ? (
            <text y={21}>at first</text>
          ) : (
            <text y={people.length === 1 ? 21 : 7}>
              {isReplica ? 'replica' : 'worker'} {machine}
            </text>
          )}
        </g>
      ))}
      {shown
        .flatMap((card) => arrowsInto(story, card, cards))
        .map(({ points, isValue }) => (
          <g key={points.join(' ')} data-value={isValue}>
            <Arrow points={points} />
          </g>
        ))}
      {shown.map((card) => (
        <Card key={card.row.head.id} card={card} isCurrent={card.row.number === event} />
      ))}
    </svg>
  );
}

function Card({ card, isCurrent }: { readonly card: PlacedCard; readonly isCurrent: boolean }) {
  const { mark, event } = card.row.head;
  return (
    <g
      transform={`translate(${card.x} ${card.y})`}
      data-current={isCurrent}
      data-kind={event?.kind ?? 'masked'}
    >
      <rect y={-CARD_HEIGHT / 2} width={card.width} height={CARD_HEIGHT} rx={12} />
      {mark !== undefined && (
        <g transform="translate(11 -22) scale(1.45)">
          <MarkPath kind={mark} />
        </g>
      )}
      <text x={mark === undefined ? 12 : 34} y={-7}>
        {card.title}
      </text>
      <text key={card.value} className={styles['value']} x={12} y={21}>
        {card.value}
      </text>
    </g>
  );
}
