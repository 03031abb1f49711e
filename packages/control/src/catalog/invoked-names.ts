/**
 * Finds the literal names that source code passes to `cloud.invoke` and `cloud.start`, and everything that a
 * function or DAG can run. The names are read from the source text, so nothing has to be stored for them.
 */
import {
  codeTextsOf,
  type ConsistencyLevel,
  type Dag,
  dagsCalledBy,
  type FunctionDefinition,
  functionsCalledBy,
  withSubDags,
} from '@stormglass/core';
import type { BroughtDefinitions } from '@stormglass/runtime';
import type { Definition } from '../protocol/program.ts';
import type { FunctionDraft } from './drafts.ts';

export interface Lookup {
  readonly function: (name: string) => FunctionDefinition | undefined;
  readonly dag: (name: string) => Dag | undefined;
  /** Absent for the usual default. */
  readonly defaultLevel?: ConsistencyLevel | undefined;
}

/** Shared code may have `cloud` under any name. */
const ARGUMENT = /\s*(?:<[^()]{1,200}>)?\(\s*['"`](?<name>[\w-]{1,64})['"`](?!\s*\+)/u;
const NO_CODE = {
  javascript: /\/\/.*|\/\*[^]*?(?:\*\/|$)|'(?:\\.|[^'\\\n])*'?|"(?:\\.|[^"\\\n])*"?/u,
  python: /#.*|'''[^]*?'''|"""[^]*?"""|'(?:\\.|[^'\\\n])*'?|"(?:\\.|[^"\\\n])*"?/u,
};

/** @param isInCode whether to skip comments and string literals */
function namesIn(
  draft: FunctionDraft,
  method: 'invoke' | 'start',
  isInCode: boolean,
): readonly string[] {
  const skipped = isInCode
    ? `${NO_CODE[draft.language === 'python' ? 'python' : 'javascript'].source}|`
    : '';
  const pattern = new RegExp(`${skipped}\\b${method}${ARGUMENT.source}`, 'gu');
  const calls = codeTextsOf(draft).flatMap((text) =>
    text.includes(method) ? [...text.matchAll(pattern)] : [],
  );
  return [...new Set(calls.flatMap(({ groups }) => groups?.['name'] ?? []))];
}

const mentioned = new WeakMap<FunctionDraft, readonly string[]>();

/**
 * Includes matches in comments and strings. An extra name only costs a copy, but a missing name breaks a run.
 */
function namesMentionedBy(definition: FunctionDraft): readonly string[] {
  const names = mentioned.get(definition) ?? namesIn(definition, 'invoke', false);
  mentioned.set(definition, names);
  return names;
}

/** The names that the function's code invokes. Skips comments, which must not block deleting a definition. */
export const namesInvokedBy = (caller: FunctionDraft): readonly string[] =>
  namesMentionedBy(caller).length === 0 ? [] : namesIn(caller, 'invoke', true);

export const invokes = (caller: FunctionDraft, name: string): boolean =>
  namesMentionedBy(caller).includes(name) && namesInvokedBy(caller).includes(name);

const started = new WeakMap<FunctionDraft, readonly string[]>();

export function starts(caller: FunctionDraft, name: string): boolean {
  const names = started.get(caller) ?? namesIn(caller, 'start', true);
  started.set(caller, names);
  return names.includes(name);
}

/**
 * The definition and everything that it runs through its nodes or `cloud.invoke`. `root` comes first in its
 * list.
 */
export function reachOf(root: Definition, find: Lookup): BroughtDefinitions {
  const dags = new Map<string, Dag>();
  const functions = new Map<string, FunctionDefinition>();
  const pending = [root];
  for (const definition of pending) {
    if (('nodes' in definition ? dags : functions).has(definition.name)) continue;
    if ('nodes' in definition) {
      const inner = withSubDags(dagsCalledBy(definition), find.dag).values();
      for (const dag of [definition, ...inner].filter(({ name }) => !dags.has(name))) {
        dags.set(dag.name, dag);
        pending.push(...functionsCalledBy(dag).flatMap((name) => find.function(name) ?? []));
      }
    } else {
      functions.set(definition.name, definition);
      for (const name of namesMentionedBy(definition)) {
        const callee = find.function(name) ?? find.dag(name);
        if (callee !== undefined) pending.push(callee);
      }
    }
  }
  return { dags: [...dags.values()], functions: [...functions.values()] };
}
