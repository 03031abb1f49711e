/** Two runs side by side, call by call. A line joins the first difference with what follows from it. */
import { getInvocation } from '@stormglass/client';
import type { ComparedRow, ComparedSide, RunComparison } from '@stormglass/contract';
import { ArrowRight, ArrowUpRight, Code, CornerDownLeft, Play } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import { Link } from 'wouter';
import { listedRunAddress, subjectOf } from '../../base/address/addresses.ts';
import { useBackend } from '../../base/backend/backend.ts';
import { useSnapshot } from '../../base/backend/queries.ts';
import { FittedVector } from '../../base/clock-glyph/FittedVector.tsx';
import { cutText, isDifference, verbOf } from '../../base/run/compare/difference-text.ts';
import { runLabelOf } from '../../base/text/run-label.ts';
import { Button } from '../../base/ui/Button.tsx';
import { Mark } from '../../base/ui/Mark.tsx';
import styles from './Compare.module.css';
import { fieldsOf, remarkOn, repeatsFirst, sectionsOf, type ShownRow } from './comparison-view.ts';

const SIGNS = { same: '=', incidental: '≈', differs: '≠', follows: '', unknown: '?' } as const;

function KindMark({ kind }: Pick<ComparedRow, 'kind'>) {
  if (kind === 'read' || kind === 'query') return <Mark kind="hit" size={13} />;
  if (kind === 'write') return <Mark kind="write" size={13} />;
  const Icon = {
    code: Code,
    input: ArrowRight,
    response: ArrowRight,
    answer: ArrowRight,
    request: ArrowUpRight,
    start: Play,
    result: CornerDownLeft,
  }[kind];
  return <Icon size={13} aria-hidden />;
}

function Writer({ invocation }: { readonly invocation: string }) {
  const backend = useBackend();
  const { value: run } = useSnapshot(['run', invocation], () => getInvocation(backend, invocation));
  if (run === undefined) return <>Written by the run {invocation}.</>;
  return (
    <>
      Written by{' '}
      <Link href={listedRunAddress(run)}>
        {subjectOf(run).name}, {runLabelOf(run).text}
      </Link>
      .
    </>
  );
}

function Origin({ side: { version, writer, etag } }: { readonly side: ComparedSide }) {
  if (etag === undefined || typeof version !== 'object') return null;
  return (
    <div className={styles['origin']}>
      <span>
        {writer === undefined ? (
          'Written over HTTP, or by no recorded run.'
        ) : (
          <Writer invocation={writer} />
        )}
      </span>
      <div className={styles['vector']}>
        <FittedVector version={version} />
      </div>
    </div>
  );
}

function Cell({
  row,
  which,
  showsOrigin,
}: {
  readonly row: ComparedRow;
  readonly which: 'a' | 'b';
  readonly showsOrigin: boolean;
}) {
  const side = row[which];
  const letter = <i aria-label={`In ${which.toUpperCase()}`} data-run={which} />;
  if (side === undefined)
    return (
      <div className={styles['cell']}>
        {letter}
        <small>{row.state === 'unknown' ? 'not known' : 'does not happen'}</small>
      </div>
    );
  const { fields, more } = fieldsOf(row, which);
  const name =
    row.kind === 'request' || row.kind === 'response'
      ? `${side.operation} ${side.name}`
      : side.name;
  return (
    <div className={styles['cell']}>
      {letter}
      {name && <code title={name}>{cutText(name, 48)}</code>}
      {side.operation === 'failed' && <span data-part="failed">fails</span>}
      {fields.map((field) => (
        <span key={field.name} title={field.text}>
          {cutText(field.name)}{' '}
          <b data-long={field.text.length > 12 || undefined}>
            {cutText(field.text, row.state === 'differs' ? 80 : 28)}
          </b>
        </span>
      ))}
      {more > 0 && <small>and {more === 1 ? '1 field' : `${more} fields`}</small>}
      {row.state === 'differs' && row.kind === 'read' && showsOrigin && <Origin side={side} />}
    </div>
  );
}

const reveal = (row: HTMLElement | null): void => row?.scrollIntoView({ block: 'nearest' });

interface ComparisonTableProps {
  readonly comparison: RunComparison;
  readonly heads: readonly [ReactNode, ReactNode];
  readonly isReplay: boolean;
  /** The address of a row's event in Step, if it has one. */
  readonly stepOf: (row: ComparedRow) => string | undefined;
}

export function ComparisonTable({ comparison, heads, isReplay, stepOf }: ComparisonTableProps) {
  const [isUnfolded, setUnfolded] = useState(false);
  const { first, rows } = comparison;
  const { sections, folded, omitted } = sectionsOf(comparison, isUnfolded);
  const last = Math.max(
    first ?? -1,
    rows.findLastIndex(({ cause }) => cause === first),
  );
  const lineOf = ({ at }: ShownRow) => {
    if (first === null || at < first || at > last || first === last) return undefined;
    return at === first ? 'begins' : at === last ? 'ends' : 'passes';
  };
  return (
    <section className={styles['table']} aria-label="Comparison" data-testid="comparison">
      <header>
        <div>{heads[0]}</div>
        <div>{heads[1]}</div>
      </header>
      {sections.map((section) => (
        <div
          key={section.key}
          className={styles['section']}
          data-nested={section.isNested || undefined}
        >
          <h3>
            {section.name} <small>{section.note}</small>
          </h3>
          <ul>
            {section.rows.map((shown) => {
              const { at, row } = shown;
              const step = stepOf(row);
              const showsOrigin = !isReplay && !repeatsFirst(row, comparison);
              return (
                <li
                  key={at}
                  ref={at === first ? reveal : undefined}
                  data-state={row.state}
                  data-first={at === first || undefined}
                  data-different={isDifference(row) || undefined}
                >
                  <span className={styles['verb']}>
                    <KindMark kind={row.kind} />
                    {step === undefined ? (
                      verbOf(row)
                    ) : (
                      <Link href={step} title="Open this moment in Step">
                        {verbOf(row)}
                      </Link>
                    )}
                  </span>
                  <Cell row={row} which="a" showsOrigin={showsOrigin} />
                  <span className={styles['sign']} data-line={lineOf(shown)}>
                    <span role="img" aria-label={row.state}>
                      {SIGNS[row.state]}
                    </span>
                  </span>
                  <Cell row={row} which="b" showsOrigin={showsOrigin} />
                  <span className={styles['remark']}>{remarkOn(shown, comparison)}</span>
                </li>
              );
            })}
          </ul>
        </div>
      ))}
      {folded + omitted > 0 && (
        <footer>
          {folded > 0 && (
            <Button variant="link" onPress={() => setUnfolded(true)}>
              Show the {folded.toLocaleString('en')} rows without a difference
            </Button>
          )}
          {omitted > 0 && <span>{omitted.toLocaleString('en')} further rows are not shown.</span>}
        </footer>
      )}
    </section>
  );
}
