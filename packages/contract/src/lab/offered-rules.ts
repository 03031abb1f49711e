/**
 * The rules that fit every experiment. Each asks for one of the anomalies in docs/studio/lab.md#rules.
 */
const titles = {
  lostWrite: 'No write is lost',
  olderRead: 'A run never sees a key go back',
  missedCause: 'No effect without its cause',
  unequalRead: 'Two nodes read the same',
  writeSkew: 'No two runs decide on what the other changes',
  readSkew: 'A run sees all of a commit, or none',
  unequalReread: 'A node reads the same twice',
};

export type AnomalyName = keyof typeof titles;

export const ruleAgainst = (anomaly: AnomalyName) => ({
  title: titles[anomaly],
  source: `export default ({ ${anomaly} }) =>\n  !${anomaly}\n`,
});

export const offeredRules = [
  ruleAgainst('lostWrite'),
  ruleAgainst('olderRead'),
  ruleAgainst('missedCause'),
  ruleAgainst('unequalRead'),
  ruleAgainst('writeSkew'),
  ruleAgainst('readSkew'),
  ruleAgainst('unequalReread'),
] as const;
