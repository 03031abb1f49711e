/** A run's code, with an arrow where it stands and annotations beside its lines. Folded, only those. */
import { type ReactNode, useLayoutEffect, useRef } from 'react';
import { type LineAnnotation, AnnotationTag, type State, StateTag } from './Tags.tsx';
import styles from './CodePane.module.css';

export type Pieces = readonly (readonly [text: string, kind: string])[];

export interface CodeLine {
  /** Its number, or whatever else stands before it. */
  readonly gutter?: ReactNode;
  readonly pieces: Pieces;
  /** Stands in place of code, such as a block's sentence. */
  readonly content?: ReactNode;
  readonly place?: 'here' | 'ahead' | undefined;
  readonly annotation?: LineAnnotation | undefined;
}

/** A source with longer lines gets smaller type. */
const ROOMY_LINE_MAX = 62;

function Line({ gutter, pieces, content, place, annotation }: CodeLine) {
  return (
    <div
      data-line={typeof gutter === 'number' ? gutter : undefined}
      data-place={place}
      aria-current={(place === 'here' && 'step') || undefined}
    >
      {place === 'here' && (
        <svg className={styles['arrow']} viewBox="0 0 22 18" role="img" aria-label="Here">
          <path d="M1 6h10V1l10 8-10 8v-5H1z" />
        </svg>
      )}
      <i>{gutter}</i>
      {content !== undefined ? (
        <p>{content}</p>
      ) : (
        <code>
          {pieces.map(([text, kind], at) => (
            <span key={at} data-kind={kind}>
              {text}
            </span>
          ))}
        </code>
      )}
      {annotation !== undefined && <AnnotationTag {...annotation} />}
    </div>
  );
}

interface CodePaneProps {
  readonly anchor?: string | undefined;
  readonly badge?: ReactNode;
  readonly name: string;
  readonly nameTitle?: string | undefined;
  /** The badge says the name already. */
  readonly isNameHidden?: boolean | undefined;
  readonly detail?: ReactNode;
  readonly detailTitle?: string | undefined;
  readonly state?: State | undefined;
  readonly isCurrent?: boolean | undefined;
  /** A text stands in place of code that there is not. */
  readonly lines: readonly CodeLine[] | string;
  /** The line to keep in view, and the one above which the view does not begin. Both count from 1. */
  readonly view?: { readonly shown: number; readonly start?: number | undefined } | undefined;
  /** An annotation whose line is unknown. */
  readonly lastLine?: CodeLine | undefined;
  /** Stands on the lower edge. */
  readonly action?: ReactNode;
  /** Stand at the end of the heading. */
  readonly children?: ReactNode;
}

function scrollTo(frame: HTMLElement, shown: number, start = 1): void {
  const rows = [...frame.children].filter((row) => row instanceof HTMLElement);
  const line = rows[shown - 1];
  if (line === undefined) return;
  const end = (rows.at(-1)?.offsetTop ?? 0) + (rows.at(-1)?.offsetHeight ?? 0);
  const middle = line.offsetTop - (frame.clientHeight - line.offsetHeight) / 2;
  const least = line.offsetTop + line.offsetHeight - frame.clientHeight;
  const top = shown >= start ? (rows[start - 1]?.offsetTop ?? 0) : 0;
  const wanted = Math.max(
    least,
    top,
    Math.min(middle - line.offsetHeight, end - frame.clientHeight),
  );
  // The view begins with a whole line.
  frame.scrollTop = Math.min(
    line.offsetTop,
    rows.find((row) => row.offsetTop >= wanted)?.offsetTop ?? 0,
  );
}

/** With a `view` the pane takes the room that it gets and scrolls. Without, it is as high as its lines. */
export function CodePane(props: CodePaneProps) {
  const { name, state, lines, view, lastLine, action } = props;
  const box = useRef<HTMLDivElement>(null);
  const { shown, start } = view ?? {};
  useLayoutEffect(() => {
    const frame = box.current;
    if (frame === null || shown === undefined) return undefined;
    const observer = new ResizeObserver(() => scrollTo(frame, shown, start));
    observer.observe(frame);
    return () => observer.disconnect();
  }, [shown, start, lines.length]);
  const lengthOf = ({ pieces }: CodeLine) =>
    pieces.reduce((sum, [text, kind]) => sum + (kind === 'comment' ? 0 : text.length), 0);
  const isDense =
    typeof lines !== 'string' && lines.some((line) => lengthOf(line) > ROOMY_LINE_MAX);
  return (
    <section
      className={styles['pane']}
      data-anchor={props.anchor}
      data-current={props.isCurrent || undefined}
      data-dense={isDense || undefined}
      data-scrolls={view !== undefined || undefined}
      data-testid="step-code"
    >
      <header>
        {props.badge}
        {!props.isNameHidden && (
          <h2 className="ellipsis" title={props.nameTitle ?? name}>
            {name}
          </h2>
        )}
        <p
          className="ellipsis"
          title={props.detailTitle ?? (typeof props.detail === 'string' ? props.detail : undefined)}
        >
          {props.detail}
        </p>
        {state && <StateTag {...state} />}
        {props.children}
      </header>
      {typeof lines === 'string' ? (
        <p className={styles['none']}>{lines}</p>
      ) : (
        <div
          ref={box}
          className={styles['code']}
          role="group"
          aria-label={`The code of ${name}`}
          tabIndex={view && 0}
        >
          {lines.map((line, at) => (
            <Line key={at} {...line} />
          ))}
        </div>
      )}
      {lastLine && (
        <div className={styles['code']} data-end>
          <Line {...lastLine} />
        </div>
      )}
      {Boolean(action) && <div className={styles['action']}>{action}</div>}
    </section>
  );
}

interface FoldedRunProps {
  readonly badge: ReactNode;
  readonly name?: string | undefined;
  readonly detail?: string | undefined;
  readonly onUnfold?: (() => void) | undefined;
  readonly children: ReactNode;
}

export function FoldedRun({ badge, name, detail, onUnfold, children }: FoldedRunProps) {
  const head = (
    <>
      {badge}{' '}
      {name !== undefined && (
        <b className="ellipsis" title={name}>
          {name}
        </b>
      )}{' '}
      <small>{detail}</small>
    </>
  );
  return (
    <div className={styles['folded']} data-testid="folded-run">
      {onUnfold ? (
        <button type="button" title="Show its code" onClick={onUnfold}>
          {head}
        </button>
      ) : (
        <p>{head}</p>
      )}
      <div>{children}</div>
    </div>
  );
}
