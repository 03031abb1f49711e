/**
 * A program names the exact versions that a run used: of its DAG or function, and of the DAG's parts.
 */
import type { Dag, FunctionDefinition, FunctionName, RunLimit } from '@stormglass/core';

export type Definition = Dag | FunctionDefinition;
export type DefinitionKind = 'dag' | 'function';

export interface VersionReference {
  /** Stable across renames. */
  readonly id: string;
  /** The name at the time of the run. */
  readonly name: string;
  readonly version: number;
}

/** The newest version of a function or DAG that has limits. */
export interface Limited {
  readonly id: string;
  readonly kind: DefinitionKind;
  readonly limits: readonly RunLimit[];
}

export interface Program extends VersionReference {
  readonly kind: DefinitionKind;
  /** Empty if they were not recorded. */
  readonly functions: readonly VersionReference[];
  /** At any depth. Their functions are among `functions`. */
  readonly subDags: readonly VersionReference[];
  /** The stored form: all fields, separated by spaces. */
  readonly text: string;
}

/** Marks the name of a sub-DAG in the stored form. No name has a colon. */
const SUB_DAG = 'dag:';

/** The id that a draft's runs use if no definition had the draft's name yet. */
export const unpublishedId = (name: string): string => `draft:${name}`;

export function makeProgram(
  kind: DefinitionKind,
  target: VersionReference,
  functions: readonly VersionReference[],
  subDags: readonly VersionReference[] = [],
): Program {
  const marked = subDags.map((subDag) => ({ ...subDag, name: SUB_DAG + subDag.name }));
  const words = [target, ...functions, ...marked].map(
    ({ id, name, version }) => `${id} ${name} ${version}`,
  );
  return { kind, ...target, functions, subDags, text: [kind, ...words].join(' ') };
}

export function parseProgram(text: string): Program {
  const words = text.split(' ');
  const referenceAt = (at: number): VersionReference => ({
    id: words[at] ?? '',
    name: words[at + 1] ?? '',
    version: Number(words[at + 2]),
  });
  const functions: VersionReference[] = [];
  const subDags: VersionReference[] = [];
  for (let at = 4; at < words.length; at += 3) {
    const reference = referenceAt(at);
    if (reference.name.startsWith(SUB_DAG))
      subDags.push({ ...reference, name: reference.name.slice(SUB_DAG.length) });
    else functions.push(reference);
  }
  return {
    kind: words[0] === 'dag' ? 'dag' : 'function',
    ...referenceAt(1),
    functions,
    subDags,
    text,
  };
}

export type InvocationTarget =
  | { readonly kind: 'dag'; readonly dag: Dag }
  | { readonly kind: 'function'; readonly name: FunctionName };
