/**
 * A program names the exact versions that a run used: of its DAG or function, and of the DAG's functions.
 */
import type { Dag, FunctionDefinition, FunctionName } from '@stormglass/core';

export type Definition = Dag | FunctionDefinition;
export type DefinitionKind = 'dag' | 'function';

export interface VersionReference {
  /** Stable across renames. */
  readonly id: string;
  /** The name at the time of the run. */
  readonly name: string;
  readonly version: number;
}

export interface Program extends VersionReference {
  readonly kind: DefinitionKind;
  /** Empty for runs of earlier releases. */
  readonly functions: readonly VersionReference[];
  /** The stored form: all fields, separated by spaces. */
  readonly text: string;
}

export function makeProgram(
  kind: DefinitionKind,
  target: VersionReference,
  functions: readonly VersionReference[],
): Program {
  const words = [target, ...functions].map(({ id, name, version }) => `${id} ${name} ${version}`);
  return { kind, ...target, functions, text: [kind, ...words].join(' ') };
}

export function parseProgram(text: string): Program {
  const words = text.split(' ');
  const referenceAt = (at: number): VersionReference => ({
    id: words[at] ?? '',
    name: words[at + 1] ?? '',
    version: Number(words[at + 2]),
  });
  const functions: VersionReference[] = [];
  for (let at = 4; at < words.length; at += 3) functions.push(referenceAt(at));
  return { kind: words[0] === 'dag' ? 'dag' : 'function', ...referenceAt(1), functions, text };
}

export type InvocationTarget =
  | { readonly kind: 'dag'; readonly dag: Dag }
  | { readonly kind: 'function'; readonly name: FunctionName };
