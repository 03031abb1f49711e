/** The table of a story: each run's reads and writes in their order. */
import { SentenceView } from '../../../inspect/step/SentenceView.tsx';
import type { RaceStory } from './race-story.ts';
import styles from './Races.module.css';

export function RaceEvents({ story: { runs, events } }: { readonly story: RaceStory }) {
  return (
    <table className={styles['events']} aria-label="Reads and writes in their order">
      <thead>
        <tr>
          <th scope="col">Step</th>
          {runs.map(({ name, title, inputs, label = name }) => (
            <th key={name} scope="col">
              {title} {label !== title && <small>{label}</small>}
              <code>{inputs}</code>
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {[...events.entries()].map(([at, { step, run, sentence, source, isWitness }]) => (
          <tr key={at} data-witness={isWitness}>
            <th scope="row">{step}</th>
            {runs.map(({ name }) => (
              <td key={name}>
                {name === run && <SentenceView sentence={sentence} />}{' '}
                {name === run && source !== undefined && <small>{source}</small>}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
      {runs.some(({ outcome }) => outcome.length > 0) && (
        <tfoot>
          <tr>
            <th scope="row">End</th>
            {runs.map(({ name, outcome }) => (
              <td key={name}>
                <SentenceView sentence={outcome} />
              </td>
            ))}
          </tr>
        </tfoot>
      )}
    </table>
  );
}
