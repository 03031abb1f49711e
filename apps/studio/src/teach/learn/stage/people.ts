/** The people of a story at one event: each with their own lines, and what became of those. Pure. */
import type { PlayedStory } from '@stormglass/lessons';
import type { CodeLine, Pieces } from '../../../base/step-picture/CodePane.tsx';
import type { LineAnnotation, State } from '../../../base/step-picture/Tags.tsx';
import type { Cell } from './rows.ts';
import { isReadLine } from './script.ts';
import type { Scene } from './use-scene.ts';

export interface Person {
  readonly name: string;
  /** Among the story's people, for the look of the badge. */
  readonly index: number;
  /** `ask on C, then show on D`. */
  readonly route: string;
  readonly lines: readonly (CodeLine & {
    readonly machine: string;
    readonly node: string;
    readonly asked: string | undefined;
  })[];
  readonly state: State;
  /** The writes so far, or the reads of somebody who has written nothing. */
  readonly annotations: readonly LineAnnotation[];
  /** The position of the last event among those so far; -1 before the first. */
  readonly lastAt: number;
}

export const peopleIn = ({ runs }: PlayedStory): string[] => [
  ...new Set(runs.map(({ person }) => person)),
];

export const pastOf = ({ rows, event }: Scene, side: number): Cell[] =>
  rows.slice(0, event).flatMap(({ cells }) => cells[side] ?? []);

const attemptOf = ({ event }: Cell): number =>
  event === undefined || event.kind === 'stage' ? 0 : event.attempt;

/** `gets baby`, and `got baby` once it is past. */
export function annotationText(
  { lines }: PlayedStory,
  { event, value, lineIndex, mark }: Cell,
  isPast = false,
): string {
  if (event?.kind === 'flush') return isPast ? 'flushed' : 'flushes';
  if (event !== undefined && event.kind !== 'read' && event.kind !== 'write') return value;
  const verbs = isReadLine(lines[lineIndex] ?? '')
    ? ['gets', 'got']
    : mark === 'merge'
      ? ['adds', 'added']
      : ['puts', 'put'];
  return value === '' ? '…' : `${verbs[Number(isPast)]} ${value}`;
}

function piecesOf(line: string): Pieces {
  const [, verb = '', rest = ''] = /^\S+\s+(\S+)(.*)/u.exec(line.trim()) ?? [];
  return [
    [verb, 'call'],
    ...rest.split(/( if )/u).map((part, at) => [part, at % 2 === 1 ? 'keyword' : ''] as const),
  ];
}

function stateOf(
  own: readonly Cell[],
  past: readonly Cell[],
  endings: readonly (number | undefined)[],
): State {
  const last = own.at(-1);
  if (last === undefined) return { text: 'not started' };
  if (last.event?.kind === 'refused') return { text: 'refused', tone: 'bad' };
  if (last.event?.kind === 'conflict') return { text: 'starts again', tone: 'warn' };
  const isDone = last.event !== undefined && endings.includes(last.lineIndex);
  const hasDied = past
    .slice(past.indexOf(last))
    .some(({ mark, machine }) => mark === 'left' && machine === last.machine);
  if (hasDied && !isDone) return { text: 'worker died', tone: 'bad' };
  if (attemptOf(last) > 1) return { text: `attempt ${attemptOf(last)}`, tone: 'warn' };
  return isDone ? { text: 'done' } : { text: 'running', tone: 'now' };
}

export function peopleOf(
  scene: Scene,
  story: PlayedStory,
  side: number,
  isCompared = scene.stories.length > 1,
): Person[] {
  const past = pastOf(scene, side);
  const beside = isCompared ? pastOf(scene, 1 - side) : [];
  return peopleIn(story).flatMap((name, index) => {
    const runs = story.runs.filter(({ person }) => person === name);
    const own = past.filter(({ run }) => runs.some((candidate) => candidate.name === run));
    const isKept = (cell: Cell) =>
      cell.event === undefined ||
      own.every((one) => one.run !== cell.run || attemptOf(one) <= attemptOf(cell));
    const tagOf = (cell: Cell): LineAnnotation => ({
      text: annotationText(story, cell, cell !== past.at(-1)),
      mark: cell.mark,
      title: cell.key,
    });
    const places = runs
      .flatMap(({ nodes }) =>
        nodes.flatMap((node) => node.lineIndexes.map((lineIndex) => ({ node, lineIndex }))),
      )
      .filter(({ lineIndex }) => lineIndex < scene.script.endIndex)
      .toSorted((a, b) => a.lineIndex - b.lineIndex);
    if (places.length === 0) return [];
    const lines = places.map(({ node, lineIndex }) => {
      const tries = own.filter((one) => one.lineIndex === lineIndex);
      const cell = tries.findLast(isKept);
      const other = beside.findLast((one) => one.lineIndex === lineIndex);
      const was = tries.find(
        (one) => one !== cell && one.event?.kind === 'read' && one.value !== cell?.value,
      )?.value;
      const machine = cell?.machine ?? node.machine;
      return {
        machine,
        node: node.name,
        asked: cell?.key,
        gutter: machine,
        pieces: piecesOf(story.lines[lineIndex] ?? ''),
        place:
          cell === undefined
            ? ('ahead' as const)
            : cell === own.at(-1)
              ? ('here' as const)
              : undefined,
        annotation: cell && {
          ...tagOf(cell),
          was,
          tone: other && other.value !== cell.value ? ('differs' as const) : undefined,
        },
      };
    });
    const nodes = [
      ...new Map(
        places.map(({ node }, at) => [node, `${node.name} on ${lines[at]?.machine}`]),
      ).values(),
    ];
    const kept = own.filter(isKept);
    const writes = kept.filter(({ mark }) => mark === 'write' || mark === 'merge');
    const endings = runs.map((run) =>
      Math.max(...run.nodes.flatMap(({ lineIndexes }) => lineIndexes)),
    );
    const session = runs.some(({ continues }) => continues !== undefined) ? ', same session' : '';
    return {
      name,
      index,
      route: [...new Set(nodes)].join(', ') + session,
      lines,
      state: stateOf(own, past, endings),
      annotations: (writes.length > 0 ? writes : kept).slice(-2).map(tagOf),
      lastAt: past.findLastIndex((cell) => own.includes(cell)),
    };
  });
}

/** At most `count` lines, up to the one at which the person stands, and beyond it if there is room. */
export function linesAround({ lines }: Person, count: number): Person['lines'] {
  const start = Math.max(0, lines.findIndex(({ place }) => place === 'here') + 1 - count);
  return lines.slice(start, start + count);
}
