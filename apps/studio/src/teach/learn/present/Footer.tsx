/** The presenter's last line, which says what happens next. */
import { type ReactNode, useEffect } from 'react';
import { announce } from '../../../base/class/announce.ts';
import type { DueButton } from './next-words.ts';
import { useInLecture } from './in-lecture.ts';

interface FooterProps {
  readonly sentence: string;
  /** In a lecture, for the notes' window: what the class must not see yet. */
  readonly notes?: ReactNode;
  /** The answers of a vote. They take the place of the sentence, or of a lecture's rail. */
  readonly ballot?: ReactNode;
  readonly children?: ReactNode;
}

export function Footer({ sentence, notes, ballot, children }: FooterProps) {
  useEffect(() => announce(sentence), [sentence]);
  const lecture = useInLecture();
  if (lecture !== undefined)
    return (
      <footer>
        {ballot ?? lecture.rail}
        {children}
        {lecture.notesWith(sentence, notes)}
      </footer>
    );
  return (
    <footer>
      {ballot} <p className={ballot ? 'visually-hidden' : undefined}>{sentence}</p> {children}
    </footer>
  );
}

interface DueButtonsProps {
  readonly buttons: readonly DueButton[];
  readonly onPress: (key: string) => void;
}

export function DueButtons({ buttons, onPress }: DueButtonsProps) {
  return buttons.map(([key, label], at) => (
    <button
      // The due button stays the same element, and so keeps the focus.
      key={buttons.length - at}
      type="button"
      data-due={at === buttons.length - 1}
      // A click takes no focus, so that Space still means "next".
      onMouseDown={(event) => event.preventDefault()}
      onClick={() => onPress(key)}
    >
      {label}
    </button>
  ));
}
