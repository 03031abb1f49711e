/**
 * Completes the fields of a parameter from the value that it had in a run: `order.` offers `id` and `items`.
 */
import type { Completion, CompletionContext, CompletionResult } from '@codemirror/autocomplete';
import { Facet } from '@codemirror/state';
import { shortValue } from '../../base/text/short-value.ts';

/** Parameter → value. */
export type KnownValues = ReadonlyMap<string, unknown>;

export const knownValues = Facet.define<KnownValues, KnownValues>({
  combine: ([values]) => values ?? new Map(),
});

const NAME = String.raw`[\p{ID_Start}$_][\p{ID_Continue}$]*`;
const PATH = String.raw`${NAME}(?:\??\.${NAME}|\[[^[\]\n]+\])*`;
const STEP = new RegExp(String.raw`${NAME}|\[[^\]]+\]`, 'gu');
const IDENTIFIER = new RegExp(`^${NAME}$`, 'u');
const TYPED = new RegExp(
  String.raw`(?<![\p{ID_Continue}$\]]|[^.]\.)(?<path>${PATH})\??\.(?<word>(?:${NAME})?)$`,
  'u',
);

/** The ways in which code names a part of a value. `each` is there if the name gets a list's elements. */
const ALIASES = [
  String.raw`\b(?:const|let|var)\s+(?<name>${NAME})\s+(?<each>of)\s+(?<path>${PATH})`,
  String.raw`\b(?:const|let|var)\s+(?<name>${NAME})\s*=\s*(?<path>${PATH})\s*(?:;|$)`,
  String.raw`(?<![\p{ID_Continue}$])(?<path>${PATH})\.(?<each>map|flatMap|filter|find|some|every|forEach)\(\s*(?:async\s*)?\(?\s*(?<name>${NAME})`,
].map((pattern) => new RegExp(pattern, 'gmu'));

const LOOK_BACK = 5_000;
const ELEMENTS_MAX = 20;

const entriesOf = (value: unknown): readonly (readonly [string, unknown])[] =>
  typeof value === 'object' && value !== null ? Object.entries(value) : [];

/** Any index may be meant, so the first elements all count. */
const elementsOf = (value: unknown): readonly unknown[] =>
  entriesOf(value)
    .slice(0, ELEMENTS_MAX)
    .map(([, element]) => element);

const fieldOf = (value: unknown, name: string): readonly unknown[] =>
  entriesOf(value).flatMap(([key, field]) => (key === name ? [field] : []));

/** The values that a path such as `order.items[0]` can have. */
function valuesAt(path: string, names: ReadonlyMap<string, readonly unknown[]>) {
  const [root = '', ...steps] = path.match(STEP) ?? [];
  return steps.reduce(
    (values, step) =>
      values.flatMap((value) => (step.startsWith('[') ? elementsOf(value) : fieldOf(value, step))),
    names.get(root) ?? [],
  );
}

function namesIn(code: string, parameters: KnownValues): ReadonlyMap<string, readonly unknown[]> {
  const names = new Map<string, readonly unknown[]>();
  for (const [name, value] of parameters) names.set(name, [value]);
  const aliases = ALIASES.flatMap((pattern) => [...code.matchAll(pattern)]);
  for (const { groups = {} } of aliases.toSorted((a, b) => a.index - b.index)) {
    const values = valuesAt(groups['path'] ?? '', names);
    names.set(groups['name'] ?? '', groups['each'] ? values.flatMap(elementsOf) : values);
  }
  return names;
}

function optionsOf(value: unknown): readonly Completion[] {
  if (Array.isArray(value) || typeof value === 'string')
    return [{ label: 'length', type: 'property', detail: String(value.length) }];
  return entriesOf(value)
    .filter(([name]) => IDENTIFIER.test(name))
    .map(([label, field]) => ({
      label,
      type: 'property',
      detail: shortValue(JSON.stringify(field).slice(0, LOOK_BACK)),
    }));
}

export function completeFields(context: CompletionContext): CompletionResult | null {
  const { state, pos } = context;
  const code = state.sliceDoc(Math.max(0, pos - LOOK_BACK), pos);
  const { path, word = '' } = TYPED.exec(code.slice(code.lastIndexOf('\n') + 1))?.groups ?? {};
  if (path === undefined) return null;
  const all = valuesAt(path, namesIn(code, state.facet(knownValues))).flatMap(optionsOf);
  const options = all.filter(({ label }, at) => all.findIndex((one) => one.label === label) === at);
  return options.length === 0 ? null : { from: pos - word.length, options, validFor: /^[\w$]*$/u };
}
