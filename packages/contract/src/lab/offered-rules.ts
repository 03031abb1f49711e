/**
 * The rules that fit every experiment. Each asks for one of the anomalies in docs/lab.md#rules.
 */
const absenceOf = (anomaly: string): string =>
  `export default ({ ${anomaly} }) =>\n  !${anomaly}\n`;

export const offeredRules = [
  { title: 'No write is lost', source: absenceOf('lostWrite') },
  { title: 'A run never sees a key go back', source: absenceOf('olderRead') },
  { title: 'No effect without its cause', source: absenceOf('missedCause') },
  { title: 'Two nodes read the same', source: absenceOf('unequalRead') },
] as const;
