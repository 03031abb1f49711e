import { stripTypeScriptTypes } from 'node:module';
import { runInNewContext } from 'node:vm';
import { expect, test } from 'vitest';
import { planFunction } from './analyze-function.ts';
import { lowerTypeScript } from '../page/lower-typescript.ts';

test.each([
  ['const enum A {\n B = 1 << 2,\n C }\nconst result = [A.C, A[4]]', [5, 'B']],
  ['declare enum D { E }\nenum A { B = `b` } const result: string = A.B', 'b'],
  [
    `abstract class A<T extends { n: 1 }> { constructor(protected readonly a: T) {}\n abstract m(): void }
    const B = class extends A<{ n: 1 }> {
    constructor(b: number,\n public c = b + 1) { super({ n: 1 }) } m() {} }
    const result = { ...new B(1) }`,
    { a: { n: 1 }, c: 2 },
  ],
])('%j runs, with each line in its place', (source, result) => {
  const lowered = lowerTypeScript(source);
  expect(lowered.split('\n').map((line) => line.includes('result'))).toEqual(
    source.split('\n').map((line) => line.includes('result')),
  );
  expect(runInNewContext(`${stripTypeScriptTypes(lowered)}\n;result`)).toEqual(result);
});

test.each(['export enum A { B }', 'await 1', 'import text from "./a.html"; void text'])(
  'only a project may have %j',
  (line) => {
    const source = `${line};\nexport default (a?: number) => a`;
    const input = {
      name: 'f',
      version: 0,
      language: 'typescript',
      source,
      files: { 'a.html': '' },
    } as const;
    expect(planFunction(input)).toMatchObject({ failure: { line: 1 } });
    expect(planFunction({ ...input, project: {} })).toMatchObject({
      value: { definition: { source, parameters: [{ required: false }] }, plan: { project: {} } },
    });
  },
);
