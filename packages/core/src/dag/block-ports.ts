/**
 * The ports through which a block gets its form (docs/reference/blocks.md). A form names keys, URLs and
 * secrets, so only the DAG may fill these ports, and never the caller of a run.
 */
import type { PlannedNode } from './plan.ts';

const numbered = (stem: string, numbers: readonly number[]): string[] =>
  numbers.map((number) => `${stem}${number}`);

/** A function is a block if it has all the ports of one of these lists. */
const BLOCK_PORTS: readonly (readonly string[])[] = [
  ['form', 'item', ...numbered('from', [1, 2, 3, 4, 5, 6, 7, 8])],
  // A stored block with a port for each value keeps the fields and secrets of those values in `templates`.
  ['templates', 'fields', ...numbered('fields', [2, 3, 4])],
];

/** The start of a drawn endpoint, whose `form` lists the fields that a request must have. */
const START_FUNCTION = /^blockStart\d*$/u;

/** Whether a node's port belongs to a block, or leads to such a port inside a sub-DAG. */
export function isBlockPort({ node, parameters, subDag }: PlannedNode, port: string): boolean {
  const ports = BLOCK_PORTS.find((names) => names.includes(port));
  if (ports === undefined) return false;
  if (subDag !== undefined)
    return subDag.ports.some(({ node: id, name }) => {
      const inner = name === port ? subDag.plan.get(id) : undefined;
      return inner !== undefined && isBlockPort(inner, port);
    });
  if (port === 'form' && START_FUNCTION.test(node.function ?? '')) return true;
  return ports.every((wanted) => parameters.some(({ name }) => name === wanted));
}
