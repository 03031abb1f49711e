/** Live's repairs, as the choice for the next round. */
import type { ShopRepairs } from '@stormglass/contract';
import { withBase } from '../../../base/address/base-path.ts';
import { Modal } from '../../../base/class/Modal.tsx';
import { DiffExcerpt } from '../../../base/diff/TextDiff.tsx';
import { buttonLook, TouchButton } from '../../../base/ui/TouchButton.tsx';
import { REPAIR_TITLES, warningText } from '../../../base/text/repair-words.ts';
import styles from './Buy.module.css';

export type Repair = ShopRepairs['repairs'][number];

function sentenceOf({ kind, draft }: Repair): string {
  if (kind === 'serializable') return 'Changes no code. Runs that write one key take turns.';
  const how = draft === undefined ? 'By hand.' : 'Rewrites the get and the put.';
  return `${how} A run starts again if the key has changed meanwhile.`;
}

interface RepairsProps {
  readonly found: ShopRepairs;
  readonly nextRound: number;
  /** Whether the current round has a repair, which the next one may leave out. */
  readonly isRepaired: boolean;
  readonly onChoose: (repair: Repair | undefined) => void;
  readonly onClose: () => void;
  /** In a lecture, the key that continues takes the first repair. */
  readonly onNext?: () => void;
}

export function Repairs({ found, nextRound, isRepaired, onChoose, onClose, onNext }: RepairsProps) {
  const { place, repairs } = found;
  return (
    <Modal
      title="Repair it"
      size="wide"
      onClose={onClose}
      onKey={({ code, repeat }) =>
        !repeat && ['ArrowRight', 'PageDown'].includes(code) && onNext?.()
      }
    >
      <div className={styles['repairs']}>
        <h2>Repair it</h2>
        <p>A repair is a draft for the next round. The published shop stays as it is.</p>
        {repairs.length === 0 && (
          <p>The shop runs at Serializable, and no function puts its stock.</p>
        )}
        {repairs.map((repair) => {
          const title = REPAIR_TITLES[repair.kind].join(' ');
          const source = repair.draft?.functions?.[0]?.source;
          return (
            <section key={repair.kind} aria-label={title}>
              <div>
                <h3>{title}</h3>
                <p>{sentenceOf(repair)}</p>
                {repair.warnings.map((warning) => (
                  <p key={warningText(warning)} data-warning>
                    {warningText(warning)}
                  </p>
                ))}
              </div>
              {repair.draft === undefined ? (
                <a
                  {...buttonLook()}
                  href={withBase(`/s/class/f/${encodeURIComponent(place?.function ?? '')}`)}
                  target="_blank"
                  rel="noreferrer"
                >
                  Open {place?.function}
                </a>
              ) : (
                <TouchButton variant="primary" onClick={() => onChoose(repair)}>
                  Open round {nextRound}
                </TouchButton>
              )}
              {source !== undefined && place !== undefined && (
                <figure>
                  <DiffExcerpt before={place.source} after={source} />
                </figure>
              )}
            </section>
          );
        })}
        {isRepaired && (
          <TouchButton onClick={() => onChoose(undefined)}>
            Open round {nextRound} without a repair
          </TouchButton>
        )}
      </div>
    </Modal>
  );
}
