/** Reads, writes, pushes and merges on their lanes, and the threads of the followed key between them. */
import type { Moment } from '@stormglass/contract';
import { memo, useMemo } from 'react';
import { eventSentence, sentenceText } from '../../../base/text/event-sentence.ts';
import { accessValueText } from '../../../base/run/marks/read-outcome.ts';
import { labelOfVersion } from '../../../base/run/marks/access-versions.ts';
import { MarkPath } from '../../../base/ui/Mark.tsx';
import type { MarkKind } from '../../../base/ui/mark-shapes.ts';
import { markOf, type Scene } from '../scene.ts';
import { Traveller } from './Traveller.tsx';
import type { Lane, LaneLayout } from './lane-layout.ts';
import { bend, GUTTER, type Viewport } from './viewport.ts';
import styles from './Lanes.module.css';

export interface Drawing {
  readonly scene: Scene;
  readonly layout: LaneLayout;
  readonly view: Viewport;
}

interface MarkAtProps {
  readonly kind: MarkKind;
  readonly x: number;
  readonly y: number;
  readonly size: number;
}

export function MarkAt({ kind, x, y, size }: MarkAtProps) {
  return (
    <g transform={`translate(${x - size / 2} ${y - size / 2}) scale(${size / 12})`}>
      <MarkPath kind={kind} />
    </g>
  );
}

const CHARACTER_WIDTH = 6.6;
const LABEL_GAP = 24;
const VALUE_LENGTH_MAX = 8;

/** A write's value if it is short, then its version. */
function labelOf({ record }: Moment): string {
  if (record.kind !== 'cache.write') return '';
  const value = accessValueText(record);
  return [
    value !== undefined && value.length <= VALUE_LENGTH_MAX ? value : [],
    labelOfVersion(record.version),
  ]
    .flat()
    .join(' ');
}

export function Marks({ scene: { timeline, followed, head }, layout, view }: Drawing) {
  const settled =
    view.first > 0
      ? []
      : (timeline.byKey.get(followed ?? '') ?? [])
          .filter(({ step, record }) => step < 0 && record.kind !== 'cache.update')
          .toReversed();
  const marks = [
    settled,
    ...timeline.steps.slice(Math.max(0, view.first - 1), view.first + view.shown + 1),
  ].flatMap((step) =>
    [...Map.groupBy(step, layout.laneOf)].flatMap(([lane, moments]) => {
      const moment =
        moments.find(({ key }) => key === followed) ??
        moments.find(({ isStale }) => isStale) ??
        moments[0];
      return moment?.key === undefined ? [] : { lane, moment, x: view.xOf(moment.step) };
    }),
  );
  const writes = marks.filter(
    ({ moment }) =>
      moment.key === followed && moment.record.kind === 'cache.write' && moment.step >= 0,
  );
  // On the lane of other runs a label stands left of its mark, where any other mark is in its way.
  const labelled = writes.filter((write) => {
    const width = labelOf(write.moment).length * CHARACTER_WIDTH + LABEL_GAP;
    const reach = write.lane.kind === 'outside' ? width - LABEL_GAP / 3 : (width - LABEL_GAP) / 2;
    const end = write.x + (write.lane.kind === 'outside' ? 0 : reach);
    if (write.x - reach < GUTTER || end > view.width) return false;
    return write.lane.kind === 'outside'
      ? !marks.some(({ lane, x }) => lane === write.lane && x < write.x && x > write.x - width)
      : !writes.some(({ lane, x }) => lane === write.lane && x > write.x && x < write.x + width);
  });
  return marks.map((mark) => (
    <g key={mark.moment.index} transform={`translate(${mark.x} ${mark.lane.y})`}>
      <Access
        moment={mark.moment}
        lane={mark.lane}
        isFollowed={mark.moment.key === followed}
        label={
          labelled.includes(mark) && mark.moment.step !== head.step
            ? labelOf(mark.moment)
            : undefined
        }
      />
    </g>
  ));
}

interface AccessProps {
  readonly moment: Moment;
  readonly lane: Lane;
  readonly isFollowed: boolean;
  readonly label: string | undefined;
}

const Access = memo(({ moment, lane, isFollowed, label }: AccessProps) => {
  const isOutside = lane.kind === 'outside';
  return (
    <>
      <title>{sentenceText(eventSentence(moment.record, moment.isOwn))}</title>
      {isFollowed && !isOutside && <circle r={10} className={styles['ground']} />}
      <MarkAt
        kind={markOf(moment) ?? 'hit'}
        x={0}
        y={!isFollowed && lane.kind === 'cache' ? 15 : 0}
        size={isFollowed ? 15 : 8}
      />
      {moment.isDropped && (
        <path d={`M-10 ${isFollowed ? 0 : 15}h20`} className={styles['strike']} />
      )}
      {label !== undefined && (
        <text
          x={isOutside ? -14 : 0}
          y={isOutside ? 4 : -13}
          textAnchor={isOutside ? 'end' : 'middle'}
          className={styles['version']}
        >
          {label}
        </text>
      )}
    </>
  );
});

type Link = readonly [from: Moment, to: Moment];

export function Threads({ scene: { timeline, threads, followed, head }, layout, view }: Drawing) {
  const { ofKey, messages } = useMemo(() => {
    const moments = timeline.steps.flat();
    const isMessage = ([from, to]: Link) =>
      (from.record.kind === 'function.triggered' || from.record.kind === 'message.sent') &&
      layout.barOf(from)?.y !== layout.barOf(to)?.y;
    return {
      ofKey: moments
        .filter(({ key }) => key === followed)
        .flatMap((to) => (threads[to.index] ?? []).map((from): Link => [from, to])),
      messages: moments
        .flatMap((to) => to.causes.map((from): Link => [from, to]))
        .filter(isMessage),
    };
  }, [timeline, threads, followed, layout]);
  const keyPaths = ofKey
    .filter(([from, to]) => view.shows(from.step, to.step))
    .map(([from, to]) => {
      const [y1, y2] = [layout.yOf(from), layout.yOf(to)];
      const path = bend(view.xOf(from.step) + 9, y1, view.xOf(to.step) - 10, y2);
      return {
        path,
        arrow: y1 === y2 ? path : `${path}m-5 -4l5 4l-5 4`,
        isNow: to === head && y1 !== y2,
      };
    });
  /** Runs between the edges of the two bars, so that it stays visible next to a third bar. */
  const messagePath = ([from, to]: Link) => {
    const [start, end] = [layout.barOf(from), layout.barOf(to)];
    if (start === undefined || end === undefined) return '';
    const down = Math.sign(end.y - start.y);
    const [x1, y1] = [view.xOf(from.step) - 4, start.y + (down * start.height) / 2];
    const [x2, y2] = [view.xOf(to.step) + 6, end.y - (down * end.height) / 2];
    return `M${x1} ${y1}C${x1} ${y2} ${x2} ${y1} ${x2} ${y2}m-4 ${-5 * down}l4 ${5 * down}l4 ${-5 * down}`;
  };
  return (
    <>
      <path
        d={messages
          .filter(([from, to]) => view.shows(from.step, to.step))
          .map(messagePath)
          .join('')}
        className={styles['wire']}
      />
      <path
        d={[...new Set(keyPaths.map(({ arrow }) => arrow))].join('')}
        className={styles['thread']}
      />
      {keyPaths
        .filter(({ isNow }) => isNow)
        .map(({ path }, at) => (
          <Traveller key={`${head.index} ${at}`} path={path} />
        ))}
    </>
  );
}
