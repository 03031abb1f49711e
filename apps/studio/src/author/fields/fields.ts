/** The fields of a node's result, as far as they are known. Pure. */
import type { ConditionSubject, DagEdge, DagNode } from '@stormglass/core';
import { isRecord } from '../../base/document/stored-document.ts';
import { passesQuestion } from '../../base/text/wait-outcomes.ts';

export type KnownSubject = ConditionSubject & { readonly isTimedOut?: boolean };

export interface Field {
  /** Such as `result.customer.name`. */
  readonly path: string;
  /** 1 for a field of the result itself. */
  readonly depth: number;
  readonly value: unknown;
}

const DEPTH_MAX = 3;

export const memberPath = (holder: string, name: string): string =>
  /^[A-Za-z_$][\w$]*$/u.test(name) ? `${holder}.${name}` : `${holder}[${JSON.stringify(name)}]`;

/** Each field is followed by its own. The items of a list are no fields. */
export function fieldsIn(holder: unknown, path = 'result', depth = 1): Field[] {
  if (!isRecord(holder) || depth > DEPTH_MAX) return [];
  return Object.entries(holder).flatMap(([name, value]) => {
    const field = { path: memberPath(path, name), depth, value };
    return [field, ...fieldsIn(value, field.path, depth + 1)];
  });
}

/** The paths of the lists in a result, such as `result.seats`. */
export const listsIn = (result: unknown): string[] =>
  [{ path: 'result', value: result }, ...fieldsIn(result)]
    .filter(({ value }) => Array.isArray(value))
    .map(({ path }) => path);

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
