/** The sentences at the top of the Live view. */
import { Check } from 'lucide-react';
import { Fragment, useState } from 'react';
import { Link } from 'wouter';
import { useMayChange } from '../../base/backend/use-rights.ts';
import { lostUpdateRemedy } from '../../base/text/levels.ts';
import { ageText, countText } from '../../base/text/format-amount.ts';
import { FigureLink } from './FigureLink.tsx';
import type { Counted } from './figures.ts';
import { basisText, contentionText, headlineOf, silenceText, totalsOf } from './headline.ts';
import { type NewestLoss, newestLossOf, noneLostText } from './none-lost.ts';
import { useNowMs } from '../../base/backend/use-now-ms.ts';
import { timeText } from '../../base/text/time-text.ts';

/** A window stops no sooner, whatever the browser's clock says. */
const AGE_MS_MIN = 6_000;

interface LiveHeadlineProps {
  readonly traffic: Counted;
  /** The key whose loss is being repaired. */
  readonly about: string | undefined;
  /** Why the figures no longer change. */
  readonly interruption: string | undefined;
}

function StoppedAt({ at }: { readonly at: string }) {
  const nowMs = useNowMs(true, 1_000);
  return (
    <b data-testid="live-stopped">
      The last traffic, {ageText(Math.max(AGE_MS_MIN, nowMs - Date.parse(at)))} ago, at{' '}
      {timeText(at, new Date(nowMs))}.{' '}
    </b>
  );
}

export function LiveHeadline({ traffic, about, interruption }: LiveHeadlineProps) {
  const { tone, figure, subject, ending, why, note } = headlineOf(traffic, about);
  const isRepairOffered = useMayChange() && traffic.kind === undefined;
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
        : `Earlier, at least ${countText(lostBefore, 'update was', 'updates were')} lost.`),
    note,
    contentionText(traffic),
    held !== undefined && `${countText(held, 'run waits', 'runs wait')} for a limit.`,
    !isRepairOffered && isAboutKey && tone === 'danger' && lostUpdateRemedy,
  ].filter(Boolean);
  const [totals, basis] = [totalsOf(traffic, !isAboutKey), basisText(traffic)];
  const warning = interruption ?? silenceText(traffic);
  return (
    <>
      <h2 data-tone={tone} data-testid="live-headline">
        {tone === 'success' && <Check size="1em" aria-hidden />}
        <FigureLink figure={figure} part="worst" />
        {subject !== undefined && (
          <>
            {` ${subject.preposition} `}
            <code>{subject.name}</code>
          </>
        )}
        {ending === '.' ? ending : ` ${ending}`} {why !== undefined && <Link href={why}>Why?</Link>}
      </h2>
      <p>
        {traffic.stoppedAt !== undefined && <StoppedAt at={traffic.stoppedAt} />}
        <span data-testid="live-totals">
          {totals.map((total, at) => (
            <Fragment key={at}>
              <FigureLink figure={total} part={total.part} />
              {at < totals.length - 1 ? ', ' : '. '}
            </Fragment>
          ))}
        </span>
        <span data-testid="live-basis">{basis && `${basis}.`}</span> {notes.join(' ')}{' '}
        <mark role="status">{warning}</mark>
      </p>
    </>
  );
}
