/** A program for Cloudburst's client, against the package that `init --python` writes. */
import { execFile } from 'node:child_process';
import { mkdtempDisposableSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { COMMAND, startCommand, writeFiles } from '../../drivers/command-process.ts';
import { ServerProcess } from '../../drivers/server-process.ts';
import { expect, python, test } from './python-fixture.ts';

const BESIDE = `class Money:
    def __init__(self, cents): self.cents = cents
def doubled(money): return Money(money.cents * 2)
`;

const PROGRAM = `import sys, unittest
from datetime import date
from math import sqrt
from unittest import mock
import numpy as np
from anna.lattices import LWWPairLattice
from cloudburst.client.client import CloudburstConnection
from cloudburst.shared.proto.cloudburst_pb2 import DAG_ALREADY_EXISTS, MULTI, NO_SUCH_DAG
from cloudburst.shared.reference import CloudburstReference
from stormglass import CloudError, pickles, typed
from stormglass.client import Client
from beside import Money, doubled

SCALE = 10
cloud = CloudburstConnection("127.0.0.1", "127.0.0.1", local=True)
echo = cloud.register(lambda _, x: x, "cb_echo")
def length(x, y): return SCALE * sqrt(x * x + y * y)

class Cloudburst(unittest.TestCase):
    def test_a_dag_gets_the_arguments_of_the_call_and_then_the_results(self):
        cloud.register(lambda _, n: divmod(n, 7), "cb_split")
        cloud.register(lambda _, a, b, c, d, e="e": [a, b, c, d, e], "cb_five")
        connections = [("cb_split", "cb_five"), ("cb_echo", "cb_five")]
        dag = ("cb_dag", ["cb_echo", "cb_split", "cb_five"], connections)
        self.assertTrue(cloud.register_dag(*dag)[0])
        self.assertEqual(cloud.register_dag(*dag), (False, DAG_ALREADY_EXISTS))
        given = {"cb_five": ["a"], "cb_split": 23, "cb_echo": [None]}
        self.assertEqual(cloud.call_dag("cb_dag", given, True, MULTI), ["a", 3, 2, None, "e"])
        cloud.call_dag("cb_dag", given, output_key="cb/out").get()
        self.assertEqual(cloud.get_object("cb/out"), ["a", 3, 2, None, "e"])
        self.assertRaisesRegex(RuntimeError, "cb_none", cloud.register_dag, "cb_other", ["cb_none"], [])
        self.assertTrue(cloud.delete_dag("cb_dag")[0])
        self.assertEqual(cloud.delete_dag("cb_dag"), (False, NO_SUCH_DAG))

    def test_values_come_back_as_they_were(self):
        for value in [{1: (1, 2.0)}, 2.0, 2**70, (1, 2), {"b": 1, "7": 2}, {"$ref": "a"}, {3}, date.max]:
            self.assertEqual(repr(echo(value).get()), repr(value))
        cloud.put("cb/plain", {"a": [1, 0.5]})
        self.assertEqual(Client().get("cb/plain"), {"a": [1, 0.5]})
        for more in ({1, (2, 3)}, {1, 4}):
            cloud.put_object("cb/set", more)
        self.assertEqual(set(echo(CloudburstReference("cb/set", True)).get()), {1, (2, 3), 4})

    def test_helpers_classes_futures_and_references(self):
        class Total:
            def __init__(self, cloudburst, key): self.start = cloudburst.get(key, deserialize=False)
            def run(self, cloudburst, *more): return doubled(Money(self.start + length(3, 4) + sum(more)))
        cloud.kvs_client.put("cb/start", LWWPairLattice(0, 1))
        cloud.put_object("cb/two", 2)
        total = cloud.register((Total, ("cb/start",)), "cb_total")
        money = total(echo(3), CloudburstReference("cb/two", True), 4).get()
        self.assertEqual([type(money), money.cents], [Money, 120])
        self.assertRaisesRegex(RuntimeError, "takes 1", echo, 1, 2)
        cloud.register(lambda _, x: x, "cb_grows")(1).get()
        CloudburstConnection().register(lambda _, x, y: x - y, "cb_grows")
        self.assertEqual(cloud.get_function("cb_grows")(3, 1).get(), 2)

    def test_calls_run_side_by_side_and_a_reference_waits_for_its_key(self):
        def listen(cloudburst):
            cloudburst.put("cb/listener", cloudburst.getid())
            while not (mail := cloudburst.recv()): pass
            return mail[0][1]
        tell = cloud.register(lambda cloudburst, to: cloudburst.send(to, {1, 2}), "cb_tell")
        tell(CloudburstReference("cb/listener", True))
        self.assertEqual(cloud.register(listen, "cb_listen")().get(), {1, 2})

    def test_a_function_sends_more_than_an_inbox_holds_before_it_receives(self):
        def flood(cloudburst):
            for _ in range(7):
                cloudburst.send(cloudburst.getid(), bytes(9_000_000))
            return len(cloudburst.recv())
        self.assertEqual(cloud.register(flood, "cb_flood")().get(), 7)

    def test_what_is_larger_than_a_value_or_a_source(self):
        block, weights = np.arange(2_000_000.0), np.ones(50_000)
        for _ in range(2):
            cloud.put_object("cb/block", block)
        self.assertEqual(len(Client().request("GET", "keys?prefix=cb/block/")["keys"]), 2)
        shifted = cloud.register(lambda _, a: a + weights.sum(), "cb_shift")
        np.testing.assert_array_equal(shifted(CloudburstReference("cb/block", True)).get(), block + 50_000)
        self.assertRaisesRegex(CloudError, "16", Client().put, "cb/block", block)

    def test_an_error_has_the_line_of_the_program(self):
        def share(_, n):
            return 1 / n
        future = cloud.register(share, "cb_share")(0)
        self.assertRaisesRegex(CloudError, "ZeroDivisionError", future.get)
        line = Client().request("GET", f"invocations/{future.invocation}")["error"]["error"]["line"]
        source = Client().request("GET", "functions/cb_share")["source"]
        self.assertIn("return 1 / n", source.splitlines()[line - 1])

    def test_a_pickle_of_a_stranger_is_not_opened(self):
        cloud.put_object("cb/signed", (1,))
        forged = {**Client().get("cb/signed"), "data": b"cbuiltins\\nlist\\n)R."}
        Client().put("cb/forged", forged)
        self.assertRaisesRegex(ValueError, "not signed", cloud.get_object, "cb/forged")
        self.assertRaisesRegex(CloudError, "not signed", Client().invoke, "cb_echo", {"arg1": forged})

    def test_a_missing_cloudpickle_and_another_python_are_named(self):
        def register(): cloud.register(lambda _: 1, "cb_old")
        with mock.patch.dict(sys.modules, cloudpickle=None):
            self.assertRaisesRegex(ImportError, "pip install cloudpickle", register)
            self.assertEqual(echo({1: 2}).get(), {1: 2})
        with mock.patch.object(pickles, "PYTHON", "3.8"):
            self.assertRaisesRegex(RuntimeError, "has Python 3.8, and the server", register)
            self.assertRaisesRegex(CloudError, "pickled by Python 3.8", echo(lambda: 1).get)

    def test_our_own_client_sends_what_a_function_uses(self):
        @typed
        def later(day: date, years: int = 1): return day.year + years
        client = Client()
        client.register(later, "cb_later")
        client.register(lambda x, y=4: length(x, y), "cb_length")
        self.assertEqual(client.invoke("cb_later", {"day": date.min}), 2)
        self.assertEqual(client.invoke("cb_length", {"x": 3}), 50)
        self.assertEqual(cloud.get_function("cb_length")(6, 8).get(), 100)

unittest.main()
`;

const ROLES = `import unittest
from concurrent.futures import ThreadPoolExecutor
from cloudburst.client.client import CloudburstConnection
from stormglass import CloudError
from stormglass.client import Client

SECRET = "CLOUDBURST_SIGNING_KEY"
owner = Client()
deploy, operate = (
    owner.request("POST", "tokens", {"name": role, "role": role})["secret"] for role in ("deploy", "operate")
)

class Roles(unittest.TestCase):
    def test_only_the_role_deploy_gets_the_key_of_pickles(self):
        with ThreadPoolExecutor() as first_clients:
            list(first_clients.map(lambda n: CloudburstConnection(token=deploy).put(f"k{n}", (n,)), range(4)))
        cloud = CloudburstConnection(token=deploy)
        self.assertEqual([cloud.get(f"k{n}") for n in range(4)], [(n,) for n in range(4)])
        echo = cloud.register(lambda _, x: x, "echo")
        self.assertEqual(echo({1: 2}).get(), {1: 2})

        cloud.register_dag("echo", ["echo"], [])
        call = CloudburstConnection(token=operate).call_dag
        self.assertEqual(call("echo", {"echo": [1]}, True), 1)
        self.assertRaisesRegex(CloudError, "needs the role deploy", call, "echo", {"echo": [{1: 2}]}, True)
        request = Client(token=operate).request
        run = request("GET", "invocations?function=read_secret")["invocations"][0]["invocation"]
        again = {"rerun": {"invocation": run}}
        self.assertRaises(CloudError, request, "POST", "functions/read_secret/invocations", again)
        paths = ["bundle?data=true", "invocations", f"invocations/{run}", f"invocations/{run}/trace"]
        shown = repr([request("GET", path) for path in paths])
        self.assertIn(f"[secret {SECRET}]", shown)
        self.assertNotIn(cloud._client.secret(SECRET)[:16], shown)

        owner.request("DELETE", f"secrets/{SECRET}")
        self.assertRaisesRegex(CloudError, "needs the readable secret", echo({1: 2}).get)

unittest.main()
`;

/** Resolves with the report of unittest. */
async function runProgram(program: string, settings: Record<string, string>): Promise<string> {
  using temporary = mkdtempDisposableSync(join(tmpdir(), 'stormglass-cloudburst-'));
  const { path: folder } = temporary;
  const env = { PATH: dirname(COMMAND[0]), ...settings };
  expect(await startCommand(['init', '--python', folder], env).ended).toMatchObject({ code: 0 });
  writeFiles(folder, { 'program.py': program, 'beside.py': BESIDE });
  const { stderr } = await promisify(execFile)(python, ['program.py'], {
    cwd: folder,
    env: { ...env, PYTHONPATH: join(folder, '.stormglass/python') },
  });
  return stderr;
}

export function cloudburstTests(): void {
  test('only a token that may deploy gets the key of pickles', async () => {
    const token = { STORMGLASS_TOKEN: 'the-token-of-the-owner' };
    await using server = await ServerProcess.start({
      env: { PYTHON: python, WORKERS: '1', ...token },
    });
    expect(await runProgram(ROLES, { STORMGLASS_URL: server.url, ...token })).toMatch(
      /^Ran 1 test.*\n\nOK$/mu,
    );
  });

  test("a program for Cloudburst's client runs, and its calls are traced", async ({
    server,
    api,
  }) => {
    expect(await runProgram(PROGRAM, { STORMGLASS_URL: server.url })).toMatch(
      /^Ran 10 tests.*\n\nOK$/mu,
    );

    await api.settled();
    const read = async <Body>(path: string) =>
      (await api.http.send<Body>('GET', `/api/v1/${path}`)).body;
    const { invocations } = await read<{ invocations: { invocation: string }[] }>(
      'invocations?function=cb_listen',
    );
    const events = await api.trace(invocations[0]?.invocation ?? '');
    const line = Number(events.find(({ kind }) => kind === 'cache.write')?.['line']);
    const { source } = await read<{ source: string }>('functions/cb_listen');
    expect(source.split('\n')[line - 1]).toContain('cloudburst.put("cb/listener"');
  });
}
