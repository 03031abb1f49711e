/** The time of `square(increment(x))`: the published figures and ours, each side on its own scale. */
import { composition } from 'virtual:measured-reads';
import { type CompositionPart, figureText, headlineOf, sidesOf } from './composition-view.ts';
import frame from './Frame.module.css';
import styles from './Composition.module.css';

export interface CompositionProps {
  readonly part: CompositionPart;
}

export const CompositionHeadline = ({ part }: CompositionProps) =>
  composition === null ? 'Function composition' : headlineOf(composition, part);

export function Composition({ part }: CompositionProps) {
  if (composition === null)
    return <p role="alert">This build has no figures of the evaluation “composition”.</p>;
  return (
    <div className={frame['frame']}>
      <div className={styles['sides']} data-testid="composition">
        {sidesOf(composition, part).map(({ title, setting, bars, finding, footnote }) => (
          <section key={title} aria-label={title}>
            <header>
              <h2>{title}</h2>
              <span>{setting}</span>
              <span aria-hidden>Median</span>
              <span aria-hidden>p99</span>
            </header>
            <ul>
              {bars.map(({ name, note, medianMs, p99Ms, length, isOwn }) => (
                <li key={name + note} data-own={isOwn || undefined}>
                  <span>
                    <b>{name}</b> {note}
                  </span>
                  <span className="visually-hidden">median</span>
                  <b>{figureText(medianMs)}</b>
                  <span className="visually-hidden">p99</span>
                  <span>{p99Ms === undefined ? '–' : figureText(p99Ms)}</span>
                  <i style={{ width: `${length * 100}%` }} />
                </li>
              ))}
            </ul>
            <footer>
              <b>{finding}</b> {footnote}
            </footer>
          </section>
        ))}
      </div>
    </div>
  );
}
