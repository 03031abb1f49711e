/**
 * The functions and sub-DAGs that nodes run, in the versions of one plan.
 */
import {
  checkBlockForm,
  type DagEdge,
  type DagNode,
  type Failure,
  type FunctionDefinition,
  type FunctionName,
  functionVersionId,
  must,
  type Parameter,
  type SpaceId,
  type Start,
  WAIT_SIGNATURE,
} from '@stormglass/core';
import type { SubDag, SubDags } from '../../protocol/values/sub-dag.ts';

export interface Callees {
  readonly functions: ReadonlyMap<FunctionName, FunctionDefinition>;
  readonly subDags: SubDags | undefined;
}

/** A function version that this executor was never sent, or has lost. */
export interface MissingDefinition {
  readonly missing: string;
}

export const functionOf = ({ functions }: Callees, name: FunctionName): FunctionDefinition =>
  must(functions.get(name), `${name} has come with its definition`);

export const subDagOf = ({ subDags }: Callees, name: string): SubDag =>
  must(subDags?.get(name), `${name} has come with the plan`);

export const parametersOf = (callees: Callees, node: DagNode): FunctionDefinition['parameters'] => {
  if (node.function !== undefined) return functionOf(callees, node.function).parameters;
  return (node.dag === undefined ? WAIT_SIGNATURE : subDagOf(callees, node.dag)).parameters;
};

/**
 * An executor has only the callees of its own nodes. Another node is taken to need every value that an edge
 * brings it, which rules runs out, and so never makes a disagreement up.
 */
export const signaturesIn = (callees: Callees, edges: readonly DagEdge[]) => (node: DagNode) => {
  const isHere =
    node.function === undefined
      ? node.dag === undefined || callees.subDags?.has(node.dag) === true
      : callees.functions.has(node.function);
  const needed = ({ to, parameter: name }: DagEdge) =>
    to === node.id && name !== undefined ? { name, required: true } : [];
  return { parameters: isHere ? parametersOf(callees, node) : edges.flatMap(needed) };
};

/** The failure of a `cloud.invoke` or `cloud.start` whose values do not fit the parameters. */
export function argumentErrorOf(
  { name, values }: Pick<Start, 'name' | 'values'>,
  parameters: readonly Parameter[],
): Failure | undefined {
  const unknown = values
    .keys()
    .find((given) => parameters.every((parameter) => parameter.name !== given));
  if (unknown !== undefined) {
    const known = parameters.map((parameter) => parameter.name).join(', ') || 'none';
    const detail = `${name} has no parameter ${unknown}. It has: ${known}.`;
    return { type: 'unknown-parameter', detail, parameter: unknown };
  }
  const missing = parameters.find(
    (parameter) => parameter.required && !values.has(parameter.name),
  )?.name;
  if (missing === undefined) return checkBlockForm(name, values, () => [...parameters]);
  return {
    type: 'missing-argument',
    detail: `${name} needs a value for ${missing}.`,
    parameter: missing,
  };
}

/** The definitions that an executor has been sent. */
export class Definitions {
  readonly #byVersion = new Map<string, FunctionDefinition>();

  add(definitions: readonly FunctionDefinition[]): void {
    for (const definition of definitions)
      this.#byVersion.set(functionVersionId(definition), definition);
  }

  delete(versionId: string): void {
    this.#byVersion.delete(versionId);
  }

  find(
    space: SpaceId | undefined,
    name: FunctionName,
    versions: ReadonlyMap<FunctionName, number>,
  ): FunctionDefinition | MissingDefinition {
    const id = functionVersionId({ space, name, version: versions.get(name) ?? 0 });
    return this.#byVersion.get(id) ?? { missing: id };
  }
}
