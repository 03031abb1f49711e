/**
 * The names that sources write out in `cloud.invoke`, and all that a function or DAG comes to run. The names
 * are read from the text, so the functions that earlier releases have saved have them too.
 */
import {
  codeTextsOf,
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
}

/** Shared code may have `cloud` under any name. */
const CALL = /\binvoke\s*(?:<[^()]{1,200}>)?\(\s*['"`](?<name>[\w-]{1,64})['"`](?!\s*\+)/gu;
const COMMENT_OR_TEXT = /\/\/.*|\/\*[^]*?(?:\*\/|$)|'(?:\\.|[^'\\\n])*'?|"(?:\\.|[^"\\\n])*"?/u;
const CALL_IN_CODE = new RegExp(`${COMMENT_OR_TEXT.source}|${CALL.source}`, 'gu');
const PYTHON_NO_CODE = /#.*|'''[^]*?'''|"""[^]*?"""|'(?:\\.|[^'\\\n])*'?|"(?:\\.|[^"\\\n])*"?/u;
const CALL_IN_PYTHON = new RegExp(`${PYTHON_NO_CODE.source}|${CALL.source}`, 'gu');

function namesIn(draft: FunctionDraft, pattern: RegExp): readonly string[] {
  const calls = codeTextsOf(draft).flatMap((text) =>
    text.includes('invoke') ? [...text.matchAll(pattern)] : [],
  );
  return [...new Set(calls.flatMap(({ groups }) => groups?.['name'] ?? []))];
}

const mentioned = new WeakMap<FunctionDraft, readonly string[]>();

/** Also from comments and texts: a name too many costs only a copy, and one too few breaks a run. */
function namesMentionedBy(definition: FunctionDraft): readonly string[] {
  const names = mentioned.get(definition) ?? namesIn(definition, CALL);
  mentioned.set(definition, names);
  return names;
}

/** The names that the function's code invokes. A comment must not keep anybody from deleting. */
export const namesInvokedBy = (caller: FunctionDraft): readonly string[] =>
  namesMentionedBy(caller).length === 0
    ? []
    : namesIn(caller, caller.language === 'python' ? CALL_IN_PYTHON : CALL_IN_CODE);

export const invokes = (caller: FunctionDraft, name: string): boolean =>
  namesMentionedBy(caller).includes(name) && namesInvokedBy(caller).includes(name);

/** The definition, and all that it runs by its nodes or by `cloud.invoke`. It is the first of its list. */
export function reachOf(root: Definition, find: Lookup): BroughtDefinitions {
  const dags = new Map<string, Dag>();
  const functions = new Map<string, FunctionDefinition>();
  const pending = [root];
  for (const one of pending) {
    if (('nodes' in one ? dags : functions).has(one.name)) continue;
    if ('nodes' in one) {
      const inner = withSubDags(dagsCalledBy(one), find.dag).values();
      for (const dag of [one, ...inner].filter(({ name }) => !dags.has(name))) {
        dags.set(dag.name, dag);
        pending.push(...functionsCalledBy(dag).flatMap((name) => find.function(name) ?? []));
      }
    } else {
      functions.set(one.name, one);
      for (const name of namesMentionedBy(one)) {
        const callee = find.function(name) ?? find.dag(name);
        if (callee !== undefined) pending.push(callee);
      }
    }
  }
  return { dags: [...dags.values()], functions: [...functions.values()] };
}
