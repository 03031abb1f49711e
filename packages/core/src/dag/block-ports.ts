/**
 * The ports through which a block gets its form (docs/reference/blocks.md). A form names keys, URLs and
 * secrets, so only the DAG may fill these ports, and never the caller of a run.
 */
import type { Failure } from '../base/failure.ts';
import type { Parameter } from './dag.ts';
import type { PlannedNode } from './plan.ts';

/** The ports of a block's function: its form, the item of a list, and the results that the form uses. */
export const FORM_PORTS: readonly string[] = [
  'form',
  'item',
  ...Array.from({ length: 8 }, (_, at) => `from${at + 1}`),
];

/** A stored block with a port for each value keeps the fields and secrets of those values in `templates`. */
const TEMPLATE_PORTS = ['templates', 'fields', 'fields2', 'fields3', 'fields4'];

/** The start of a drawn endpoint, whose `form` lists the fields that a request must have. */
const START_FUNCTION = /^blockStart\d*$/u;

/**
 * Whether a port belongs to a block, judging by the other parameters of its function or DAG. In a DAG, edges
 * fill the ports between the first and the last.
 */
function isBlockParameter(parameters: readonly Parameter[], port: string): boolean {
  const ports = [FORM_PORTS, TEMPLATE_PORTS].find((names) => names.includes(port));
  const has = (wanted: string | undefined): boolean =>
    parameters.some(({ name }) => name === wanted);
  return ports !== undefined && has(ports[0]) && has(ports.at(-1));
}

/** The other ports of a block take data, which cannot name a secret. */
const FORMS = ['form', 'templates'];

/**
 * Whether a node's port belongs to a block. One value fills all ports of its name inside a sub-DAG, so there
 * a form among them decides, but a port for data counts only if no other function needs the value.
 */
export function isBlockPort({ node, parameters, subDag }: PlannedNode, port: string): boolean {
  if (!FORM_PORTS.includes(port) && !TEMPLATE_PORTS.includes(port)) return false;
  if (subDag !== undefined) {
    const inner = subDag.ports.flatMap(({ node: id, name }) => {
      const planned = name === port ? subDag.plan.get(id) : undefined;
      return planned === undefined ? [] : isBlockPort(planned, port);
    });
    return inner.includes(true) && (FORMS.includes(port) || !inner.includes(false));
  }
  const isOfStart = port === 'form' && START_FUNCTION.test(node.function ?? '');
  return isOfStart || isBlockParameter(parameters, port);
}

export const isBlockForm = (planned: PlannedNode, port: string): boolean =>
  FORMS.includes(port) && isBlockPort(planned, port);

/**
 * Refuses a value for a block's form.
 * @param callee the node that gets the values, or else the parameters of the function or DAG that does
 */
export function checkBlockForm(
  name: string,
  values: Pick<ReadonlySet<string>, 'has'>,
  callee: () => PlannedNode | Parameter[] | undefined,
): Failure | undefined {
  const parameter = FORMS.find((port) => {
    const found = values.has(port) ? callee() : undefined;
    if (found === undefined) return false;
    return Array.isArray(found) ? isBlockParameter(found, port) : isBlockPort(found, port);
  });
  if (parameter === undefined) return undefined;
  const detail = `${parameter} of ${name} belongs to a block, and only a DAG can set it. Leave that value out.`;
  return { type: 'parameter-bound-twice', detail, parameter };
}
