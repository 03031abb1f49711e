// The argument NAME of `invoke` and `logs`: a function, else a DAG. `dags/NAME` and `functions/NAME` choose.
import { failureOf, refused } from '../base/command-failure.mjs';

/** @param {string} argument */
export function splitTarget(argument) {
  const [, chosen, name = ''] = /^(?:(function|dag)s\/)?(.*)$/su.exec(argument) ?? [];
  return { kinds: chosen === undefined ? ['function', 'dag'] : [chosen], name };
}

/**
 * @template T
 * @param {string} argument
 * @param {(target: { kind: string, path: string }) => Promise<T>} ask fails as the server does if the
 * target does not exist
 */
export async function withTarget(argument, ask) {
  const { kinds, name } = splitTarget(argument);
  for (const kind of kinds) {
    try {
      return await ask({ kind, path: `/${kind}s/${encodeURIComponent(name)}` });
    } catch (error) {
      const { problem } = failureOf(error);
      if (problem.type !== `${kind}-not-found`) throw error;
      if (kind !== kinds.at(-1)) continue;
      const what = kinds.join(' or ').replace('dag', 'DAG');
      const detail = `No ${what} is called ${name}. Deploy it first, or check the name and --space.`;
      throw refused({ ...problem, detail });
    }
  }
  throw new Error('The last kind has returned or thrown.');
}
