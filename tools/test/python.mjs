// Finds the interpreter with which tests run Python functions, and builds wheels for it.
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { delimiter } from 'node:path';
import { CONDA_FOLDER } from './browsers.mjs';

/** Debian's packages for these modules have the same names, after `python3-`. */
export const PYTHON_MODULES = [
  'pip',
  'numpy',
  'requests',
  'httpx',
  'aiohttp',
  'boto3',
  'pandas',
  'cloudpickle',
];

/** Importing the modules would take seconds. */
const PROBE = `import sys, importlib.util
if sys.version_info >= (3, 9) and all(map(importlib.util.find_spec, sys.argv[1:])): print(sys.executable)`;

/** @param {string} command */
function executableOf(command) {
  const { status, stdout } = spawnSync(command, ['-I', '-c', PROBE, ...PYTHON_MODULES], {
    encoding: 'utf8',
  });
  return (status === 0 && stdout.trim()) || undefined;
}

/** The path of STORMGLASS_PYTHON, of Debian's interpreter or of the PATH's, if it has all the modules. */
export function findPython() {
  const named = process.env['STORMGLASS_PYTHON'];
  return named
    ? executableOf(named)
    : (executableOf('/usr/bin/python3') ?? executableOf('python3'));
}

/** The folders of the oldest and the newest Python that functions may run on, by version. */
export const OTHER_PYTHON_FOLDERS = new Map(
  ['3.9', '3.14'].map((version) => [version, `${CONDA_FOLDER}-python-${version}`]),
);

/** The interpreters of STORMGLASS_OTHER_PYTHONS, or else those of these folders. They need no modules. */
export const otherPythons = () =>
  process.env['STORMGLASS_OTHER_PYTHONS']?.split(delimiter) ??
  [...OTHER_PYTHON_FOLDERS.values()]
    .map((folder) => `${folder}/bin/python`)
    .filter((one) => existsSync(one));

const hasJail = () =>
  spawnSync('bwrap', ['--unshare-all', '--ro-bind', '/', '/', 'true']).status === 0;

/**
 * The value of `PYTHON` for a server under test, and the arguments of Playwright's and Vitest's `skip`.
 *
 * @returns {{ python: string, withoutPython: readonly [boolean, string] }}
 */
export function pythonForTests() {
  const python = findPython();
  const advice = `needs bubblewrap, and Python 3.9 or newer with ${PYTHON_MODULES.join(', ')}`;
  return {
    python: python ?? 'python3',
    withoutPython: [python === undefined || !hasJail(), advice],
  };
}

const BUILD_WHEELS = `import json, sys, zipfile
for name, version, *more in json.load(sys.stdin):
    requires = [one for one in more if isinstance(one, str)]
    files = next((one for one in more if isinstance(one, dict)), {f"{name}.py": f"VERSION = '{version}'"})
    info = f"{name}-{version}.dist-info"
    lines = ["Metadata-Version: 2.1", f"Name: {name}", f"Version: {version}"]
    with zipfile.ZipFile(f"{name}-{version}-py3-none-any.whl", "w") as wheel:
        for path, text in files.items():
            wheel.writestr(path, text)
        wheel.writestr(f"{info}/METADATA", "\\n".join(lines + [f"Requires-Dist: {one}" for one in requires]))
        wheel.writestr(f"{info}/WHEEL", "Wheel-Version: 1.0\\nRoot-Is-Purelib: true\\nTag: py3-none-any")
        wheel.writestr(f"{info}/RECORD", "")`;

/**
 * Adds wheels to a folder that stands in for pip's index. Each has the texts of its object by their paths,
 * or else one module with its `VERSION`.
 *
 * @param {string} python
 * @param {string} folder
 * @param {readonly (readonly [name: string, version: string, ...more: (string | object)[]])[]} wheels
 */
export function buildWheels(python, folder, wheels) {
  execFileSync(python, ['-I', '-c', BUILD_WHEELS], { cwd: folder, input: JSON.stringify(wheels) });
}

/**
 * The variables with which pip sees only this folder.
 *
 * @param {string} folder
 */
export const pipWith = (folder) => ({
  PIP_FIND_LINKS: folder,
  PIP_NO_INDEX: '1',
  PIP_CONFIG_FILE: '/dev/null',
});
