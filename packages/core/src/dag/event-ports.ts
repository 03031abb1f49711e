/**
 * Finds the ports that receive a whole request or payload, rather than one of its fields.
 */
import type { FunctionDefinition } from './dag.ts';
import type { PlannedNode } from './plan.ts';

/**
 * For each sub-DAG, the ports that lead to a handler. Memoized, because the number of paths to a sub-DAG
 * multiplies with each level of nesting.
 */
const eventPorts = new WeakMap<object, ReadonlyMap<string, FunctionDefinition>>();

/** The port that gets all of a request or a payload, if the function has one. */
export const eventPortOf = ({
  isHandler,
  runsAs,
  parameters,
}: FunctionDefinition): string | undefined =>
  isHandler === true || runsAs === 'openwhisk' ? parameters[0]?.name : undefined;

/** The function that receives this port as its event: a Lambda handler, or a function behind an adapter. */
export function eventFunctionOf(
  { definition, subDag }: PlannedNode,
  port: string,
): FunctionDefinition | undefined {
  if (subDag === undefined)
    return definition && eventPortOf(definition) === port ? definition : undefined;
  let known = eventPorts.get(subDag);
  if (known === undefined) {
    const events = subDag.ports.flatMap(({ node, name }) => {
      const inner = subDag.plan.get(node);
      const found = inner && eventFunctionOf(inner, name);
      return found === undefined ? [] : [[name, found] as const];
    });
    known = new Map(events);
    eventPorts.set(subDag, known);
  }
  return known.get(port);
}
