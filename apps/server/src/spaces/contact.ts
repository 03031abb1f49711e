/** Ends the sentence about a full space with the person to ask. */
import type { Problem } from '@stormglass/contract';
import type { RunRecord } from '@stormglass/control';

export const withContact = (problem: Problem, name: string): Problem => ({
  ...problem,
  detail: problem.detail.replace(/(?<=Delete some(?: keys)?)\.$/u, () => `, or ask ${name}.`),
});

/** The history keeps no name, since the owner may change it. */
export function runWithContact(run: RunRecord, nameOf: () => string): RunRecord {
  const text = run.outputField === 'error' ? run.output.join('') : '';
  if (!text.includes('"space-full"')) return run;
  const problem: Problem = JSON.parse(text);
  if (problem.type !== 'space-full') return run;
  return { ...run, output: [JSON.stringify(withContact(problem, nameOf()))] };
}
