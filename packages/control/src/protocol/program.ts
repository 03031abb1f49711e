/**
 * A program names the exact versions that a run used: of its DAG or function, and of the DAG's parts.
 */
import type { InvokedVersion } from '@stormglass/runtime';
import type { Dag, FunctionDefinition, FunctionName, RunLimit } from '@stormglass/core';

export type Definition = Dag | FunctionDefinition;
export type DefinitionKind = 'dag' | 'function';

export interface VersionReference {
  /** Stable across renames. */
  readonly id: string;
  /** The name at the time of the run. */
  readonly name: string;
  readonly version: number;
  /** The run has reached it only through `cloud.invoke`. */
  readonly isInvoked?: true;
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

/** Marks the name of a definition that `cloud.invoke` has called. These come last in the stored form. */
const INVOKED = 'invoked:';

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
    const stored = referenceAt(at);
    const reference: VersionReference = stored.name.startsWith(INVOKED)
      ? { ...stored, name: stored.name.slice(INVOKED.length), isInvoked: true }
      : stored;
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

const EXTENDED_MAX = 64;

/** The runs of one program mostly invoke the same versions, and share the result. */
const extended = new WeakMap<Program, Map<string, Program>>();

/** Adds what a run has called through `cloud.invoke`, which is known only once it has run. */
export function withInvoked(
  program: Program,
  invoked: readonly InvokedVersion[] | undefined,
): Program {
  if (invoked === undefined) return program;
  const words = new Set<string>();
  for (const { kind, id, name, version } of invoked) {
    const isOwn = partsOf(program, kind).some((own) => own.name === name);
    if (!isOwn) words.add(` ${id} ${INVOKED}${kind === 'dag' ? SUB_DAG : ''}${name} ${version}`);
  }
  const added = [...words].toSorted().join('');
  const known = extended.get(program) ?? new Map<string, Program>();
  if (known.size >= EXTENDED_MAX) known.clear();
  const whole = known.get(added) ?? parseProgram(program.text + added);
  extended.set(program, known.set(added, whole));
  return whole;
}

/** The program's functions, or its DAGs with the target first. */
export function partsOf(program: Program, kind: DefinitionKind): readonly VersionReference[] {
  if (kind === 'function') return program.functions;
  return program.kind === 'dag' ? [program, ...program.subDags] : program.subDags;
}

/** The text of a program without what {@link withInvoked} has added. */
export function withoutInvoked(text: string): string {
  const at = text.indexOf(` ${INVOKED}`);
  return at < 0 ? text : text.slice(0, text.lastIndexOf(' ', at - 1));
}

export type InvocationTarget =
  | { readonly kind: 'dag'; readonly dag: Dag }
  | { readonly kind: 'function'; readonly name: FunctionName };
