/**
 * Looks up a function's parameter by name, in constant time: a function may have thousands.
 */
import type { FunctionDefinition, Parameter } from './dag.ts';

const indexes = new WeakMap<readonly Parameter[], ReadonlyMap<string, Parameter>>();

export function parameterOf(
  { parameters }: Pick<FunctionDefinition, 'parameters'>,
  name: string,
): Parameter | undefined {
  const known = indexes.get(parameters);
  if (known !== undefined) return known.get(name);
  const index = new Map(parameters.map((parameter) => [parameter.name, parameter]));
  indexes.set(parameters, index);
  return index.get(name);
}
