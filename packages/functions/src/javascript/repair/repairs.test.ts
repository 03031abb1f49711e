import { dagInvocationBody, type DagDetail, type FunctionDetail } from '@stormglass/contract';
import { describe, expect, it } from 'vitest';
import { repairsOf } from './repairs.ts';

const dag: DagDetail = {
  name: 'shop',
  version: 1,
  nodes: [{ id: 'reserve', function: 'reserveItem' }],
  edges: [],
  sources: ['reserve'],
  sinks: ['reserve'],
  consistency: 'causal',
};

const functionOf = (source: string, more: Partial<FunctionDetail> = {}): FunctionDetail => ({
  name: 'reserveItem',
  version: 1,
  language: 'javascript',
  parameters: ['order'],
  optional: [],
  usesCloud: true,
  timeoutMs: 10_000,
  memoryMb: 64,
  source,
  ...more,
});

const around = (body: string): string =>
  `export default async (order, cloud) => {\n  const key = \`stock:\${order.item}\`;\n${body
    .split('\n')
    .map((line) => `  ${line}`)
    .join('\n')}\n};`;

const repairsFor = (...functions: FunctionDetail[]) =>
  repairsOf({ dag, functions, node: 'reserve', key: 'stock:tea' });

const rewritten = (body: string, more?: Partial<FunctionDetail>) =>
  repairsFor(functionOf(around(body), more)).repairs[0]?.draft?.functions?.[0]?.source;

const GET = 'const n = (await cloud.get(key)) ?? 0;';
const PUT = 'await cloud.put(key, n + 1);';

/** Runs a source alone on one key, and gives its result and the key's new value. */
async function outcomeOf(source: string, stored: unknown) {
  let value = stored;
  const cloud = {
    get: () => Promise.resolve(value),
    put: (_key: string, next: unknown) => Promise.resolve(void (value = next)),
    update: (_key: string, change: (old: unknown) => unknown) =>
      Promise.resolve((value = change(value))),
  };
  const module = await import(`data:text/javascript,${encodeURIComponent(source)}`);
  const result = await module.default({ item: 'tea', count: 2 }, cloud).catch(String);
  return { result, value };
}

describe('the repairs of a lost update', () => {
  it('[FIX1] rewrites a get and its put, keeps the comment, and names the lines', () => {
    const source = around(
      'const stock = (await cloud.get(key)) || 5000; // filled again\nawait cloud.put(key, stock - 1);\nreturn stock - 1;',
    );
    const { place, repairs } = repairsFor(functionOf(source));
    expect(place).toEqual({ function: 'reserveItem', getLine: 3, putLine: 4 });
    expect(repairs.map(({ kind, draft }) => [kind, draft !== undefined])).toEqual([
      ['update', true],
      ['serializable', true],
      ['merge', false],
    ]);
    expect(repairs[0]?.draft?.functions?.[0]?.source).toBe(
      around(
        'let stock;\nawait cloud.update(key, (value) => {\n  stock = value || 5000; // filled again\n  return stock - 1;\n});\nreturn stock - 1;',
      ),
    );
    expect(repairs[1]?.draft?.dag?.consistency).toBe('serializable');
    for (const { draft } of repairs)
      expect(dagInvocationBody.safeParse({ draft }).success).toBe(true);
  });

  it.each([
    `${GET}\n${PUT}`,
    `${GET} ${PUT} return n;`,
    'let n = await cloud.get(key)\nawait cloud.put(key, n + 1)\nn += 1\nreturn n',
    "var n = 1 + await cloud.get('stock:tea');\nawait cloud.put('stock:tea', n);\nreturn n;",
    'const value = await cloud.get(key);\nawait cloud.put(key, { value });\nreturn value;',
    'const value = 7;\nconst n = await cloud.get(key);\nawait cloud.put(key, n + value);',
    'const all = [...((await cloud.get(key))?.all ?? []), order.count];\nawait cloud.put(\n  key,\n  { all },\n);',
    'const n = (await cloud.get(key)).count;\nawait cloud.put(key, n > 0 ? n : -n);',
    `for (const _ of [1, 2]) {\n${GET}\n// why\n${PUT}\n}\n${GET}\n${PUT}\nreturn n;`,
    `const other = await cloud.get('other');\nawait cloud.put('other', Number(other));\n${GET}\n${PUT}`,
  ])('[FIX1] does what it did before when it runs alone: %s', async (body) => {
    const after = rewritten(body) ?? '';
    expect(after).toContain('cloud.update(');
    expect(after).not.toContain('cloud.put(key');
    for (const stored of [undefined, 0, 5, { count: 3, all: [1] }])
      expect(await outcomeOf(after, stored)).toEqual(await outcomeOf(around(body), stored));
  });

  it('[FIX1] keeps types', () => {
    const body = `const n: number = (await cloud.get<number>(key)) as number;\n${PUT}\nreturn n;`;
    expect(rewritten(body, { language: 'typescript' })).toContain(
      'let n: number;\n  await cloud.update(key, (value) => {\n    n = value as number;',
    );
  });

  it.each([
    ['a statement between', `${GET}\nif (n < 1) return 0;\n${PUT}`],
    ['options', `${GET}\nawait cloud.put(key, n + 1, { ttlMs: 5 });`],
    ['a call in the value', `${GET}\nawait cloud.put(key, Math.max(n, 1));`],
    ['a call in the declaration', `const n = Number(await cloud.get(key));\n${PUT}`],
    ['a second await', `const n = (await cloud.get(key)) ?? (await order.first);\n${PUT}`],
    ['a put that is not awaited', `${GET}\ncloud.put(key, n + 1);`],
    ['a put under a condition', `${GET}\nif (n) ${PUT}`],
    ['a read under a condition', `const n = 0 && (await cloud.get(key));\n${PUT}`],
    ['a value read before', `const n = order.count + (await cloud.get(key));\n${PUT}`],
    ['an assignment', `let n = await cloud.get(key);\nawait cloud.put(key, ++n);`],
    ['a key that changes', `let k = key;\nk += '';\n${(GET + PUT).replaceAll('key', 'k')}`],
    ['a key in an object', (GET + PUT).replaceAll('key', 'order.key')],
    ['a value without the read', `${GET}\nawait cloud.put(key, 1);`],
    ['two variables', `const n = await cloud.get(key), m = 1;\n${PUT}`],
    ['destructuring', `const { n } = await cloud.get(key);\n${PUT}`],
    ['a use before', `const early = () => n;\n${GET}\n${PUT}`],
    ['a hoisted use', `${GET}\n${PUT}\nfunction early() { return n; }`],
    ['an assigned constant', `${GET}\n${PUT}\nn = 1;`],
    ['a comment that would end the return', `${GET}\nawait cloud.put(key, // more\nn + 1);`],
    ['a template over two lines', `${GET}\nawait cloud.put(key, \`\${n}\n\`);`],
    ['another object called cloud', `{\nconst cloud = order.db;\n${GET}\n${PUT}\n}`],
    ['a second put that does not fit', `${GET}\n${PUT}\nawait cloud.put(key, n + 2);`],
    ['a flush', `${GET}\n${PUT}\nawait cloud.flush();`],
  ])('[FIX2] leaves %s to be done by hand, at its line', (_name, body) => {
    const source = around(body);
    const { place, repairs } = repairsFor(functionOf(source));
    expect(repairs[0]).toMatchObject({ kind: 'update', draft: undefined });
    expect(source.split('\n')[(place?.putLine ?? 0) - 1]).toContain('cloud.put(');
  });

  it('[FIX2] names the function even if its source shows no put', () => {
    const { place, repairs } = repairsFor(functionOf('export default (order) => {'));
    expect(place).toEqual({ function: 'reserveItem' });
    expect(repairs[0]?.draft).toBeUndefined();
  });

  it('[FIX3] sees a flush in a helper, and in another DAG that calls the function', () => {
    const own = functionOf(around(`${GET}\n${PUT}`));
    const helped = { ...own, files: { 'save.js': 'export const save = (c) => c.flush();' } };
    const log = functionOf('export default (cloud) => cloud.flush();', { name: 'log' });
    const updateBeside = (...other: FunctionDetail[]) =>
      repairsOf({ dag, functions: [own], sharers: [other] }).repairs[0];
    expect([repairsFor(helped).repairs[0], updateBeside(own, log)]).toEqual(
      ['reserveItem', 'log'].map((name) => ({
        kind: 'update',
        warnings: [{ function: name, uses: 'flush' }],
      })),
    );
    expect(updateBeside(log)?.draft).toBeDefined();
  });

  it('[FIX3] warns of an invoke and of the global fetch, also once the code updates', () => {
    const rest = "await globalThis.fetch(order.url);\nawait cloud.invoke('log');";
    const warnings = ['fetch', 'invoke'].map((uses) => ({ function: 'reserveItem', uses }));
    const before = repairsFor(functionOf(around(`${GET}\n${PUT}\n${rest}`)));
    expect([before.repairs[0]?.warnings, before.warnings]).toEqual([warnings, []]);
    const edited = functionOf(around(`await cloud.update(key, (n) => n + 2);\n${rest}`));
    expect(repairsOf({ dag, functions: [edited] }).warnings).toEqual(warnings);
  });

  it('[FIX3] warns of what fails or is repeated, in any function and its files', () => {
    const other = functionOf("export default (cloud) => cloud.list('a'); // cloud.flush()", {
      name: 'pay',
      files: { 'bank.ts': 'export const pay = (url: string) => fetch(url);' },
    });
    const { repairs } = repairsFor(functionOf(around(`${GET}\n${PUT}`)), other);
    expect(repairs.map(({ warnings }) => warnings.map(({ uses }) => uses))).toEqual([
      ['fetch'],
      ['fetch'],
      [],
    ]);
  });
});

it('offers Python all three repairs, rewrites nothing, and warns of what it uses', () => {
  const source = `import requests
def main(order, cloud):
    # cloud.send(order)
    cloud.put("stock:tea", cloud.get("stock:tea") - 1)
    cloud.flush()`;
  const { place, repairs } = repairsFor(functionOf(source, { language: 'python' }));
  const [, level] = repairs;
  expect(place).toMatchObject({ getLine: 4, putLine: 4 });
  expect(repairs.map(({ kind, draft }) => [kind, draft !== undefined])).toEqual([
    ['update', false],
    ['serializable', true],
    ['merge', false],
  ]);
  expect(level?.warnings.map(({ uses }) => uses)).toEqual(['flush', 'fetch']);
});
