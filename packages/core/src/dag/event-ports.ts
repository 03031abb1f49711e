/**
 * The ports that get a whole request or payload, in place of one of its values.
 */
import type { FunctionDefinition } from './dag.ts';
import type { PlannedNode } from './plan.ts';

/** By sub-DAG, its ports that lead to a handler. The paths to a sub-DAG multiply with each level. */
const eventPorts = new WeakMap<object, ReadonlyMap<string, FunctionDefinition>>();

/** The port that gets all of a request or a payload, if the function has one. */
export const eventPortOf = ({
  isHandler,
  runsAs,
  parameters,
}: FunctionDefinition): string | undefined =>
  isHandler === true || runsAs === 'openwhisk' ? parameters[0]?.name : undefined;

/** The function whose event the port is: a Lambda handler, or one behind an adapter. */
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
