/** The contents of a story's stage at one level and one event. Pure. */
import { levelTraits } from '@stormglass/core';
import type { PlayedStory, StoryCopy, StoryEvent } from '@stormglass/lessons';
import type {
  CardFrame,
  StageCopy,
  StageFrame,
  StageLine,
  StageMessage,
  StageTile,
} from '../../../base/story-stage/stage-frame.ts';
import type { Pieces } from '../../../base/step-picture/CodePane.tsx';
import type { State } from '../../../base/step-picture/Tags.tsx';
import { raceIn } from './race.ts';
import { type Cell, eventsOf, MASKED_VALUE, valueText } from './rows.ts';
import { isReadLine } from './script.ts';
import { placementsOf, tileNameOf } from './story-layout.ts';
import { copiesAfter, messagesOf } from './story-messages.ts';
import type { Scene } from './scene.ts';

const attemptOf = ({ event }: Cell): number =>
  event === undefined || event.kind === 'stage' ? 0 : event.attempt;

const hasVerb = (event: StoryEvent, verb: string): boolean =>
  event.kind === 'stage' && event.verb === verb;

function piecesOf(line: string): Pieces {
  const [, ...words] = line.trim().split(/\s+/u);
  return words.map((word, at) => [word, at === 0 ? 'call' : word === 'if' ? 'keyword' : '']);
}

function stateOf(last: Cell | undefined, isCutShort: boolean): State | undefined {
  if (last === undefined) return undefined;
  if (isCutShort) return { text: `${last.machine} died`, tone: 'bad' };
  if (last.event?.kind === 'refused') return { text: 'refused', tone: 'bad' };
  if (last.event?.kind === 'conflict') return { text: 'restarts', tone: 'warn' };
  return attemptOf(last) > 1 ? { text: `attempt ${attemptOf(last)}`, tone: 'warn' } : undefined;
}

function cardsOf(scene: Scene, story: PlayedStory, side: number, lost: StoryEvent | undefined) {
  const cellsAt = (at: number, count?: number) =>
    scene.rows.slice(0, count).flatMap(({ cells }) => cells[at] ?? []);
  const shown = cellsAt(side, scene.event);
  const past = shown.filter(({ event }) => event !== undefined);
  const masked = shown.filter(({ event }) => event === undefined);
  const maskedReads = masked.filter(({ lineIndex }) => isReadLine(story.lines[lineIndex] ?? ''));
  const asked = maskedReads.filter(({ run }) => run === maskedReads.at(-1)?.run);
  const firstLevel = side > 0 ? cellsAt(0) : [];
  const cards = new Map<string, CardFrame>();
  const placements = placementsOf(story);
  for (const id of new Set(placements.map((placement) => placement.id))) {
    const own = placements.filter((placement) => placement.id === id);
    const indexes = own.flatMap(({ node }) => node.lineIndexes).toSorted((a, b) => a - b);
    const isHere = ({ lineIndex, machine }: Cell) =>
      indexes.includes(lineIndex) && machine === own[0]?.worker;
    const done = past.filter(isHere);
    // The worker of a second attempt would give away that there is one.
    if (done.length === 0 && own.every(({ node, worker }) => node.machine !== worker)) continue;
    const isKept = (cell: Cell) =>
      done.every((other) => other.run !== cell.run || attemptOf(other) <= attemptOf(cell));
    const lines = indexes.map((lineIndex): StageLine => {
      const text = story.lines[lineIndex] ?? '';
      const pieces = piecesOf(text);
      const tries = done.filter((cell) => cell.lineIndex === lineIndex);
      const cell = tries.findLast(isKept);
      if (cell === undefined) {
        const isAsked = asked.some((other) => other.lineIndex === lineIndex);
        return { pieces, status: isAsked ? 'asked' : 'ahead' };
      }
      const earlier = [
        firstLevel.findLast((other) => other.lineIndex === lineIndex),
        ...tries.filter(({ event }) => event?.kind === 'read'),
      ];
      // A put of a literal value has that value in its code.
      const isInCode =
        cell.event?.kind === 'write' && text.split(' ')[2] === `${cell.key}=${cell.value}`;
      return {
        pieces,
        status: 'done',
        mark: cell.event === lost ? 'lost' : cell.mark,
        value: isInCode ? undefined : cell.value,
        was: earlier.find((other) => other !== undefined && other.value !== cell.value)?.value,
      };
    });
    const last = done.at(-1);
    const coming = asked.findLast(isHere) ?? masked.find(isHere);
    const differing = side > 0 ? lines.findLastIndex(({ was }) => was !== undefined) : -1;
    const isCurrent = last !== undefined && last === shown.at(-1);
    const ending = story.events.findLast(
      (event) => event.kind !== 'stage' && event.run === last?.run,
    );
    const crash = past.findLastIndex(
      ({ mark, machine }) => mark === 'left' && machine === last?.machine,
    );
    const isCutShort =
      last !== undefined &&
      crash > past.indexOf(last) &&
      past.slice(0, crash).every(({ event }) => event !== ending);
    const reached = indexes.indexOf((coming ?? last)?.lineIndex ?? -1);
    cards.set(id, {
      lines,
      // What the second level has changed stays in view, with the line after it.
      focus: differing >= 0 && !isCurrent ? Math.min(reached, differing + 1) : reached,
      isCurrent,
      state: stateOf(last, isCutShort),
    });
  }
  return cards;
}

export function storyFrameOf(scene: Scene, story: PlayedStory, side: number): StageFrame {
  const { script } = scene;
  const events = eventsOf(scene.rows.slice(0, scene.event), side);
  const last = events.at(-1);
  const copies = copiesAfter(story, last ? story.events.indexOf(last) : -1);
  const replicas = last?.replicas ?? [];
  const hasVectors = levelTraits[story.level].isCausal;
  const race = script.hidesVerdict || hasVectors ? undefined : raceIn(story, events);

  const storedOf = (key: string) => copies.find((copy) => !copy.machine && copy.key === key);
  const isHidden = ({ siblings }: StoryCopy) =>
    script.hidesVerdict === true && !script.isTold && siblings.length > 1;
  const shownOf = (copy: StoryCopy, isInStore: boolean): StageCopy => {
    if (isHidden(copy)) return { value: MASKED_VALUE };
    const { version, machine, shares, siblings, value } = copy;
    const newest = isInStore ? undefined : storedOf(copy.key);
    const hasVersion = (shares ? isInStore : hasVectors) && Object.keys(version).length > 0;
    return {
      value: valueText(value),
      isStale: newest !== undefined && value !== newest.value && !newest.siblings.includes(value),
      version: hasVersion
        ? {
            version,
            shares,
            holder: machine ?? 'store',
            siblings: siblings.length,
            stored: newest && !isHidden(newest) ? newest.version : undefined,
          }
        : undefined,
    };
  };

  const caches = new Map<string, Map<string, StageCopy>>();
  const tiles = new Map<string, StageTile>();
  const held: StageMessage[] = [];
  // An update is drawn with the store's value. A lost one never brings it, and one replica may not have it.
  const isUncertain = replicas.length > 0 || events.some((event) => hasVerb(event, 'lose'));
  const waiting = isUncertain ? [] : (last?.waiting ?? []);
  for (const copy of copies) {
    const { machine: worker, key } = copy;
    const shown = shownOf(copy, worker === undefined);
    if (worker === undefined) {
      // Until the replicas exist, the first one's tile stands for the store.
      const [first] = story.events.at(-1)?.replicas.filter((replica) => replica.key === key) ?? [];
      const note = isHidden(copy) ? 'hidden until the answer' : undefined;
      tiles.set(first ? tileNameOf(first) : key, { ...shown, note });
      continue;
    }
    caches.set(worker, (caches.get(worker) ?? new Map<string, StageCopy>()).set(key, shown));
    const newest = storedOf(key);
    const isAwaited = waiting.some(({ to, copy: sent }) => to === worker && sent.key === key);
    if (shown.isStale && isAwaited && newest && !isHidden(newest))
      held.push({
        worker,
        key,
        value: valueText(newest.value),
        mark: 'update',
        to: 'cache',
        isHeld: true,
      });
  }
  for (const replica of replicas)
    tiles.set(tileNameOf(replica), {
      ...shownOf(replica, true),
      isCurrent: replica.machine === last?.replica,
    });

  // A step without lines of its own keeps the messages of the step that it talks about.
  const messages = events
    .filter(({ turnIndex }) => turnIndex >= script.messagesIndex)
    .flatMap((event) => messagesOf(story, event))
    .map((message): StageMessage =>
      message.write && message.write === race?.replaced ? { ...message, mark: 'lost' } : message,
    );
  return {
    cards: cardsOf(scene, story, side, race?.replaced),
    caches,
    deadWorkers: events.flatMap((event) => (hasVerb(event, 'crash') ? (event.machine ?? []) : [])),
    tiles,
    messages: [...messages, ...held],
    verdict: race?.verdict,
  };
}
