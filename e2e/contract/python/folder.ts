/** From a folder to the server: `init --python`, the test kit, `deploy`, the client, and the example. */
import { execFile } from 'node:child_process';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { listExamples, unwrap } from '@stormglass/client';
import { COMMAND, startCommand, writeFiles } from '../../drivers/command-process.ts';
import { expect, python, test } from './python-fixture.ts';

const KIT_AND_CLIENT = `import unittest
import numpy as np
from stormglass import CloudError
from stormglass.client import Client, ref
from stormglass.testing import lattice, memory_cloud

def folder_total(prices):
    return np.asarray(prices) * 2

class Kit(unittest.TestCase):
    def test_keys_secrets_and_the_next_call(self):
        keys = {"n": lattice.counter(3), "a": np.ones(2000)}
        with memory_cloud(keys, secrets={"KEY": "key"}) as cloud:
            cloud.merge("n", cloud.lattice.counter(1))
            self.assertEqual(cloud.get("a").sum(), 2000)
            self.assertEqual(cloud.hmac("KEY", "The quick brown fox jumps over the lazy dog")[:6], "f7bc83")
            self.assertRaises(TypeError, cloud.put, "", 1)
        with memory_cloud(after=cloud) as cloud:
            self.assertEqual([cloud.get("n"), cloud.secret("KEY")], [4, "key"])

    def test_a_mock_that_raises_leaves_nothing(self):
        def charge(values, cloud):
            cloud.put("paid", values["cents"])
            cloud.start("mail", values)
            return 100 // values["cents"]
        started = []
        with memory_cloud(functions={"charge": charge}, started=started) as cloud:
            self.assertEqual(cloud.invoke("charge", {"cents": 5}), 20)
            self.assertRaisesRegex(CloudError, "zero", cloud.invoke, "charge", {"cents": 0})
            self.assertRaisesRegex(CloudError, "memory_cloud", cloud.invoke, "other")
            self.assertEqual([cloud.get("paid"), [one["values"] for one in started]], [5, [{"cents": 5}]])

    def test_an_assertion_of_a_mock_is_not_lost(self):
        with self.assertRaisesRegex(AssertionError, "wrong"):
            with memory_cloud(functions={"f": lambda values, cloud: self.fail("wrong")}) as cloud:
                self.assertRaises(CloudError, cloud.invoke, "f")

    def test_client(self):
        client = Client()
        client.register(folder_total)
        client.put("folder/prices", np.array([1.5, 2]))
        self.assertEqual(client.invoke("folder_total", {"prices": ref("folder/prices")}).tolist(), [3, 4])
        client.request("PUT", "/dags/folder_dag", {"nodes": [{"id": "a", "function": "folder_total"}]})
        self.assertEqual(client.invoke("folder_dag", {"a": {"prices": [4]}}).tolist(), [8])
        self.assertEqual(client.get("folder/none", 7), 7)
        self.assertRaises(CloudError, client.invoke, "folder_none")
        self.assertRaisesRegex(TypeError, "def", client.register, lambda: 1)
`;

export function folderTests(): void {
  test('a folder of init is tested, deployed and called', async ({ server }) => {
    using temporary = mkdtempDisposableSync(join(tmpdir(), 'stormglass-python-'));
    const { path: folder } = temporary;
    const env = { PATH: dirname(COMMAND[0]), STORMGLASS_URL: server.url };
    const command = (...args: string[]) => startCommand(args, env).ended;
    expect(await command('init', '--python', folder)).toMatchObject({ code: 0 });
    writeFiles(folder, { 'tests/test_kit.py': KIT_AND_CLIENT });
    const tested = await promisify(execFile)(python, ['-m', 'unittest'], { cwd: folder, env });
    expect(tested.stderr).toMatch(/^Ran 6 tests.*\n\nOK$/mu);

    writeFiles(folder, {
      'functions/folder_price/main.py':
        'from lib import money\ndef main(n=1):\n    return money.share(n)\n',
      'functions/folder_js.js': `export default (cloud) => cloud.invoke('folder_price')`,
      'lib/money.py': '\nCENTS = (1,,)\n',
    });
    expect((await command('deploy', folder)).stderr).toMatch(/^lib\/money\.py:2:\d+: /mu);
    writeFiles(folder, { 'lib/money.py': '\n\nCENTS = 1 / 0\n' });
    expect((await command('deploy', folder)).stderr).toMatch(/^lib\/money\.py:3:.*ZeroDivision/mu);
    writeFiles(folder, {
      'lib/money.py': 'CENTS = 250\ndef share(n):\n    return CENTS / n\n',
      'requirements.txt': 'numpy>=1\nnone-such ; python_version < "3.9"\n',
    });
    expect(await command('deploy', folder)).toMatchObject({ code: 0 });
    expect((await command('invoke', 'folder_js')).stdout).toBe('250\n');
    expect((await command('invoke', 'folder_price', '{"n": 0}')).stderr).toMatch(
      /money\.py", line 3, in share\n +return CENTS \/ n$/mu,
    );
    expect((await command('invoke', 'hello', '{"name": "Ada"}')).stdout).toContain(
      'Ada! This is visit 1.',
    );
  });

  test('a pyproject.toml that cannot be used stops the deploy, and the function keeps its packages', async ({
    server,
    api,
  }) => {
    using temporary = mkdtempDisposableSync(join(tmpdir(), 'stormglass-python-'));
    const { path: folder } = temporary;
    const env = { PATH: dirname(COMMAND[0]), STORMGLASS_URL: server.url };
    const deploy = async (dependencies: string) => {
      writeFiles(folder, {
        'pyproject.toml': `[project]\ndependencies = [${dependencies}]\n`,
        'functions/folder_project.py': 'def main():\n    return 1\n',
      });
      const { code, stderr } = await startCommand(['deploy', folder], env).ended;
      const saved = await api.http.send<{ packages?: object }>(
        'GET',
        '/api/v1/functions/folder_project',
      );
      return [code, stderr, Object.keys(saved.body.packages ?? {})];
    };
    const refusal = expect.stringMatching(/^pyproject\.toml:2:.*no wheel of none-such/u);
    expect(await deploy('"none-such"')).toEqual([1, refusal, []]);
    expect(await deploy('"numpy"')).toEqual([
      0,
      expect.not.stringContaining('pyproject'),
      ['numpy'],
    ]);
    for (const broken of ['"numpy", "none-such"', '"numpy" "'])
      expect(await deploy(broken)).toEqual([
        1,
        expect.stringMatching(/^pyproject\.toml:2:/mu),
        ['numpy'],
      ]);
  });

  test("a JavaScript file that replaces a Python function does not get Python's settings", async ({
    server,
    api,
    unique,
  }) => {
    const name = unique('replaced');
    await api.putFunction(name, 'def main():\n    return 1\n', { language: 'python' });
    const url = `${server.url}/api/v1/functions/${name}`;
    const headers = { 'content-type': 'text/javascript' };
    await fetch(url, { method: 'PUT', headers, body: 'export default () => 1' });
    const saved = await (await fetch(url)).json();
    expect([saved.language, saved.annotations]).toEqual(['javascript', undefined]);
  });

  test('both versions of the example elect one leader, the highest id', async ({ api }) => {
    const example = (await unwrap(listExamples(api.client))).find(({ id }) => id === 'election');
    const { dag } = await api.installExample('election');
    const { result } = await api.invokeDag(dag, { ...example?.arguments, ring3: { thisid: 99 } });
    expect(result).toMatchObject({ polling: { leader: 42 }, messages: { leader: 99 } });
  });
}
