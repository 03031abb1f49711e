/** A lecture's rail, notes and keys around one of its items, on `/learn` and in the studio. */
import { type Lecture, type LectureItem, minutesOf, partsOf } from '@stormglass/lessons';
import { createPortal } from 'react-dom';
import { classStore } from '../../../base/class/class-store.ts';
import type { InLecture } from '../present/in-lecture.ts';
import { useNotesWindow } from '../present/use-notes-window.ts';
import { LectureNotes } from './LectureNotes.tsx';
import { type Capabilities, linkOf, playableFrom } from './outline.ts';
import { Rail } from './Rail.tsx';
import { askForTraffic } from './to-studio.ts';

/** @param jump goes to an item's beginning, or with -1 to its end */
export function useLectureAround(
  lecture: Lecture,
  number: number,
  capabilities: Capabilities,
  jump: (number: number, direction: 1 | -1) => void,
): InLecture {
  const [notes, openNotes] = useNotesWindow();
  const { part = 0 } = lecture.items[number - 1] ?? {};
  const own = lecture.items.filter((item) => item.part === part);
  const reached = lecture.items.slice(0, number).filter((item) => item.part === part);
  const share =
    minutesOf(own) > 0 ? minutesOf(reached) / minutesOf(own) : reached.length / own.length;
  const beside = (direction: 1 | -1) =>
    playableFrom(lecture, number + direction, direction, capabilities);
  const next = lecture.items[(beside(1) ?? 0) - 1];
  const liveDagOf = (item: LectureItem | undefined) => {
    const link = item && linkOf(item, capabilities);
    return link?.kind === 'live' ? link.dag : undefined;
  };
  const open = (to: number, direction: 1 | -1) => {
    if (to !== number && liveDagOf(lecture.items[to - 1]) !== undefined) askForTraffic();
    jump(to, direction);
  };
  const nextDag = liveDagOf(next);
  const warning = nextDag
    ? `. It installs and calls the DAG ${nextDag}, which writes real keys.`
    : '';
  const go = (direction: 1 | -1) => {
    // One past the last item is the end of the lecture.
    const to = beside(direction) ?? (direction > 0 ? lecture.items.length + 1 : undefined);
    if (to !== undefined) open(to, direction);
  };
  return {
    title: lecture.title,
    rail: (
      <Rail
        parts={partsOf(lecture)}
        now={number > lecture.items.length ? [Infinity, 1] : [part, share]}
      />
    ),
    notes,
    go,
    press: (key) => {
      if (key === 'u') go(1);
      else if (!openNotes())
        classStore.setState({
          refusal: 'The browser has blocked the notes. Allow pop-up windows for this page.',
        });
    },
    notesWith: (due, children) =>
      notes &&
      createPortal(
        <LectureNotes
          {...{ lecture, number, capabilities }}
          due={due || (next ? `Next: ${next.title}${warning}` : 'The end')}
          onJump={(to) => open(to, 1)}
        >
          {children}
        </LectureNotes>,
        notes.document.body,
      ),
  };
}
