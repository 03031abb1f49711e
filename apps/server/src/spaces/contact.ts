/** Adds the person to ask to the message about a full space. */
import type { Problem } from '@stormglass/contract';
import type { RunRecord } from '@stormglass/control';

/** The limits on what a space stores. The others pass by themselves, or need no owner. */
const STORAGE_LIMITS: ReadonlySet<unknown> = new Set([
  'functions',
  'dags',
  'keys',
  'bytes',
  'triggers',
  'secrets',
  'api-keys',
]);

export const withContact = (problem: Problem, name: string): Problem =>
  STORAGE_LIMITS.has(problem['limit'])
    ? { ...problem, detail: `${problem.detail} If you need them all, ask ${name}.` }
    : problem;

/** The history keeps no name, since the owner may change it. */
export function runWithContact(run: RunRecord, nameOf: () => string): RunRecord {
  const text = run.outputField === 'error' ? run.output.join('') : '';
  if (!text.includes('"space-full"')) return run;
  const problem: Problem = JSON.parse(text);
  if (problem.type !== 'space-full') return run;
  return { ...run, output: [JSON.stringify(withContact(problem, nameOf()))] };
}
