/** The figures inside one node of the Live view. */
import { ReadBar } from '../../base/run/marks/ReadBar.tsx';
import { FigureLink } from './FigureLink.tsx';
import type { CalledNode, NodeFigures } from './node-figures.ts';
import styles from './LiveGraph.module.css';

function Reads({ bar }: Pick<CalledNode, 'bar'>) {
  if (bar.length === 0) return <div className={styles['bar']} />;
  return (
    <div className={styles['bar']} role="group" aria-label={bar.map(({ text }) => text).join(', ')}>
      <ReadBar shares={bar} />
    </div>
  );
}

interface NodeRowsProps {
  readonly figures: NodeFigures;
  /** A compact node has one row. */
  readonly isCompact: boolean;
  /** Without that row, errors take the place of the p95. */
  readonly hasErrorRow: boolean;
}

export function NodeRows({ figures, isCompact, hasErrorRow }: NodeRowsProps) {
  if (figures.status !== 'called') return <p className={styles['row']}>{figures.text}</p>;
  const { rate, p95, errors, bar, hits, rest, lost } = figures;
  const showsErrors = !hasErrorRow && errors.href !== undefined;
  return (
    <>
      <p className={styles['row']}>
        <FigureLink figure={rate} part="rate" title="Calls a second, over the last five seconds">
          <b>{rate.text}</b>/s
        </FigureLink>
        {showsErrors && (
          <FigureLink figure={errors} part="errors" title={errors.text}>
            {isCompact ? 'errors' : errors.text.replace('about ', '≈')}
          </FigureLink>
        )}
        {p95 !== undefined && !showsErrors && (
          <FigureLink figure={p95} part="p95" title="95 of 100 calls took at most this long">
            {!isCompact && <small>p95 </small>}
            {p95.text}
          </FigureLink>
        )}
      </p>
      {hasErrorRow && (
        <p className={styles['row']}>
          <FigureLink figure={errors} part="errors" />
        </p>
      )}
      <Reads bar={bar} />
      {!isCompact && (
        <p className={styles['row']}>
          <FigureLink figure={hits ?? { text: 'no reads' }} part="hits" />
          {rest !== undefined && <FigureLink figure={rest} part={rest.kind} />}
        </p>
      )}
      {lost !== undefined && <FigureLink figure={lost} part="lost" title={lost.title} />}
    </>
  );
}
