/** The answers of a question as a radio group. An answer keeps the focus when the question closes. */
import type { ComponentProps, KeyboardEvent, ReactNode, Ref } from 'react';

/** Answers have numbers, because the letters of a lesson are its workers. */
export const numberOf = (index: number): string => String(index + 1);

const MOVES = new Map([
  ['ArrowDown', 1],
  ['ArrowRight', 1],
  ['ArrowUp', -1],
  ['ArrowLeft', -1],
]);

/** Arrows only move the focus, because choosing may reveal the answer. Space and Enter choose. */
function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  const move = MOVES.get(event.key);
  if (move === undefined || event.altKey || event.metaKey) return;
  event.preventDefault();
  const radios = [...event.currentTarget.querySelectorAll('button')];
  radios.at((radios.findIndex((radio) => radio === event.target) + move) % radios.length)?.focus();
}

interface AnswerGroupProps {
  readonly groupRef: Ref<HTMLDivElement>;
  readonly label: string | undefined;
  readonly mayChoose: boolean;
  readonly className?: string | undefined;
  readonly children: ReactNode;
}

export function AnswerGroup({ groupRef, label, mayChoose, ...rest }: AnswerGroupProps) {
  return (
    <div
      {...rest}
      ref={groupRef}
      role="radiogroup"
      aria-label={label}
      onKeyDown={mayChoose ? moveFocus : undefined}
    />
  );
}

interface AnswerRadioProps extends ComponentProps<'button'> {
  readonly index: number;
  readonly mine: number | undefined;
  readonly mayChoose: boolean;
  readonly onChoose: (index: number) => void;
}

export function AnswerRadio({ index, mine, mayChoose, onChoose, ...rest }: AnswerRadioProps) {
  return (
    <button
      {...rest}
      type="button"
      role="radio"
      aria-checked={index === mine}
      aria-disabled={!mayChoose}
      tabIndex={index === (mine ?? 0) ? 0 : -1}
      onClick={() => mayChoose && onChoose(index)}
    />
  );
}
