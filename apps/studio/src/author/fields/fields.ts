/** The fields of a node's result, as far as they are known. Pure. */
import type { ConditionSubject, DagEdge, DagNode } from '@stormglass/core';
import { passesQuestion } from '../../base/text/wait-outcomes.ts';

export type KnownSubject = ConditionSubject & { readonly isTimedOut?: boolean };

export const memberPath = (holder: string, name: string): string =>
  /^[A-Za-z_$][\w$]*$/u.test(name) ? `${holder}.${name}` : `${holder}[${JSON.stringify(name)}]`;

/** A result without values that has the fields which the node declares, or which its edges name. */
export function namedFieldsOf(node: DagNode | undefined, edges: readonly DagEdge[]): KnownSubject {
  const answer = node?.wait?.answer === 'yes-no' ? 'ok' : 'choice';
  const named = edges
    .filter(({ from }) => from === node?.id)
    .flatMap(({ when, value }) => [
      ...`${when} ${value}`.matchAll(/\bresult\.([A-Za-z_$][\w$]*)/gu),
    ])
    .flatMap(([, name]) => name ?? []);
  const names = passesQuestion(node) ? [answer, 'note', 'question'] : named;
  return { result: Object.fromEntries(names.map((name) => [name, undefined])) };
}
