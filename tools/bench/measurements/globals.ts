/**
 * `npm run bench -- globals [WORD]`: the web's globals and Node's modules in a function, beside Node itself.
 * With a word, only the cases that have it in their name. The shortest of three times counts, so that a
 * busy core hardly matters.
 */
import { createRequire } from 'node:module';
import { compileFunction } from 'node:vm';
import type { Result } from '../harness/benchmark.ts';
import type { Context } from '../harness/context.ts';
import { type Compared, comparisonTable, costBeside } from '../report/comparison.ts';
import { figure } from '../report/wording.ts';
import { type Case, cases, CODERS, encodings } from './globals-cases.ts';

/** How many cases the table has beside Node. The console has all. */
const SLOWEST = 5;

const sourceOf = ([, setUp, timed]: Case): string => `async () => {
  ${setUp}
  let shortestMs = Infinity;
  for (let round = 0; round < 3; round++) {
    const startMs = performance.now();
    { ${timed} }
    shortestMs = Math.min(shortestMs, performance.now() - startMs);
  }
  return shortestMs;
}`;

export async function measureGlobals(
  context: Context,
  [word = '']: readonly string[],
): Promise<Result> {
  const server = await context.stormglass();
  const api = context.clientOf(server);
  const inFunction = async (one: Case): Promise<number> => {
    await api.putFunction('case', `module.exports = ${sourceOf(one)}`, { timeoutMs: 20_000 });
    return Number((await api.invokeFunction('case', {})).result);
  };
  const codersMs = await inFunction(CODERS);
  const ofEncodings: Compared[] = [];
  const besideNode: (Compared & { readonly times: number })[] = [];
  for (const one of cases.filter(([name]) => name.includes(word))) {
    const [name] = one;
    const inNode = compileFunction(`return (${sourceOf(one)})()`, ['require']);
    const nodeMs = Number(await Reflect.apply(inNode, undefined, [createRequire(import.meta.url)]));
    const ms = await inFunction(one);
    context.progress(`${name}: ${figure(ms)} ms, and ${figure(nodeMs)} in Node`);
    besideNode.push({ ...costBeside(name, ms, 'Node', nodeMs), times: ms / nodeMs });
    if (encodings.includes(one))
      ofEncodings.push(costBeside(name, ms, 'TextEncoder and TextDecoder', codersMs));
  }
  const slowest = besideNode.toSorted((a, b) => b.times - a.times).slice(0, SLOWEST);
  return {
    workload: `The encodings of Buffer, and the ${slowest.length} of ${besideNode.length} cases that are furthest from Node.`,
    tables: [comparisonTable('Shortest ms', [...ofEncodings, ...slowest])],
  };
}
