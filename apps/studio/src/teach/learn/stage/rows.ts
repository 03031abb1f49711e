/** The table of a story at one or two levels. All pictures are drawn from its rows. Pure. */
import { callOf, type PlayedStory, type StoryEvent } from '@stormglass/lessons';
import type { MarkKind } from '../../../base/ui/mark-shapes.ts';
import { markOfRead } from '../../../base/run/marks/read-outcome.ts';
import { outcomeWord } from '../../../base/text/event-words.ts';
import { isReadLine, type Script } from './script.ts';

/** One event at one level. */
export interface Cell {
  readonly id: string;
  readonly lineIndex: number;
  readonly turnIndex: number;
  readonly text: string;
  readonly run: string | undefined;
  readonly node: string | undefined;
  readonly machine: string | undefined;
  /** The replica that a write or gossip reaches. */
  readonly replica?: string | undefined;
  readonly key: string | undefined;
  readonly value: string;
  readonly mark?: MarkKind | undefined;
  /** `hit`, `miss` and so on, for a read. */
  readonly outcome?: string | undefined;
  /** Absent while a question masks the event, so that no picture can show its result. */
  readonly event?: StoryEvent;
}

export interface Row {
  /** Counts from 1. */
  readonly number: number;
  /** The first of `cells` that exists. */
  readonly head: Cell;
  /** One for each level; `undefined` where the event does not occur. */
  readonly cells: readonly (Cell | undefined)[];
}

export const MASKED_VALUE = '?';

export const personOf = (story: PlayedStory, run: string | undefined): string =>
  story.runs.find(({ name }) => name === run)?.person ?? '';

export const valueText = (value = ''): string => value.replaceAll('|', ' | ');

function placeOf(event: StoryEvent) {
  const { id, lineIndex, turnIndex, text, machine, replica, key } = event;
  const inRun = event.kind === 'stage' ? undefined : event;
  return {
    id,
    lineIndex,
    turnIndex,
    text,
    machine,
    replica,
    key,
    run: inRun?.run,
    node: inRun?.node,
  };
}

const markByVerb: Readonly<Partial<Record<string, MarkKind>>> = {
  push: 'update',
  gossip: 'update',
  crash: 'left',
};

function resultOf(event: StoryEvent): Pick<Cell, 'value' | 'mark' | 'outcome'> {
  const value = valueText(event.value);
  switch (event.kind) {
    case 'read':
      return { value, mark: markOfRead(event), outcome: outcomeWord(event) };
    case 'write':
      return { value, mark: event.operation === 'merge' ? 'merge' : 'write' };
    case 'conflict':
      return { value: 'does not fit', mark: 'refused' };
    case 'refused':
      return { value: 'refused', mark: 'refused' };
    case 'skipped':
      return { value: 'not written' };
    case 'flush':
      return { value: 'done' };
    case 'stage':
      return { value, mark: markByVerb[event.verb] };
  }
}

/** Says only what the schedule's line says: no result, and nothing of a second attempt. */
function maskedCell(story: PlayedStory, event: StoryEvent): Cell {
  const place = placeOf(event);
  const line = story.lines[event.lineIndex] ?? '';
  if (event.kind === 'stage' && event.verb === 'gossip')
    return { ...place, value: MASKED_VALUE, mark: 'update' };
  if (event.kind === 'stage' || event.key === undefined) return { ...place, value: '' };
  const [, condition] = line.split(' if ');
  const isRead = isReadLine(line);
  const accessText = `${personOf(story, event.run)} ${isRead ? 'reads' : 'writes'} ${event.key}`;
  return {
    ...place,
    text:
      condition === undefined ? accessText : `If ${condition.replace('=', ' is ')}, ${accessText}`,
    value: / put [^\s=]+=([^\s+]+)(?: if |$)/u.exec(line)?.[1] ?? MASKED_VALUE,
    mark: isRead ? undefined : 'write',
  };
}

/** The attempt after a crash belongs to the next line, so that a lesson can stop and ask about it. */
function turnOf({ lines }: PlayedStory, { lineIndex, turnIndex }: StoryEvent): number {
  const followsCrash = lineIndex < turnIndex && lines[turnIndex]?.startsWith('crash ') === true;
  return followsCrash ? Math.min(turnIndex + 1, lines.length - 1) : turnIndex;
}

function cellsOf(story: PlayedStory, { picture, endIndex, maskIndex = endIndex }: Script): Cell[] {
  // The architecture plays the messages of one call, in place of the story's lines.
  if (picture?.name === 'architecture')
    return (callOf(story)?.messages ?? [])
      .slice(0, picture.messageCount)
      .map(({ event }) => ({ ...placeOf(event), ...resultOf(event), event }));
  const open = story.events.filter((event) => turnOf(story, event) < maskIndex);
  const masked = story.lines
    .slice(maskIndex, endIndex)
    .flatMap((_, at) => story.events.find(({ lineIndex }) => lineIndex === maskIndex + at) ?? []);
  return [
    ...open.map((event) => ({
      ...placeOf(event),
      ...resultOf(event),
      turnIndex: turnOf(story, event),
      event,
    })),
    ...masked.map((event) => maskedCell(story, event)),
  ];
}

/** An event that only the second level has follows the event that it follows there. */
export function rowsOf(stories: readonly PlayedStory[], script: Script): Row[] {
  const sides = stories.map((story) => cellsOf(story, script));
  const [first = [], second = []] = sides;
  const heads = [...first];
  let position = -1;
  for (const cell of second) {
    const shared = heads.findIndex(({ id }) => id === cell.id);
    position = shared === -1 ? position + 1 : shared;
    if (shared === -1) heads.splice(position, 0, cell);
  }
  return heads.map((head, at) => ({
    number: at + 1,
    head,
    cells: sides.map((cells) => cells.find(({ id }) => id === head.id)),
  }));
}

export const isDifferent = ({ cells }: Row): boolean =>
  cells.some((cell) => cell?.value !== cells[0]?.value);

/** The unmasked events of one level in these rows. */
export const eventsOf = (rows: readonly Row[], side: number): StoryEvent[] =>
  rows.flatMap(({ cells }) => cells[side]?.event ?? []);

export const reasonOf = (cell: Cell | undefined): string | undefined =>
  cell?.event !== undefined && 'reason' in cell.event ? cell.event.reason : undefined;
