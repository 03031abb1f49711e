/** A short reference of the argument of a rule. */
import styles from './Search.module.css';

const inputs = [
  ["read.node['key']", 'The value that a node read last. The rule waits until it has.'],
  ['results.node', 'The value that a node returned.'],
  [
    "keys['key']",
    'The value in the store at the end. A rule on keys alone that is true at the start must stay true.',
  ],
  ["siblings['key']", 'All concurrent values in the store.'],
  ['runs.name', 'The read, results, status and attempts of any run. The first is named main.'],
  ['same(a, b)', 'Whether two values are deeply equal.'],
];

export function RuleInputs() {
  return (
    <dl className={styles['inputs']}>
      {inputs.map(([code, meaning]) => (
        <div key={code}>
          <dt>
            <code>{code}</code>
          </dt>
          <dd>{meaning}</dd>
        </div>
      ))}
    </dl>
  );
}
