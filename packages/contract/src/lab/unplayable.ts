/** The Lab runs functions in the page, which has no Python. */
import type { DagBody } from '../http/dags.ts';
import type { LabFunction } from './experiment.ts';

/** A sentence that names the first Python function and its node; `undefined` if there is none. */
export function whyUnplayable(
  functions: readonly Pick<LabFunction, 'name' | 'language'>[],
  dags: readonly Pick<DagBody, 'nodes'>[],
): string | undefined {
  const name = functions.find(({ language }) => language === 'python')?.name;
  if (name === undefined) return undefined;
  const node = dags.flatMap(({ nodes }) => nodes).find((one) => one.function === name)?.id ?? name;
  const subject = node === name ? `${name} is` : `The node ${node} calls ${name}, which is`;
  return `${subject} a Python function. The Lab plays only JavaScript and TypeScript.`;
}
