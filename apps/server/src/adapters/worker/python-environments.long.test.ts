/**
 * A function's packages and child processes in a real jail, on the oldest and the newest Python too.
 */
import { execFileSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { FunctionDefinition } from '@stormglass/core';
import { createWorkerHost } from '@stormglass/functions';
import { draftPython } from '@stormglass/functions/python-draft';
import {
  Blobs,
  makeSocketDirectory,
  PYTHON_SOCKET,
  PythonJails,
  SILENT_LOG,
} from '@stormglass/node';
import { openPython } from '@stormglass/node/python';
import type { Outcome } from '@stormglass/runtime';
import { afterAll, afterEach, expect, onTestFinished, test, vi } from 'vitest';
import {
  buildWheels,
  otherPythons,
  pipWith,
  pythonForTests,
} from '../../../../../tools/test/python.mjs';

const { python, withoutPython } = pythonForTests();
const RUNTIME = new URL('../../../../../packages/functions/src/python', import.meta.url);
const root = mkdtempSync(join(tmpdir(), 'python-environments-'));
afterAll(() => rmSync(root, { recursive: true }));
afterEach(() => void vi.unstubAllEnvs());

const ENTRY_POINTS = '[console_scripts]\nshout = base.plugin:main';

const SOURCE = `import multiprocessing, os, subprocess, sys
import base.plugin, hidden
HERE = os.path.dirname(__file__)
FACTOR = int(open(os.path.join(HERE, "factor.txt")).read())

def scale(n):
    return n * FACTOR

def main():
    sibling = os.path.join(os.path.dirname(base.__file__), "..", "plugin.libs", "library.txt")
    child = "import base.plugin, hidden, %s as own; print(own.scale(2))" % __name__
    scaled = []
    for method in multiprocessing.get_all_start_methods():
        with multiprocessing.get_context(method).Pool(1) as pool:
            scaled += pool.map(scale, [1])
    return {
        "sibling": open(sibling).read(),
        "data": open(os.path.join(sys.prefix, "share", "notes.txt")).read(),
        "command": subprocess.check_output("shout", shell=True, text=True),
        "child": subprocess.check_output([sys.executable, "-c", child], text=True, cwd="/"),
        "scaled": scaled,
        "source": [os.path.basename(__file__), open(__file__).readline()],
        "isWritable": os.access(base.__file__, os.W_OK),
    }
`;

/** Saves the function as a server does, and calls it once. */
async function savedAndCalled(
  command: string,
  name: string,
  body: Parameters<typeof draftPython>[1],
) {
  const dataDir = mkdtempSync(join(root, 'data-'));
  const opened = await openPython({
    ...{ command, runtimePath: fileURLToPath(RUNTIME), devices: {}, mayRunUnjailed: false },
    ...{ dataDir, packagesFolder: dataDir, isOffline: false },
  });
  if (!opened.ok) throw new Error(opened.failure.detail);
  const drafted = await draftPython(name, body, {
    ...opened.value,
    lock: (sent) => opened.value.lock(sent, {}, true),
  });
  if (!drafted.ok) throw new Error(drafted.failure.detail);
  const definition: FunctionDefinition = { ...drafted.value, version: 1, timeoutMs: 120_000 };
  const directory = await makeSocketDirectory();
  const { treeOf } = await Blobs.open(join(dataDir, 'blobs'));
  const access = { memoryMb: 4_096, treeOf, open: () => Promise.resolve(opened) };
  const listener = await new PythonJails(directory, access, SILENT_LOG).listen();
  const host = createWorkerHost(directory.socketPath(PYTHON_SOCKET));
  onTestFinished(async () => {
    host.close();
    listener.close();
    await directory.remove();
  });
  const call = { id: 'call', definition, arguments: definition.parameters.map(() => '1') };
  const outcome = await new Promise<Outcome>((finished) =>
    host.start(call, { request: () => undefined, log: () => undefined, finished }),
  );
  const result: unknown =
    outcome.status === 'returned' ? JSON.parse(outcome.value ?? 'null') : outcome;
  return { result, warnings: definition.warnings };
}

test.skipIf(withoutPython[0]).each([python, ...otherPythons()])(
  '[JAIL8] %s in an environment without pip has one site-packages, which children see with the source',
  async (base) => {
    const folder = mkdtempSync(join(root, 'case-'));
    const wheels = join(folder, 'wheels');
    mkdirSync(wheels);
    buildWheels(python, wheels, [
      ['base', '1.0', { 'base/__init__.py': '', 'more.pth': 'aside', 'aside/hidden.py': '' }],
      [
        'plugin',
        '1.0',
        'base',
        {
          'base/plugin.py': 'def main(): print("HI")',
          'plugin.libs/library.txt': 'found',
          'plugin-1.0.data/data/share/notes.txt': 'shared',
          'plugin-1.0.dist-info/entry_points.txt': ENTRY_POINTS,
        },
      ],
    ]);
    for (const [name, value] of Object.entries(pipWith(wheels))) vi.stubEnv(name, value);
    execFileSync(base, ['-m', 'venv', '--without-pip', join(folder, 'venv')]);
    const body = { source: SOURCE, packages: { plugin: '*' }, files: { 'factor.txt': '7' } };
    expect(await savedAndCalled(join(folder, 'venv/bin/python'), 'scaler', body)).toEqual({
      warnings: undefined,
      result: {
        ...{ sibling: 'found', data: 'shared', command: 'HI\n', child: '14\n', scaled: [7, 7, 7] },
        source: ['scaler.py', 'import multiprocessing, os, subprocess, sys\n'],
        isWritable: false,
      },
    });
  },
);

test.skipIf(withoutPython[0])(
  '[JAIL9] saving warns of what the jail lacks, and a function may be named like a module',
  async () => {
    const source = `import smtplib, helper
def hello(request):
    import email.utils
    try:
        import optional
    except ImportError:
        return email.utils.quote("a")
    import unlisted
    return request.get_json()`;
    const files = {
      'helper.py': 'def f():\n    from other import g',
      'unused.py': 'import absent',
    };
    const warning = (words: string, line: number, file?: string) =>
      expect.objectContaining({ detail: expect.stringContaining(words), line, file });
    expect(await savedAndCalled(python, 'email', { source, files })).toEqual({
      result: 'a',
      warnings: [
        warning('request is a port', 9),
        warning('smtplib needs a socket', 1),
        warning('No module unlisted', 8),
        warning('No module other', 2, 'helper.py'),
      ],
    });
  },
);
