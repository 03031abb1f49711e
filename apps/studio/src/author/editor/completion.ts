/**
 * Completion sources: the `cloud` API, parameters, locals and globals.
 */
import type { Completion, CompletionContext, CompletionResult } from '@codemirror/autocomplete';
import { localCompletionSource, scopeCompletionSource } from '@codemirror/lang-javascript';
import { type CloudMember, cloudMembers, isMethod, latticeMembers } from '@stormglass/core';
import { CLOUD_DOC, drawExplanation, explanationOf, type Members } from './explanation.ts';
import { parametersOf } from './signature.ts';

/** The list shows the arguments, the panel beside it the whole type. */
const optionOf = ([name, member]: [string, CloudMember]): Completion => ({
  label: name,
  type: isMethod(member) ? 'method' : 'property',
  detail: /^\([^)]*\)/u.exec(member.type)?.[0] ?? member.type,
  info: () => drawExplanation(explanationOf(name, member)),
});

const WORD = /^\w*$/u;

export const cloudCompletion =
  (members: Members) =>
  (context: CompletionContext): CompletionResult | null => {
    const lattice = context.matchBefore(/\bcloud\s*\.\s*lattice\s*\.\s*\w*/u);
    const member = lattice ?? context.matchBefore(/\bcloud\s*\.\s*\w*/u);
    if (member === null) return null;
    const from = member.from + (/\w*$/u.exec(member.text)?.index ?? member.text.length);
    const options = Object.entries(lattice === null ? members.cloud : members.lattice).map(
      optionOf,
    );
    return { from, options, validFor: WORD };
  };

export const completeCloud = cloudCompletion({ cloud: cloudMembers, lattice: latticeMembers });

/** Completes the function's parameters, except after a dot. */
export function completeParameters(context: CompletionContext): CompletionResult | null {
  const word = context.matchBefore(/[\w$]+/u);
  if (word === null) return null;
  if (context.state.sliceDoc(word.from - 1, word.from) === '.') return null;
  const options = parametersOf(context.state).map(({ name, type }) => ({
    label: name,
    type: 'variable',
    detail: type === undefined ? 'parameter' : `: ${type}`,
    boost: 10,
    ...(name === 'cloud' ? { info: CLOUD_DOC } : {}),
  }));
  return { from: word.from, options, validFor: /^[\w$]*$/u };
}

/** The globals of the sandbox: JavaScript built-ins and some web APIs, but no Node API. */
const scope = {
  AbortController,
  AbortSignal,
  Array,
  BigInt,
  Boolean,
  console,
  crypto: {
    getRandomValues() {},
    randomUUID() {},
    subtle: Object.fromEntries(
      `decrypt deriveBits deriveKey digest encrypt exportKey generateKey importKey sign unwrapKey verify wrapKey`
        .split(' ')
        .map((name) => [name, () => undefined]),
    ),
  },
  Date,
  DOMException,
  Error,
  Event,
  EventTarget,
  JSON,
  Map,
  Math,
  Number,
  Object,
  Promise,
  RangeError,
  RegExp,
  Set,
  String,
  Symbol,
  TextDecoder,
  TextEncoder,
  TypeError,
  URL,
  URLSearchParams,
  Uint8Array,
  atob,
  btoa,
  clearInterval,
  clearTimeout,
  performance: { now() {} },
  queueMicrotask,
  setInterval,
  setTimeout,
  structuredClone,
};

export const completeLanguage = scopeCompletionSource(scope);
export const completeLocals = localCompletionSource;
