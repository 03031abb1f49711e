/** Two texts in two columns, with the lines marked that only one of them has. */
import { useMemo } from 'react';
import { stretchesOf } from './TextDiff.tsx';
import styles from './SideBySide.module.css';

export interface Side {
  readonly title: string;
  readonly text: string;
}

/** In a long text the first difference may be far down. */
function showFirstMark(column: HTMLElement | null): void {
  column?.scrollTo(0, (column.querySelector('mark')?.offsetTop ?? 0) - column.clientHeight / 2);
}

/** One side alone is shown without marks. */
export function SideBySide({ sides }: { readonly sides: readonly [Side] | readonly [Side, Side] }) {
  const [left, right = left] = sides;
  const stretches = useMemo(() => stretchesOf(left.text, right.text), [left.text, right.text]);
  return (
    <div className={styles['sides']} data-testid="side-by-side">
      {sides.map(({ title }, column) => (
        <div key={title}>
          <h3>{title}</h3>
          <pre ref={showFirstMark} role="group" aria-label={title} tabIndex={0}>
            {stretches.map((lines) => {
              const number = lines[0]?.[column === 0 ? 'before' : 'after'];
              const Stretch = lines[0]?.change === 'same' ? 'span' : 'mark';
              return (
                number !== undefined && (
                  <Stretch key={number}>{lines.map(({ text }) => `${text}\n`).join('')}</Stretch>
                )
              );
            })}
          </pre>
        </div>
      ))}
    </div>
  );
}
