/** Saving Python functions, and their packages. */
import { readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { FunctionDetail } from '@stormglass/client';
import { buildWheels } from '../../../tools/test/python.mjs';
import type { ApiDriver } from '../../drivers/api-driver.ts';
import { newSpace } from '../space-requests.ts';
import { expect, python, test, WHEELS } from './python-fixture.ts';

const DEPLOY = { stormglass: 1, deploy: true, onConflict: 'replace' };
const INC = 'def main(x):\n    return x + 1\n';

const put = ({ http }: ApiDriver, name: string, fields: object = {}) =>
  http.send<FunctionDetail>('PUT', `/api/v1/functions/${name}`, {
    language: 'python',
    source: INC,
    ...fields,
  });

const putSource = ({ http }: ApiDriver, name: string, body: string, type = 'text/x-python') =>
  http.request<FunctionDetail>('PUT', `/api/v1/functions/${name}`, {
    body,
    headers: { 'content-type': type },
  });

function bodyTests(): void {
  test('a source file changes the language, and brings the memory of that language', async ({
    api,
    unique,
  }) => {
    const name = unique('inc');
    await api.putFunction(name, 'export const up = (x) => x', { export: 'up', timeoutMs: 20_000 });
    const saved = await putSource(api, name, `\uFEFF${INC}`);
    expect(saved.body).toMatchObject({ language: 'python', parameters: ['x'] });
    expect(saved.body).toMatchObject({ memoryMb: 256, timeoutMs: 20_000 });
    expect((await api.invokeFunction(name, { x: 1 })).result).toBe(2);
    expect((await put(api, name, { memoryMb: 16_384 })).status).toBe(200);
    expect((await putSource(api, name, INC)).body.memoryMb).toBe(16_384);
    const back = await putSource(api, name, 'export default (x) => x', 'text/javascript');
    expect(back.body).toMatchObject({ language: 'javascript', memoryMb: 64 });
    expect((await api.cluster()).python).toMatch(/^3\.\d+\.\d+$/u);
  });

  test('a body that cannot run is refused with its cause', async ({ api }) => {
    const javascript = { language: 'javascript', source: 'export default () => 1' };
    const invalid = { type: 'invalid-request' };
    const cases: readonly (readonly [object, Record<string, unknown>])[] = [
      [{ source: 'def main():\n    return 1 +\n' }, { type: 'syntax-error', line: 2, column: 15 }],
      [
        { files: { 'lib/a.py': '\nreturn 1' } },
        { type: 'syntax-error', file: 'lib/a.py', line: 2 },
      ],
      [{ source: 'def main(): pass\0' }, { type: 'syntax-error' }],
      [{ memoryMb: 16_385 }, invalid],
      [{ ...javascript, memoryMb: 513 }, invalid],
      [{ form: 'azure' }, invalid],
      [{ ...javascript, form: 'cloudburst' }, invalid],
      [{ needs: ['$python'] }, invalid],
      [{ packages: { a: 'https://example.test/a.whl' } }, { ...invalid, package: 'a' }],
      [{ packages: { 'a @ file:///a': '*' } }, invalid],
      [{ packages: { '--pre': '' } }, invalid],
      [{ packages: { a: '>>1' } }, { ...invalid, package: 'a' }],
    ];
    for (const [fields, problem] of cases)
      expect((await put(api, 'refused', fields)).body, JSON.stringify(fields)).toMatchObject(
        problem,
      );
  });

  test('no space but main takes Python: by a PUT, a bundle, a draft or a copy', async ({
    api,
    unique,
  }) => {
    const [name, space] = [unique('inc'), 'no-python'];
    await put(api, name);
    await api.putDag(name, { nodes: [{ id: 'n', function: name }] });
    await newSpace(api.url, space);
    const body = { language: 'python', source: INC };
    const functions = [{ name, ...body }];
    const requests = [
      ['PUT', `functions/${name}`, body],
      ['POST', 'bundles', { stormglass: 1, functions }],
      ['POST', `functions/${name}/invocations`, { arguments: { x: 1 }, draft: { functions } }],
      ['POST', 'copies', { from: { space: 'main', dag: name } }],
    ] as const;
    for (const [method, path, sent] of requests) {
      const refused = await api.http.send(method, `/api/v1/spaces/${space}/${path}`, sent);
      expect(refused.body, path).toMatchObject({ type: 'unsupported-language', function: name });
    }
  });
}

function bundleTests(): void {
  test('the list, the bundle and a prune include Python functions', async ({ api, unique }) => {
    const name = unique('inc');
    const deploy = { ...DEPLOY, project: name };
    const functions = [{ name, language: 'python', source: INC }];
    await api.http.send('POST', '/api/v1/bundles', { ...deploy, functions });
    for (const path of ['functions', 'bundle']) {
      const { body } = await api.http.send<{ functions: FunctionDetail[] }>(
        'GET',
        `/api/v1/${path}`,
      );
      expect(
        body.functions.map((fn) => fn.name),
        path,
      ).toContain(name);
    }
    const bundle = { ...deploy, prune: true };
    const planned = await api.http.send('POST', '/api/v1/bundles?dryRun=true', bundle);
    expect(planned.body).toMatchObject({ deleted: [`functions/${name}`] });
  });

  test('a deploy loads the module first, and can be rolled back', async ({ api, unique }) => {
    const name = unique('loaded');
    const deployed = async (source: string) => {
      const functions = [{ name, language: 'python', source }];
      const bundle = { ...DEPLOY, project: name, functions };
      return (await api.http.send('POST', '/api/v1/bundles', bundle)).body;
    };
    await put(api, name);
    expect(await deployed(`import json\nimport absent\n${INC}`)).toMatchObject({
      ...{ type: 'unsupported-module', function: name, line: 2 },
      detail: expect.stringContaining("No module named 'absent'"),
    });
    const asks = "import urllib.request\nurllib.request.urlopen('http://service.test/')\n";
    expect(await deployed(asks + INC)).toMatchObject({ partlyLoaded: [name] });
    const undone = await api.http.send('POST', `/api/v1/bundles/rollback?project=${name}`);
    expect(undone.status).toBe(200);
    expect((await api.invokeFunction(name, { x: 1 })).result).toBe(2);
  });
}

function warmTests(): void {
  const source = 'import time\nLOADED = time.time() * 1000\ndef main():\n    return LOADED';

  test('a deploy ends with its function loaded', async ({ api, unique }) => {
    const name = unique('warm');
    const functions = [{ name, language: 'python', source }];
    await api.http.send('POST', '/api/v1/bundles', { ...DEPLOY, project: name, functions });
    const deployedMs = Date.now();
    expect((await api.invokeFunction(name)).result).toBeLessThan(deployedMs);
  });

  test('keepWarm loads a function without a call, even after its worker has died', async ({
    api,
    unique,
  }) => {
    const name = unique('kept');
    const holder = async () =>
      (await api.cluster()).workers.find(({ executors }) =>
        executors[0]?.pinnedFunctions.includes(name),
      );
    await put(api, name, { source, keepWarm: 1 });
    await expect.poll(holder).toBeDefined();
    const { id, pid } = (await holder()) ?? {};
    await api.http.send('POST', `/api/v1/cluster/workers/${id}/kill`);
    await expect.poll(async () => ((await holder())?.pid ?? pid) !== pid).toBe(true);
    await api.http.send('DELETE', `/api/v1/functions/${name}`);
  });
}

function callerTests(): void {
  test('the list names what Python invokes, but not what a comment names', async ({
    api,
    unique,
  }) => {
    const [caller, callee] = [unique('caller'), unique('callee')];
    const invoked = async () => {
      const { body } = await api.http.send<{
        readonly functions: readonly { name: string; invokes?: string[] }[];
      }>('GET', '/api/v1/functions');
      return body.functions
        .filter(({ name }) => name === caller)
        .map(({ invokes = [] }) => invokes);
    };
    await api.putFunction(callee, 'export default () => 1');
    await put(api, caller, {
      source: `def main(cloud):\n    return 4 // cloud.invoke("${callee}")`,
    });
    expect(await invoked()).toEqual([[callee]]);
    await put(api, caller, { source: `${INC}# cloud.invoke("${callee}")` });
    expect(await invoked()).toEqual([[]]);
  });
}

function packageTests(): void {
  test('wheels are pinned with their dependencies, and the pins stay', async ({ api, unique }) => {
    const name = unique('greet');
    const source =
      'import greet, word_list\ndef main():\n    return [greet.VERSION, word_list.VERSION]';
    const greet = (version: string) => ['greet', version, 'Word.List', 'numpy'] as const;
    const saved = async (packages: object) =>
      (await put(api, name, { source, packages })).body.packages;
    buildWheels(python, WHEELS, [greet('1.0'), ['word_list', '1.0']]);
    expect(await saved({ Greet: '>=1' })).toEqual({ greet: '1.0', 'word-list': '1.0' });
    expect((await api.invokeFunction(name)).result).toEqual(['1.0', '1.0']);

    buildWheels(python, WHEELS, [greet('2.0'), ['word_list', '2.0']]);
    expect(await saved({ greet: '*' })).toEqual({ greet: '1.0', 'word-list': '1.0' });
    expect(await saved({ greet: '>=2' })).toEqual({ greet: '2.0', 'word-list': '1.0' });
    expect((await api.invokeFunction(name)).result).toEqual(['2.0', '1.0']);

    // Nothing below needs the index.
    for (const file of readdirSync(WHEELS)) rmSync(join(WHEELS, file));
    expect((await putSource(api, name, `${source}\n`)).body.packages).toMatchObject({
      greet: '2.0',
    });
    expect(await saved({ greet: '<2', numpy: '*' })).toEqual({
      ...{ greet: '1.0', 'word-list': '1.0' },
      numpy: expect.stringMatching(/^\d/u),
    });
  });

  test('a package without a wheel is not found', async ({ api }) => {
    writeFileSync(join(WHEELS, 'sourced-1.0.tar.gz'), '');
    expect((await put(api, 'refused', { packages: { sourced: '*' } })).body).toMatchObject({
      type: 'package-not-found',
      package: 'sourced',
    });
  });
}

export function savingTests(): void {
  bodyTests();
  bundleTests();
  warmTests();
  callerTests();
  packageTests();
}
