/** Two texts line by line; long stretches without a change are folded. */
import { diffArrays } from 'diff';
import { useMemo, useState } from 'react';
import type { Change } from './dag-changes.ts';
import styles from './Diff.module.css';

const CONTEXT_LINES = 3;
const DIFF_TIMEOUT_MS = 500;

interface Line {
  readonly change: Change;
  readonly text: string;
  readonly before: number | undefined;
  readonly after: number | undefined;
}

const split = (text: string) => (text === '' ? [] : text.replace(/\n$/u, '').split('\n'));

export function stretchesOf(before: string, after: string): readonly (readonly Line[])[] {
  const parts = diffArrays(split(before), split(after), { timeout: DIFF_TIMEOUT_MS }) ?? [
    { value: split(before), added: false, removed: true },
    { value: split(after), added: true, removed: false },
  ];
  const count = { before: 0, after: 0 };
  return parts.map(({ value, added, removed }) =>
    value.map((text) => ({
      text,
      change: added ? 'added' : removed ? 'removed' : 'same',
      before: added ? undefined : ++count.before,
      after: removed ? undefined : ++count.after,
    })),
  );
}

function Lines({ lines }: { readonly lines: readonly Line[] }) {
  return lines.map(({ change, text, before, after }) => {
    const Text = change === 'added' ? 'ins' : change === 'removed' ? 'del' : 'span';
    return (
      <div key={`${before} ${after}`} className={styles['line']} data-change={change}>
        <span aria-hidden>{before}</span>
        <span aria-hidden>{after}</span>
        <span>
          {change === 'added' && '+'}
          {change === 'removed' && '−'}
        </span>
        <Text>{text}</Text>
      </div>
    );
  });
}

function Stretch({ lines }: { readonly lines: readonly Line[] }) {
  const [isOpen, setOpen] = useState(false);
  const middle = lines.slice(CONTEXT_LINES, -CONTEXT_LINES);
  if (lines[0]?.change !== 'same' || middle.length <= CONTEXT_LINES) return <Lines lines={lines} />;
  return (
    <>
      <Lines lines={lines.slice(0, CONTEXT_LINES)} />
      <button
        type="button"
        className={styles['fold']}
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        {isOpen ? 'Hide' : 'Show'} {middle.length} unchanged lines
      </button>
      {isOpen && <Lines lines={middle} />}
      <Lines lines={lines.slice(-CONTEXT_LINES)} />
    </>
  );
}

/** Only the changed lines, each stretch with a line before and after it. */
export function DiffExcerpt({
  before,
  after,
}: {
  readonly before: string;
  readonly after: string;
}) {
  const lines = useMemo(() => stretchesOf(before, after).flat(), [before, after]);
  const isChanged = (at: number) => (lines[at]?.change ?? 'same') !== 'same';
  return (
    <div className={styles['text']} data-excerpt data-testid="diff">
      <Lines lines={lines.filter((_, at) => [at - 1, at, at + 1].some(isChanged))} />
    </div>
  );
}

export function TextDiff({ before, after }: { readonly before: string; readonly after: string }) {
  const stretches = useMemo(() => stretchesOf(before, after), [before, after]);
  return (
    <div className={styles['text']}>
      {before === after ? (
        <Lines lines={stretches.flat()} />
      ) : (
        stretches.map((lines) => (
          <Stretch key={`${lines[0]?.before} ${lines[0]?.after}`} lines={lines} />
        ))
      )}
    </div>
  );
}
