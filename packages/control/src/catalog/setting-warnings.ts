/**
 * Finds `limits`, an `onFailure` or a failure trigger that will not apply. These settings apply to runs, and
 * neither a node nor a callee of `cloud.invoke` is a separate run.
 */
import { calleeKindOf, calleeOf, type DeclarationWarning, ineffective } from '@stormglass/core';
import type { DagDraft, FunctionDraft } from './drafts.ts';
import { invokes, type Lookup } from './invoked-names.ts';

type Draft = DagDraft | FunctionDraft;

const hasOtherHandler = ({ onFailure: own }: Draft, { onFailure: outer }: Draft): boolean =>
  own !== undefined && (own.function !== outer?.function || own.dag !== outer?.dag);

/** The settings of `callee` that do not apply where `user` has it as a node or invokes it. */
export function unusedSettingsOf(user: Draft, callee: Draft): DeclarationWarning[] {
  const { name, limits = [] } = callee;
  const kind = 'nodes' in callee ? 'dag' : 'function';
  const subject = `the ${kind === 'dag' ? 'DAG' : kind} ${name}`;
  const node =
    'nodes' in user
      ? user.nodes.find((one) => !one.wait && calleeKindOf(one) === kind && calleeOf(one) === name)
      : undefined;
  const place = `the node ${node?.id} of the DAG ${user.name}`;
  // The failure of a callee reaches its caller anyway.
  const isInvoked = !('nodes' in user) && user !== callee && invokes(user, name);
  return [
    node && limits.length > 0 && `The limits of ${subject} do not apply to ${place}.`,
    node &&
      hasOtherHandler(callee, user) &&
      `The onFailure handler of ${subject} does not start when ${place} fails.`,
    isInvoked &&
      limits.length > 0 &&
      `The limits of ${subject} do not apply when ${user.name} calls it with cloud.invoke.`,
  ].flatMap((finding) => (finding ? ineffective('unused-setting', finding) : []));
}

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
