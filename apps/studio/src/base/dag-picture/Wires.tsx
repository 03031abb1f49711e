/** The lines of a shown DAG. A solid one always brings its value; a dashed one says when. */
import { type DagEdge, isErrorEdge } from '@stormglass/core';
import { type ReactNode, useMemo } from 'react';
import type { Placed } from './arrange.ts';
import { labelPlacesOf } from './label-places.ts';
import type { NodeLook } from './NodeCard.tsx';
import type { WirePath } from './wire-paths.ts';
import styles from './DagGraph.module.css';

export interface WireLook {
  /** The line fades: no run has gone this way. */
  readonly isUntaken?: boolean | undefined;
  readonly tone?: NodeLook['tone'];
  /** Stands on the line, after its condition. */
  readonly label?: string | undefined;
  readonly title?: string | undefined;
  /** Stands on the middle of the line, in place of its label. */
  readonly mark?: ReactNode;
}

interface WiresProps {
  readonly wires: readonly WirePath[];
  readonly boxes: readonly Placed[];
  /** Absent if there is no room for labels. */
  readonly labelOf: ((edge: DagEdge) => string | undefined) | undefined;
  /** The place among the DAG's own edges of each that is drawn. */
  readonly indexOf: (drawn: number) => number;
  readonly wireLook: ((edge: DagEdge, index: number) => WireLook) | undefined;
}

/** @param texts joined by NUL, so that equal labels are not placed again */
function useLabelPlaces(wires: readonly WirePath[], texts: string, boxes: readonly Placed[]) {
  return useMemo(() => labelPlacesOf(wires, texts.split('\0'), boxes), [wires, texts, boxes]);
}

export function Wires({ wires, boxes, labelOf, indexOf, wireLook }: WiresProps) {
  const drawn = wires.map((wire) => {
    const [{ edge }, index] = [wire, indexOf(wire.index)];
    const { isUntaken, tone, label, title, mark } = wireLook?.(edge, index) ?? {};
    const says = edge.when !== undefined || wire.isOnlyAfter ? 'when' : undefined;
    const kind = isErrorEdge(edge) ? 'error' : says;
    const rule = [edge.when, edge.required === true && 'required'].filter(Boolean).join(', ');
    const state = {
      'data-kind': kind,
      'data-tone': tone,
      'data-untaken': isUntaken === true || undefined,
    };
    const own = wire.endsDown === true ? undefined : labelOf?.(edge);
    const text = mark === undefined ? [own, label].filter(Boolean).join(' · ') : '';
    return {
      ...wire,
      index,
      mark,
      state,
      rule,
      text,
      title: [rule, title].filter(Boolean).join('\n'),
    };
  });
  const places = useLabelPlaces(wires, drawn.map(({ text }) => text).join('\0'), boxes);
  return (
    <>
      <svg className={styles['wires']} aria-hidden>
        {drawn.map(({ edge, index, path, end, endsDown, state, title }) => (
          <g key={index} data-testid="wire" {...state}>
            {title !== '' && <title>{title}</title>}
            <path d={path} data-wire={`${edge.from} ${edge.to}`} data-index={index} />
            {(state['data-kind'] !== undefined || endsDown) && (
              <polygon
                transform={endsDown ? `rotate(90 ${end.x} ${end.y})` : undefined}
                points={`${end.x},${end.y} ${end.x - 9},${end.y - 5} ${end.x - 9},${end.y + 5}`}
              />
            )}
          </g>
        ))}
      </svg>
      <svg className={styles['runs']} data-layer="runs" aria-hidden />
      {drawn.map(
        ({ index, state, rule, outcomeLabel }) =>
          outcomeLabel && (
            <span
              key={index}
              className={styles['label']}
              style={{ left: outcomeLabel.place.x, top: outcomeLabel.place.y }}
              title={rule}
              data-outcome
              {...state}
            >
              {outcomeLabel.text}
            </span>
          ),
      )}
      {drawn.map(
        ({ index, mark, middle }) =>
          mark !== undefined && (
            <span key={index} className={styles['mark']} style={{ left: middle.x, top: middle.y }}>
              {mark}
            </span>
          ),
      )}
      {drawn.map(
        ({ index, state, rule, text }, at) =>
          text !== '' && (
            <span
              key={index}
              className={styles['label']}
              style={{ left: places[at]?.x, top: places[at]?.y }}
              title={rule}
              {...state}
            >
              {text}
            </span>
          ),
      )}
    </>
  );
}
