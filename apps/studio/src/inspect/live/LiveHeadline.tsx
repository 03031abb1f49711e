/** The band at the top of the Live view. */
import { Check } from 'lucide-react';
import { Fragment, useState } from 'react';
import { Link } from 'wouter';
import { useMayChange } from '../../base/backend/use-rights.ts';
import { lostUpdateRemedy } from '../../base/text/levels.ts';
import { countText } from '../../base/text/format-amount.ts';
import { FigureLink } from './FigureLink.tsx';
import type { Counted } from './figures.ts';
import { basisText, headlineOf, silenceText, totalsOf } from './headline.ts';
import { type NewestLoss, newestLossOf, noneLostText } from './none-lost.ts';
import styles from './Live.module.css';

interface LiveHeadlineProps {
  readonly traffic: Counted;
  /** The key whose loss is being repaired. */
  readonly about: string | undefined;
  /** Why the figures no longer change. */
  readonly interruption: string | undefined;
}

export function LiveHeadline({ traffic, about, interruption }: LiveHeadlineProps) {
  const { tone, figure, subject, ending, why, note } = headlineOf(traffic, about);
  const mayChange = useMayChange();
  const [lossBefore, setLoss] = useState<NewestLoss>();
  const loss = newestLossOf(traffic, subject?.name, lossBefore);
  if (loss !== lossBefore) setLoss(loss);
  const { of, lostBefore, held } = traffic;
  const isAboutKey = subject?.preposition === 'of';
  const notes = [
    tone === 'success' || of !== undefined ? undefined : noneLostText(traffic, loss),
    lostBefore !== undefined &&
      (of === 'newest'
        ? 'Runs before the last change lost updates, and are left out.'
        : `Earlier, ${countText(lostBefore, 'update was', 'updates were')} lost.`),
    note,
    held !== undefined && `${countText(held, 'run waits', 'runs wait')} for a limit.`,
    !mayChange && isAboutKey && tone === 'danger' && lostUpdateRemedy,
  ].filter(Boolean);
  const warning = interruption ?? silenceText(traffic);
  return (
    <>
      <div className={styles['verdict']}>
        <h2 data-tone={tone} data-testid="live-headline">
          {tone === 'success' && <Check size="1em" aria-hidden />}
          <FigureLink figure={figure} part="worst" />
          {subject !== undefined && (
            <>
              {` ${subject.preposition} `}
              <code>{subject.name}</code>
            </>
          )}
          {ending === '.' ? ending : ` ${ending}`}{' '}
          {why !== undefined && <Link href={why}>Why?</Link>}
        </h2>
        {notes.length > 0 && <p>{notes.join(' ')}</p>}
      </div>
      <div className={styles['totals']}>
        <p data-testid="live-totals">
          {totalsOf(traffic, !isAboutKey).map((total, at) => (
            <Fragment key={at}>
              {at > 0 && ' · '}
              <FigureLink figure={total} />
            </Fragment>
          ))}
        </p>
        <p data-testid="live-basis">
          <mark role="status">{warning}</mark> {basisText(traffic)}
        </p>
      </div>
    </>
  );
}
