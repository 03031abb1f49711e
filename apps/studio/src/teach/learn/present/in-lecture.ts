/** The parts that a lesson or a round gets from the lecture that plays it. */
import { createContext, type ReactNode, useContext } from 'react';

export interface InLecture {
  readonly title: string;
  /** The parts of the lecture, for the footer. */
  readonly rail: ReactNode;
  readonly notes: Window | undefined;
  /** Takes `n` and `u`. */
  readonly press: (key: string) => void;
  /** Goes to the next item, or to the end of the one before. */
  readonly go: (direction: 1 | -1) => void;
  /** Draws the notes' window, with what the next press does and the item's own part of the notes. */
  readonly notesWith: (due: string, own?: ReactNode) => ReactNode;
}

export const LectureContext = createContext<InLecture | undefined>(undefined);

export const useInLecture = (): InLecture | undefined => useContext(LectureContext);
