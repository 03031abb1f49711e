// What the argument NAME of a command means: the function and the DAG of that name. `dags/NAME` and
// `functions/NAME` choose one.
import { failureOf, refused } from '../base/command-failure.mjs';

/** @param {string} argument */
export function splitTarget(argument) {
  const [, chosen, name = ''] = /^(?:(function|dag)s\/)?(.*)$/su.exec(argument) ?? [];
  return { kinds: chosen === undefined ? ['function', 'dag'] : [chosen], name };
}

/**
 * Asks about each definition that the name means, the function first. Fails if it means none.
 *
 * @template T
 * @param {string} argument
 * @param {(target: { kind: string, path: string }) => Promise<T>} ask fails as the server does if the
 * target does not exist
 * @param {number} [countMax] 1 for a command that can act on only one
 * @returns {Promise<[T, ...T[]]>}
 */
export async function withTargets(argument, ask, countMax = Infinity) {
  const { kinds, name } = splitTarget(argument);
  /** @type {T[]} */
  const answers = [];
  /** @type {import('../base/command-failure.mjs').Problem} */
  let missing = { type: 'not-found', detail: '' };
  for (const kind of kinds) {
    if (answers.length >= countMax) break;
    try {
      answers.push(await ask({ kind, path: `/${kind}s/${encodeURIComponent(name)}` }));
    } catch (error) {
      missing = failureOf(error).problem;
      if (missing.type !== `${kind}-not-found`) throw error;
    }
  }
  const [first, ...others] = answers;
  if (first !== undefined) return [first, ...others];
  const what = kinds.join(' or ').replace('dag', 'DAG');
  const detail = `No ${what} is called ${name}. Deploy it first, or check the name and --space.`;
  throw refused({ ...missing, detail });
}
