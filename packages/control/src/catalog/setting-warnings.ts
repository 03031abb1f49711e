/**
 * Warns when `limits`, an `onFailure` or a failure trigger will not apply. These settings apply to runs, and
 * neither a node nor a callee of `cloud.invoke` is a separate run.
 */
import { calleeOf, type DagNode } from '@stormglass/core';
import type { DagDraft, FunctionDraft } from './drafts.ts';
import { warningsOfErrorTypes } from './error-types.ts';
import { invokes, type Lookup, namesInvokedBy } from './invoked-names.ts';

type Settings = Pick<DagDraft, 'limits' | 'onFailure'>;

const hasOtherHandler = ({ onFailure: own }: Settings, { onFailure: outer }: Settings): boolean =>
  own !== undefined && (own.function !== outer?.function || own.dag !== outer?.dag);

export function warningsOfNode(outer: Settings, node: DagNode, inner: Settings = {}): string[] {
  const callee = `${node.dag === undefined ? 'the function' : 'the DAG'} ${calleeOf(node)}`;
  return [
    (inner.limits?.length ?? 0) > 0 &&
      `The limits of ${callee} do not apply to the node ${node.id}. Give this DAG limits, or ` +
        'start that work with cloud.start.',
    hasOtherHandler(inner, outer) &&
      `The onFailure handler of ${callee} does not start when the node ${node.id} fails. Add an error edge, or give this DAG a handler.`,
  ].filter((detail) => detail !== false);
}

/** Warns only about limits, because the callee's failure reaches its caller anyway. */
export const warningsOfCall = (
  caller: string,
  callee: DagDraft | FunctionDraft | undefined,
): string[] =>
  callee?.limits === undefined || callee.limits.length === 0
    ? []
    : [
        `The limits of ${callee.name} do not apply when ${caller} calls it with ` +
          'cloud.invoke. Start that work with cloud.start.',
      ];

const USERS_NAMED_MAX = 10;

/** Warns when a failure trigger watches a function or DAG that is also used as a node or a callee. */
export function warningsOfWatching(
  {
    dag,
    function: name = dag,
  }: { readonly dag?: string | undefined; readonly function?: string | undefined },
  space: Pick<Lookup, 'function'> & { readonly all: () => readonly (DagDraft | FunctionDraft)[] },
): { readonly detail: string }[] {
  if (name === undefined) return [];
  // `cloud.invoke` prefers a function to a DAG with the same name.
  const isInvokable = dag === undefined || space.function(name) === undefined;
  const users = space.all().flatMap((definition) => {
    if ('nodes' in definition)
      return definition.nodes.some(
        (node) => (dag === undefined ? node.function : node.dag) === name,
      )
        ? `the DAG ${definition.name}`
        : [];
    return isInvokable && definition.name !== name && invokes(definition, name)
      ? `the function ${definition.name}`
      : [];
  });
  if (users.length === 0) return [];
  const named =
    users.slice(0, USERS_NAMED_MAX).join(', ') +
    (users.length > USERS_NAMED_MAX ? ' and more' : '');
  const detail =
    `The trigger watches only ${name}'s own runs, not the runs of ${named}, in which ${name} ` +
    'is a node or a callee. Watch those too, or all runs with "failure": {}.';
  return [{ detail }];
}

interface WarningContext {
  /** The definitions that may use the function, apart from those that get warnings of their own. */
  readonly dags: readonly DagDraft[];
  readonly functions: readonly FunctionDraft[];
  readonly calleeNamed: (name: string) => DagDraft | FunctionDraft | undefined;
}

export function warningsOfFunction(
  saved: FunctionDraft,
  { dags, functions, calleeNamed }: WarningContext,
): { readonly detail: string }[] {
  const { name, limits, onFailure } = saved;
  const ofNodes = ((limits ?? onFailure) === undefined ? [] : dags).flatMap((dag) =>
    dag.nodes
      .flatMap((node) => (node.function === name ? warningsOfNode(dag, node, saved) : []))
      .map((detail) => `In the DAG ${dag.name}: ${detail}`),
  );
  const ofCallers = (limits === undefined ? [] : functions)
    .filter((one) => one.name !== name && invokes(one, name))
    .flatMap((caller) => warningsOfCall(caller.name, saved));
  const ofCallees = namesInvokedBy(saved).flatMap((callee) =>
    warningsOfCall(name, callee === name ? saved : calleeNamed(callee)),
  );
  const details = [ofNodes, ofCallers, ofCallees].flat().map((detail) => ({ detail }));
  return [...warningsOfErrorTypes(saved), ...details];
}
