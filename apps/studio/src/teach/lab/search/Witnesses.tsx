/** The values that the rule looked at. Lines that not all of them share are bold. */
import { type Experiment, playedRuns, type Verdict, type Witness } from '@stormglass/contract/lab';
import { Fragment } from 'react';
import { indexOfRun, nameOfCall } from '../play/actors.ts';
import styles from './Search.module.css';

const LINES_MAX = 5;
const LINE_LENGTH_MAX = 400;

const textOf = (value: unknown): string =>
  (typeof value === 'string' && value !== '' ? value : (JSON.stringify(value) ?? 'nothing')).slice(
    0,
    LINE_LENGTH_MAX,
  );

function linesOf(value: unknown): string[] {
  if (typeof value !== 'object' || value === null || Object.keys(value).length === 0)
    return [textOf(value)];
  return Array.isArray(value)
    ? value.map(textOf)
    : Object.entries(value).map(([name, field]) => `${name}: ${textOf(field)}`);
}

interface WitnessesProps {
  readonly verdict: Verdict;
  readonly experiment: Experiment;
}

export function Witnesses({ verdict: { witnesses, missing }, experiment }: WitnessesProps) {
  if (witnesses.length + missing.length === 0) return null;
  const cast = { runs: playedRuns(experiment) };
  // The picture calls a run by its letter.
  const labelOf = ({ label, access }: Witness) =>
    access && indexOfRun(cast, access.run) !== -1
      ? label.replace(/^\S+/u, () => nameOfCall(experiment, cast, access.run, access.node))
      : label;
  const rows = witnesses.map((witness, id) => ({
    ...witness,
    id,
    label: labelOf(witness),
    lines: linesOf(witness.value),
  }));
  const keys = [...new Set(witnesses.map(({ key }) => key))];
  return (
    <section aria-label="Values in this order">
      <div className={styles['row']}>
        <h2>Values in this order</h2>
        {keys.length === 1 && (
          <small className={styles['key']}>
            <code>{keys[0]}</code>
          </small>
        )}
      </div>
      <dl className={styles['witnesses']}>
        {rows.map(({ id, label, key, lines }) => (
          <Fragment key={id}>
            <dt>{label}</dt>
            <dd>
              {keys.length > 1 && <small className={styles['key']}>{key}</small>}
              {[...lines.slice(0, LINES_MAX).entries()].map(([position, line]) => (
                <code
                  key={position}
                  className="ellipsis"
                  title={line}
                  data-differs={rows.some((row) => !row.lines.includes(line))}
                >
                  {line}
                </code>
              ))}
              {lines.length > LINES_MAX && <small>and {lines.length - LINES_MAX} more</small>}
            </dd>
          </Fragment>
        ))}
      </dl>
      {missing.map((path) => (
        <small key={path}>
          There is no <code>{path}</code>.
        </small>
      ))}
    </section>
  );
}
