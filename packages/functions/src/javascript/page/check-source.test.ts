import { globSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { analyzeFunction } from '../host/analyze-function.ts';
import { checkFunction, checkSyntax } from './check-source.ts';

const LANGUAGES = ['javascript', 'typescript'] as const;
const within = (body: string) => `export default async function f(left, cloud) {\n${body}\n}`;

/** Each error as the marked text and its message. */
const marksIn = (source: string, language: (typeof LANGUAGES)[number]) =>
  checkFunction({ source, language }).map(({ line, column, length = 1, message }) => [
    source.split('\n')[line - 1]?.slice(column - 1, column - 1 + length),
    message,
  ]);

function expectValid(source: string, language: (typeof LANGUAGES)[number]) {
  expect(analyzeFunction({ name: 'f', version: 1, source, language })).toMatchObject({ ok: true });
  expect(marksIn(source, language)).toEqual([]);
}

describe.each(LANGUAGES)('in %s', (language) => {
  test.each([
    ['return lefft', 'lefft', 'lefft is not defined. Did you mean left?'],
    ['return lfet', 'lfet', 'lfet is not defined. Did you mean left?'],
    ['return json.parse(left)', 'json', 'json is not defined. Did you mean JSON?'],
    ['return { lefft }', 'lefft', 'lefft is not defined. Did you mean left?'],
    ['return `${q}`', 'q', 'q is not defined.'],
    ['total = 1', 'total', 'total is not defined.'],
    ['[total = 1] = left', 'total', 'total is not defined.'],
    ['{ let inner } return inner', 'inner', 'inner is not defined.'],
    ['try {} catch (fault) {} return fault', 'fault', 'fault is not defined.'],
    ['return new XMLHttpRequest()', 'XMLHttpRequest', expect.stringContaining('Use fetch')],
    ['return new WeakRef(left)', 'WeakRef', expect.stringContaining('switched off')],
    ['cloud.gett(left)', 'gett', 'cloud has no gett. Did you mean get?'],
    ['cloud?.pt(left)', 'pt', expect.stringContaining('cloud has no pt.')],
    ['cloud["gett"](left)', '"gett"', 'cloud has no gett. Did you mean get?'],
    ['cloud.remove(left)', 'remove', expect.stringContaining('It has get, siblings, list, query')],
    ['cloud.lattice.sett([])', 'sett', 'cloud.lattice has no sett. Did you mean set?'],
    ['const { gett } = cloud', 'gett', 'cloud has no gett. Did you mean get?'],
    ['const { lattice: l } = cloud; l.mx(1)', 'mx', expect.stringContaining('has no mx')],
    ['const c = cloud; return () => c.putt()', 'putt', expect.stringContaining('mean put?')],
    ['g(1, cloud); function g(a, cloud) { cloud.gett(); g(a, cloud) }', 'gett', expect.any(String)],
    ['const n = cloud.get(left)', 'cloud.get', expect.stringContaining('Put await before it')],
    ['let n = cloud.get(left); n -= 1', 'cloud.get', expect.stringContaining('a promise')],
    ['const n = cloud.get(left); await cloud.put(left, n)', 'cloud.get', expect.any(String)],
    ['return (cloud.get(left) ?? 0) + 1', 'cloud.get', expect.any(String)],
    ['return { n: cloud.get(left) }', 'cloud.get', expect.any(String)],
    ['if (cloud.putIfAbsent(left, 1)) return', 'cloud.putIfAbsent', expect.any(String)],
    ['const { get } = cloud; return get(left).size', 'get', expect.any(String)],
    ['const r = fetch(left); return r.json()', 'fetch', expect.stringContaining('fetch returns')],
    ['cloud.sleep(5)', 'cloud.sleep', expect.stringContaining('Nothing waits for cloud.sleep')],
    ['left.filter((k) => !cloud.get(k))', 'cloud.get', expect.stringContaining('function async')],
    ['await cloud.merge(left, 1)', '1', expect.stringContaining('takes a lattice')],
    ['const tags = [left]; await cloud.merge(left, tags)', 'tags', expect.any(String)],
  ])('%s is marked', (body, marked, message) => {
    expect(marksIn(within(body), language)).toEqual([[marked, message]]);
  });

  test('a missing bracket is marked where the parser notices it', () => {
    const source = within('const a = (left + 1\nreturn a');
    expect(checkFunction({ source, language })).toMatchObject([{ line: 3, column: 1 }]);
    expect(checkSyntax({ source, language })).toMatchObject([{ line: 3, column: 1 }]);
  });

  test('cloud must be a parameter, and a port needs a name', () => {
    expect(marksIn('export default ({ a }) => cloud.get(a)', language)).toEqual([
      ['{', expect.stringContaining('destructured parameter')],
      ['cloud', expect.stringContaining('Name it as a parameter')],
    ]);
  });

  test('unfinished code without a default export is not marked', () => {
    expect(marksIn('const one = 1', language)).toEqual([]);
  });

  test.each([
    'return later(v); function later(a) { return a } var v',
    'if (left) { var deep = 1 } return deep',
    'const { a, b: { c = a }, [a]: d, ...rest } = left, [e, , [g] = [], ...h] = c; return [d, rest, e, g, h]',
    'outer: for (const a of left) { inner: for (let i = 0; i < a; i++) { continue outer; break inner } }',
    'for (const key in left) left[key]; for await (const part of left) part',
    'try { left() } catch ({ message }) { return message } finally {} try {} catch {}',
    'switch (left) { case 1: let one = 1; default: return one }',
    'return { nowhere: 1, method() { return super.nowhere }, get size() { return 1 }, left }.unheard',
    'class A extends Error { #p = 1; static s = A; field = left; static { A.t = 1 } has(o) { return #p in o && this.#p && new.target } }',
    'return [class Own { m() { return Own } }, function own() { return own(arguments) }]',
    'function* count(a, b = a, ...more) { yield* more; yield b } return count`a${left}`',
    'let a; a ??= 1n; a ||= /(?<x>a)/v; ({ a = 2 } = left); return a?.b?.[left]?.(import.meta)',
    'return typeof Buffer === "undefined" ? undefined : Buffer.from(left)',
    'globalThis.calls ??= 0; return calls',
    'return [NaN, Infinity, Intl, Iterator, structuredClone, crypto, setImmediate, URL, console, eval("1")]',
    'return left.map((cloud) => cloud.height)',
    '{ const cloud = { height: 1 }; return cloud.height }',
    'cloud = left; return cloud.height',
    'return [left.cloud.height, cloud[left], cloud.id.length, cloud.toString, typeof cloud.later]',
    'const size = (thing) => thing.length; return [size(cloud), size(left)]',
    'const { get, lattice: { max }, extra = 1, ...others } = cloud; return [get.name, max, others.any]',
    'const a = cloud.get(left), b = fetch(left); return [await a, await Promise.all([b])]',
    'let a = cloud.get(left); if (left) a = cloud.get("b"); return await a',
    'cloud.put(left, 1); void cloud.sleep(1); return left ?? cloud.get(left).then(String)',
    'return Promise.all(left.map((key) => cloud.get(key)))',
    'const one = cloud.lattice.counter(1); await cloud.merge(left, one); await cloud.merge("a", left)',
    'const fetch = () => 1; return fetch() + cloud.secret(left).length',
  ])('%s is valid', (body) => expectValid(within(body), language));

  test('every function of the examples and lessons is valid', () => {
    const root = join(import.meta.dirname, '../../../../..');
    const textsOf = (pattern: string) =>
      globSync(join(root, pattern)).map((path) => readFileSync(path, 'utf8'));
    const inLessons = textsOf('lessons/*.md')
      .flatMap((text) => [...text.matchAll(/^```js.*\n(?<code>[^]*?)^```/gmu)])
      .map((match) => match[1] ?? '');
    const sources = [...textsOf('apps/server/src/spaces/examples/*/*.js'), ...inLessons];
    expect(sources.length).toBeGreaterThan(40);
    for (const source of sources) expect(marksIn(source, language), source).toEqual([]);
  });
});

test.each([
  'interface Row<T = Other> extends Base { a: T; m(b: Missing): void }\ntype Keys = keyof Row | `a${string}`',
  'export type A = { [K in B]?: C extends infer D ? D : never }\nexport interface E {}',
  'const a = [1] as const, b = a satisfies Thing, c = a![0] as unknown as Thing<typeof a>',
  'function g(a: string): string\nfunction g(a: number): number\nfunction g(a: unknown) { return a }',
  'function g<const T extends Thing>(this: Window, a?: T, ...b: T[]): asserts a is T {}',
  'const g = async <T,>(a: T): Promise<{\n b: T\n}> => ({ b: a }), m = new Map<string, Thing[]>(), h = g<number>',
  'abstract class A<T> extends Array<T> implements B, C { private readonly a?: T; declare b: T; c!: T; static override d = 1; abstract e(): void; protected abstract g: T; [key: string]: unknown; m?(): void; n<U>(u: U): this { return this } }',
  'class A { constructor(a: string); constructor(a: unknown) {} m(): void; m(a?: 1) {} }',
  'let a!: number; try {} catch (error: unknown) {}',
  'declare const given: number\ndeclare function g(a: Thing): void\ndeclare global { var z: 1 }',
  'declare class A { m(): void }\ndeclare namespace N { const a: 1 }\ndeclare enum E { A }',
  'namespace Types { export type A = 1 }',
  'import type { A } from "a"\nexport type { A }',
  'const type = 1, declare = type, as = declare; const g = (a = as): a is 1 => a < 2 && 3 > a',
])('types raise no alarm: %s', (top) => {
  expectValid(
    `${top}\nexport default (x: Thing, cloud: Cloud): Value => cloud.get(x)`,
    'typescript',
  );
});

test('a name between types is marked at its place', () => {
  const source =
    'export default (left: Row<1>, cloud: C) => (cloud as any)!.gett<Row>(lefft as Key)';
  expect(marksIn(source, 'typescript').map(([marked]) => marked)).toEqual(['gett', 'lefft']);
});

test('types in JavaScript are a syntax error that names the remedy', () => {
  expect(marksIn('export default (x: number) => x', 'javascript')).toEqual([
    [':', expect.stringContaining('set the language to typescript')],
  ]);
});

test.each([
  'enum Size { Small }\nexport default () => Size.Small;',
  'const rate = await Promise.resolve(2);\nexport default () => rate;',
])('%j is an error only outside a project', (source) => {
  const input = { source, language: 'typescript' } as const;
  expect(checkFunction({ ...input, project: {} })).toEqual([]);
  expect(checkFunction(input)).toMatchObject([{ line: 1 }]);
});
