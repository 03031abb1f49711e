/** A run on the cards of a *For each*: the number of items at each block, and the shown item's outcome. */
import { useStore } from 'zustand';
import { useRun } from '../../../base/backend/run-store.ts';
import type { Card } from '../../../base/blocks/drawing.ts';
import { countsAt, outcomeAt } from '../../../base/blocks/item-runs.ts';
import { useBoxRun } from '../../../base/run/marks/use-box-run.ts';
import type { CardGeometry } from '../measure/card-geometry.ts';
import { sceneStore } from '../scene-store.ts';
import styles from './Card.module.css';

export function BoxRunCount({ card }: { readonly card: Card }) {
  const run = useBoxRun(card);
  if (run === undefined) return null;
  const { count, listed = count } = run;
  return (
    <span className={styles['count']}>{count === listed ? count : `${count} of ${listed}`}</span>
  );
}

export function InnerRun({
  card,
  geometry,
}: {
  readonly card: Card;
  readonly geometry: CardGeometry;
}) {
  const { id, kind } = card;
  const box = useStore(sceneStore, ({ scene }) => scene.input.sketch.card(card.box));
  const isDryRun = useRun(({ outcome }) => outcome?.isDryRun === true);
  const run = useBoxRun(box);
  if (box === undefined || run === undefined) return null;
  const { passed, ended, failed, isExact } = countsAt(box, id, run);
  const verb = kind === 'if' ? 'Yes' : kind === 'request' && !isDryRun ? 'sent' : 'passed';
  const { shown } = run;
  const outcome = shown && outcomeAt(box, id, shown);
  const texts = {
    passed: verb,
    ended: 'No',
    failed: shown?.message,
    'not reached': 'did not get here',
  };
  return (
    <p
      className={styles['innerRun']}
      style={{ top: geometry.footTop - 4 }}
      data-testid={`items-${id}`}
      data-failed={failed > 0 || undefined}
    >
      <span title={outcome && texts[outcome]}>
        {outcome !== undefined && (
          <>
            {shown?.label}:{' '}
            <span data-failed={outcome === 'failed' || undefined}>{texts[outcome]}</span>
          </>
        )}
      </span>{' '}
      <b>{`${isExact ? '' : 'at least '}${passed} ${verb}`}</b>
      {ended > 0 && <b>{` ${ended} No`}</b>}
      {failed > 0 && <b data-failed>{` ${failed} failed`}</b>}
    </p>
  );
}
