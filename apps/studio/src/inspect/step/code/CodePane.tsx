/** A function's source as it ran, with an arrow where its call stands and what it did beside each line. */
import type { FunctionDetail, Moment } from '@stormglass/contract';
import { Lock } from 'lucide-react';
import { memo, type ReactNode, useEffect, useLayoutEffect, useMemo, useRef, useState } from 'react';
import { Mark } from '../../../base/run/marks/Mark.tsx';
import { markOf } from '../scene.ts';
import type { CallView } from './call-view.ts';
import { deedOf } from './deeds.ts';
import type { highlight, Highlighted } from './highlight.ts';
import styles from './CodePane.module.css';

/** A longer source stays plain, since parsing it would hold the page. */
const HIGHLIGHTED_LENGTH_MAX = 200_000;
/** A source with longer lines gets smaller type. */
const ROOMY_LINE_MAX = 62;

function useLines(ran: FunctionDetail | undefined): Highlighted {
  const [module, setModule] = useState<{ readonly highlight: typeof highlight }>();
  useEffect(() => {
    // Without it the text only lacks its colours.
    import('./highlight.ts').then(setModule, () => undefined);
  }, []);
  return useMemo(() => {
    const { source = '', language } = ran ?? {};
    // Each language counts lines in its own way.
    const breaks = language === 'python' ? /\r\n?/gu : /\r\n?|[\u2028\u2029]/gu;
    const text = source.replaceAll(breaks, '\n').trimEnd();
    if (module && ran && text.length <= HIGHLIGHTED_LENGTH_MAX) return module.highlight(text, ran);
    return { lines: text.split('\n').map((line) => [[line, '']]), entry: undefined };
  }, [module, ran]);
}

interface LineProps {
  /** Absent for the row of a deed whose line is unknown. */
  readonly number?: number;
  readonly pieces: Highlighted['lines'][number];
  readonly place: 'here' | 'ahead' | undefined;
  readonly deed: Moment | undefined;
  readonly isNow: boolean;
  readonly isCommitted: boolean;
}

const Line = memo(({ number, pieces, place, deed, isNow, isCommitted }: LineProps) => {
  const mark = deed && markOf(deed);
  return (
    <div
      data-line={number}
      data-place={place}
      aria-current={(place === 'here' && 'step') || undefined}
    >
      {place === 'here' && (
        <svg className={styles['arrow']} viewBox="0 0 22 18" role="img" aria-label="Here">
          <path d="M1 6h10V1l10 8-10 8v-5H1z" />
        </svg>
      )}
      <i>{number}</i>
      <code>
        {pieces.map(([text, kind], at) => (
          <span key={at} data-kind={kind}>
            {text}
          </span>
        ))}
      </code>
      {deed !== undefined && (
        <span className={styles['deed']} title={deed.key}>
          {mark && (
            <Mark kind={mark === 'write' && !isCommitted ? 'uncommitted' : mark} size={14} />
          )}
          {deedOf(deed, !isNow)}
        </span>
      )}
    </div>
  );
});

interface CodePaneProps {
  readonly call: CallView;
  readonly ran: FunctionDetail | undefined;
  /** The event of the current step. */
  readonly head: Moment;
  readonly isCurrent: boolean;
  /** The run's letter and name, where two runs stand side by side. */
  readonly letter?: ReactNode;
  readonly run?: ReactNode;
  /** Stand at the end of the heading. */
  readonly children?: ReactNode;
}

const UNKNOWN_LINE = [['The trace has no line for this.', 'comment']] as const;
const ENDED = [['The call has ended.', 'comment']] as const;

export function CodePane({ call, ran, head, isCurrent, letter, run, children }: CodePaneProps) {
  const { node, worker, status, byLine, last, hasLines } = call;
  const { lines, entry } = useLines(ran);
  const hasReturned = last?.record.kind === 'function.finished' && status !== 'failed';
  const endLine = hasLines ? entry?.[1] : undefined;
  const here = hasReturned ? endLine : call.line;
  const shown = here ?? [...byLine.keys()].at(-1) ?? call.firstLine ?? entry?.[0] ?? 1;
  const box = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const [frame, line] = [box.current, box.current?.children[shown - 1]];
    if (!frame || !(line instanceof HTMLElement)) return undefined;
    const scroll = () => {
      const rows = [...frame.children].filter((row) => row instanceof HTMLElement);
      const end = (rows.at(-1)?.offsetTop ?? 0) + (rows.at(-1)?.offsetHeight ?? 0);
      const middle = line.offsetTop - (frame.clientHeight + line.offsetHeight) / 2;
      const least = line.offsetTop + line.offsetHeight - frame.clientHeight;
      // The view begins with a whole line, and not above the function.
      const start = entry && shown >= entry[0] ? (rows[entry[0] - 1]?.offsetTop ?? 0) : 0;
      const wanted = Math.max(least, start, Math.min(middle, end - frame.clientHeight));
      frame.scrollTop = Math.min(
        line.offsetTop,
        rows.find((row) => row.offsetTop >= wanted)?.offsetTop ?? 0,
      );
    };
    const observer = new ResizeObserver(scroll);
    observer.observe(frame);
    return () => observer.disconnect();
  }, [shown, lines, entry]);
  const isDense = useMemo(
    () =>
      lines.some(
        (pieces) =>
          pieces.reduce((sum, [text, kind]) => sum + (kind === 'comment' ? 0 : text.length), 0) >
          ROOMY_LINE_MAX,
      ),
    [lines],
  );
  const isCommitted = status === 'committed';
  const name = ran && `${ran.name} ${ran.version === 0 ? 'draft' : `v${ran.version}`}`;
  return (
    <section
      className={styles['pane']}
      data-current={isCurrent || undefined}
      data-dense={isDense || undefined}
      data-testid="step-code"
    >
      <header>
        {letter}
        <h3 className="ellipsis" title={name && `${node}: ${name}, as it ran`}>
          {node}
        </h3>
        <p className="ellipsis" title={[name, worker && `on ${worker}`].join(' ')}>
          {run === undefined && name !== undefined && `${name} `}
          {worker !== undefined && `on ${worker}`}
          {run}
        </p>
        <span className={styles['state']} data-status={status}>
          {isCommitted && <Lock size={13} aria-hidden />}
          {status === 'waiting' ? 'not started' : status}
        </span>
        {children}
      </header>
      {ran === undefined ? (
        <p className={styles['none']}>This node has no code to show.</p>
      ) : (
        <div
          ref={box}
          className={styles['code']}
          role="group"
          aria-label={`The code of ${node}`}
          tabIndex={0}
        >
          {lines.map((pieces, at) => {
            const deed = at + 1 === here ? last : byLine.get(at + 1);
            const isAhead = status === 'running' && at + 1 > (here ?? Infinity) && !deed;
            const place = at + 1 === here ? 'here' : isAhead ? 'ahead' : undefined;
            return (
              <Line
                key={at}
                number={at + 1}
                isNow={deed === head}
                {...{ pieces, place, deed, isCommitted }}
              />
            );
          })}
        </div>
      )}
      {last !== undefined && here === undefined && (
        <div className={styles['code']} data-end>
          <Line
            pieces={last.record.kind === 'function.finished' ? ENDED : UNKNOWN_LINE}
            place={undefined}
            deed={last}
            isNow={last === head}
            isCommitted={isCommitted}
          />
        </div>
      )}
    </section>
  );
}
