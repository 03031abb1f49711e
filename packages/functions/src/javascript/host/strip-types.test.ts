/** A page erases types with a parser of its own. It must give the program that the server runs. */
import { stripTypeScriptTypes } from 'node:module';
import { parse } from 'acorn';
import { expect, test } from 'vitest';
import { stripTypes } from '../page/strip-types.ts';

/** The syntax tree, without positions and empty statements. */
const treeOf = (javascript: string) =>
  JSON.stringify(
    parse(javascript, { ecmaVersion: 'latest', sourceType: 'module' }),
    (key, value) => {
      if (key === 'start' || key === 'end') return undefined;
      if (Array.isArray(value)) return value.filter((node) => node?.type !== 'EmptyStatement');
      return typeof value === 'bigint' ? String(value) : value;
    },
  );

test.for([
  "import { type A, b } from 'x'; b;",
  "import { b, type A } from 'x'; b;",
  "import { type A, type B, } from 'x';",
  "import { type A as C, b as d } from 'x';",
  "import { type as, type as as, type } from 'x';",
  "import { type as as as, b } from 'x';",
  "import d, { type A /* c */ , b } from 'x';",
  "import type from 'x';",
  "import type, { a } from 'x';",
  "import type A from 'x';",
  "import type * as A from 'x';",
  "import type{A}from'x';",
  'import type { A /* it\'s */ } from "x"; f();',
  "import type { A } from 'x' with { 'resolution-mode': 'import' };",
  "import type A = require('x');",
  'export { type A, b }; const b = 1;',
  "export { type A, b } from 'x';",
  "export type { A } from 'x';",
  'export type { A }; f();',
  "export type * from 'x';",
  "export type * as n from 'x';",
  'export default interface A {}',
  'export interface A {}',
  'export type A = 1; export declare const x: number;',
  'export declare function f(): void; declare global { var x: 1 }',
  "declare module 'x' { export const a: 1 }",
  'namespace N { export type A = 1 }',
  'export namespace N { export interface A {} }',
  'declare namespace N { const a: 1 }',
  'declare enum E { A }',
  'declare class A { x: 1 }',
  'export default abstract class A { abstract x: 1; abstract f(): void; g() {} }',
  'class A { declare static x: 1; abstract; private; readonly = 1; declare() {} }',
  'class A { a = 1\n private [b] = 2 }',
  'class A { a = 1\n public *g() {} }',
  'abstract class A { abstract get x(): 1; protected abstract readonly y: 1; abstract accessor z: 1 }',
  'function f(this: A, a: 1) {}',
  'function f(this: A) {}',
  'function f(a: 1): 1; function f(a) { return a }',
  'export function f(a: 1): 1;\nexport function f(a) { return a }',
  'export default function f(a: 1): 1;\nexport default function f(a) { return a }',
  'export async function f(a: 1): Promise<1>;\nexport async function f(a) { return a }',
  'const a = { b: 1 } as const satisfies X, c = a!.b!, d = f<string>, e = new Map<string, 1>;',
  'const f = <const T,>(a: T): a is T => a, g = async <T>(a: T) => a;',
  'const f = (a): \n X => a;',
  'const f = async <\nT\n>(a) => a;',
  'function f() { return <\nT\n>(a) => a; }',
  "let a!: number; let b: typeof import('x');",
  'const a = b as X\n(c)();',
  'const a = b satisfies X\n;[c] = d;',
  'a()\ntype X = 1\n(b)()',
  'a()\ninterface X {}\n[b].map(c)',
  'function f(x): asserts x is 1 {} try {} catch (e: unknown) {}',
  'a?.<X>(b); f<X>`a`; (a as any) = 1; for (const x of y as Z[]) {}',
  'const a = b ? (c): D => e : f;',
  'type A<in out T> = T extends infer U extends 1 ? `a${U}` : never;',
  'const o = { import: 1, export: 2, type: 3, m<T>(a?: T) {} }; o.import; o.export',
  'const type = 1, declare = 2, namespace = 3, abstract = 4; type\n+1',
  "import data from './a.json' with { type: 'json' }; data;",
  '{ using x: A = f(); }',
  'const a = /[\\p{L}--a]/v, b = 1_000n; class C { static { a as X } #p?: 1; q() { return #p in this } }',
  'export default (async (a: 1) => a) satisfies F;',
  'export default async (a?: 1, { b }: { b: 1 } = {}, ...c: 1[]) => a;',
  "import a, * as b from 'x'; export * as c from 'y'; export { a as 'x y', type b as default }",
  "import {\n  type A,\n  b,\n  type C as D\n} from 'x'",
  'function f(\n  this: A,\n  a: 1,\n) {}',
  'class A\n  extends B<T>\n  implements C {}',
  'export\nabstract class A {}',
  'import type A = B.C\nf()',
  'const a = {\n  m<T>(x: T) {}\n}',
  'switch (a) { case 1:\n type X = 1\n f() }',
  'class A extends B { declare z; v!: string; [k: string]: 1; f?(): void; override g() {} }',
])('the page and Node erase the types of %j to the same program, in the same places', (source) => {
  const stripped = stripTypes(source);
  const javascript = stripped.ok ? stripped.value : stripped.failure.detail;
  expect(treeOf(javascript)).toBe(treeOf(stripTypeScriptTypes(source)));
  const lengthsOf = (text: string) => text.split('\n').map((line) => line.length);
  expect(lengthsOf(javascript)).toEqual(lengthsOf(source));
});
