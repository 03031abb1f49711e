/** The small labels of the picture: a run's badge, an annotation, and a state. */
import type { ReactNode } from 'react';
import { Mark } from '../ui/Mark.tsx';
import type { MarkKind } from '../ui/mark-shapes.ts';
import styles from './CodePane.module.css';

const LOOKS = 4;

/** A letter or a person's name. Neighbours differ in shape, and not only in colour. Index -1 is grey. */
export const RunBadge = ({ index, name }: { readonly index: number; readonly name: string }) => (
  <span className={styles['badge']} data-look={index % LOOKS} title={name}>
    {name}
  </span>
);

export interface LineAnnotation {
  readonly text: string;
  readonly mark?: MarkKind | undefined;
  readonly title?: string | undefined;
  /** `next`: it is still to come. `differs`: the other level has something else here. */
  readonly tone?: 'next' | 'differs' | undefined;
}

export const AnnotationTag = ({ text, mark, title, tone }: LineAnnotation) => (
  <span className={styles['annotation']} title={title} data-tone={tone}>
    {mark !== undefined && <Mark kind={mark} size={14} />}
    {text}
    {tone === 'differs' && (
      <b role="img" aria-label="differs">
        ≠
      </b>
    )}
  </span>
);

export interface State {
  readonly text: ReactNode;
  readonly tone?: 'now' | 'warn' | 'bad' | undefined;
}

export const StateTag = ({ text, tone }: State) => (
  <span className={styles['state']} data-tone={tone}>
    {text}
  </span>
);
