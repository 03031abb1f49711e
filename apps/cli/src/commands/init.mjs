// `stormglass new` and `stormglass init`: the first files of a folder.
import {
  cpSync,
  existsSync,
  mkdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname, join, resolve } from 'node:path';
import { entryPathsOf, LISTS, REQUIREMENTS_FILE, SETTINGS_FILE } from '../folder/folder-layout.mjs';
import { newProjectName, packageNameOf } from '../folder/project-name.mjs';
import { unreachable, wrongUsage } from '../base/command-failure.mjs';
import { remark } from '../base/output.mjs';
import { locateKit } from '../kit/locate-kit.mjs';

const IGNORED = 'node_modules\nstormglass-data\n.env\n';
const TYPES = 'stormglass.d.ts';
const HELLO = 'functions/hello.ts';
/** The folder's own copy of `stormglass/testing`, so that its tests run where Stormglass is not installed. */
const KIT = '.stormglass';
const PYTHON_KIT = `${KIT}/python`;
const PYTHON_SOURCES = new URL('../../../../packages/functions/src/python/', import.meta.url);
/** Cloudburst's client, and what its programs import of Anna's. */
const CLOUDBURST_PACKAGES = ['cloudburst', 'anna'];
const KIT_MANIFEST = {
  name: 'stormglass',
  private: true,
  exports: { './testing': './testing.mjs' },
};

/** @param {string} file */
const template = (file) => readFileSync(new URL(`../../template/${file}`, import.meta.url));

/** @type {Buffer | undefined} */
let builtKit;

/** The built test kit. The first use of an installed package builds it. */
function kit() {
  try {
    return (builtKit ??= readFileSync(locateKit()));
  } catch (error) {
    throw unreachable(error instanceof Error ? error.message : String(error));
  }
}

/** @param {object} value */
const jsonFile = (value) => `${JSON.stringify(value, undefined, 2)}\n`;

/**
 * @param {string} folder
 * @param {string} file
 * @param {string | Buffer} content
 */
function write(folder, file, content) {
  mkdirSync(dirname(join(folder, file)), { recursive: true });
  writeFileSync(join(folder, file), content);
}

/**
 * Returns whether the file was written.
 * @param {string} folder
 * @param {string} file
 * @param {string | Buffer} content
 * @param {readonly string[]} rivals the files that make it redundant
 */
async function writeIfMissing(folder, file, content, rivals = [file]) {
  const present = rivals.find((rival) => existsSync(join(folder, rival)));
  if (present === undefined) write(folder, file, content);
  await remark(present === undefined ? `wrote  ${file}` : `kept   ${present}`);
  return present === undefined;
}

/** @param {string} folder */
function hasPackage(folder) {
  const lookedUp = createRequire(resolve(folder, 'package.json')).resolve.paths('stormglass') ?? [];
  return lookedUp
    .filter((path) => resolve(folder).startsWith(dirname(path)))
    .some((path) => existsSync(join(path, 'stormglass/package.json')));
}

/** @param {string} folder */
const getsOwnKit = (folder) => !hasPackage(folder) || existsSync(join(folder, KIT));

/**
 * Builds the kit before any file is written. If that fails, the same command can simply be repeated.
 * @param {string} folder
 * @param {boolean} python
 */
function prepareKit(folder, python) {
  if (python || getsOwnKit(folder)) kit();
}

/**
 * Makes `stormglass/testing` importable in a folder that lacks the package.
 * @param {string} folder
 * @param {boolean} isNew false if the folder has had functions, whose files `"type"` would reinterpret
 */
async function provideKit(folder, isNew) {
  const isInstalled = hasPackage(folder);
  if (getsOwnKit(folder)) {
    write(folder, join(KIT, 'testing.mjs'), kit());
    write(folder, join(KIT, 'testing.d.mts'), template('kit/testing.d.mts'));
    write(folder, join(KIT, 'package.json'), jsonFile(KIT_MANIFEST));
    await remark(`wrote  ${KIT}/`);
  }
  const isWritten = await writeIfMissing(
    folder,
    'package.json',
    jsonFile({
      // Without a project in the settings, this name is the project's.
      name: isNew ? packageNameOf(folder) : newProjectName(folder),
      private: true,
      ...(isNew && { type: 'module' }),
      scripts: { test: 'node --test' },
      ...(!isInstalled && { devDependencies: { stormglass: `file:${KIT}` } }),
    }),
  );
  if (isInstalled) return;
  // The link that `npm install` would make.
  const link = join(folder, 'node_modules/stormglass');
  mkdirSync(dirname(link), { recursive: true });
  rmSync(link, { recursive: true, force: true });
  symlinkSync(process.platform === 'win32' ? resolve(folder, KIT) : `../${KIT}`, link, 'junction');
  if (!isWritten && !readFileSync(join(folder, 'package.json'), 'utf8').includes('"stormglass"'))
    await remark(`To keep stormglass/testing installed: npm install --save-dev ./${KIT}`);
}

/**
 * Writes the package `stormglass`: the server's own modules, as far as a test or a client imports them.
 * Cloudburst's client lies beside it.
 * @param {string} folder
 */
async function providePythonKit(folder) {
  const home = `${PYTHON_KIT}/stormglass`;
  rmSync(join(folder, home), { recursive: true, force: true });
  const modules = new Set(['__init__', 'client', 'testing']);
  for (const name of modules) {
    const source = readFileSync(new URL(`stormglass/${name}.py`, PYTHON_SOURCES), 'utf8');
    write(folder, `${home}/${name}.py`, source);
    for (const [, from, names = ''] of source.matchAll(/^ *from \.(\w*) import (.*)/gmu))
      for (const specifier of from ? [from] : names.split(', '))
        modules.add(specifier.replace(/\W.*/u, ''));
  }
  for (const name of CLOUDBURST_PACKAGES) {
    rmSync(join(folder, PYTHON_KIT, name), { recursive: true, force: true });
    cpSync(new URL(name, PYTHON_SOURCES), join(folder, PYTHON_KIT, name), {
      recursive: true,
      filter: (path) => basename(path) !== '__pycache__',
    });
  }
  write(folder, `${home}/cloud.pyi`, template('python/package/cloud.pyi'));
  write(folder, `${home}/py.typed`, '');
  write(folder, `${home}/testing.mjs`, kit());
  write(folder, `${PYTHON_KIT}/pyproject.toml`, template('python/package/pyproject.toml'));
  await remark(`wrote  ${PYTHON_KIT}/`);
}

/** @param {string} folder */
async function initPython(folder) {
  const [hello, test, setup] = ['functions/hello.py', 'tests/test_hello.py', 'tests/__init__.py'];
  if (await writeIfMissing(folder, hello, template(`python/${hello}`), entryPathsOf('hello')))
    await writeIfMissing(folder, test, template(`python/${test}`));
  if (!(await writeIfMissing(folder, setup, template(`python/${setup}`))))
    if (!readFileSync(join(folder, setup), 'utf8').includes(KIT))
      await remark(`For tests to import stormglass: pip install -e ./${PYTHON_KIT}`);
  const advice = '# The packages of the Python functions, one per line, such as numpy>=2\n';
  await writeIfMissing(folder, REQUIREMENTS_FILE, advice);
  const settings = jsonFile({ project: newProjectName(folder) });
  if (!existsSync(join(folder, SETTINGS_FILE)))
    await writeIfMissing(folder, SETTINGS_FILE, settings, ['package.json']);
  // A file of its own would hide the settings in pyproject.toml.
  const paths = jsonFile({ extraPaths: [PYTHON_KIT] });
  await writeIfMissing(folder, 'pyrightconfig.json', paths, [
    'pyrightconfig.json',
    'pyproject.toml',
  ]);
  await writeIfMissing(folder, '.gitignore', `__pycache__\n.venv\n${IGNORED}`);
}

/** @param {string} folder */
async function initJavaScript(folder) {
  const isNew = !existsSync(join(folder, 'functions'));
  if (await writeIfMissing(folder, HELLO, template(HELLO), entryPathsOf('hello')))
    for (const file of ['lib/visits.mjs', 'test/hello.test.mjs'])
      await writeIfMissing(folder, file, template(file));
  await writeIfMissing(folder, TYPES, template(TYPES), []);
  await writeIfMissing(folder, 'tsconfig.json', template('tsconfig.json'));
  await writeIfMissing(folder, '.gitignore', IGNORED);
  await provideKit(folder, isNew);
}

/**
 * Such a folder may have been deployed, and keeps its project and its behaviour.
 * @param {string} folder
 */
const isProject = (folder) =>
  [SETTINGS_FILE, ...LISTS].some((path) => existsSync(join(folder, path)));

/**
 * @param {string} folder
 * @param {boolean} python
 */
async function fill(folder, python) {
  await (python ? initPython(folder) : initJavaScript(folder));
  if (python || existsSync(join(folder, PYTHON_KIT))) await providePythonKit(folder);
  const operand = folder === '.' ? '' : ` ${/^[\w./-]+$/u.test(folder) ? folder : `"${folder}"`}`;
  await remark(`
With a server running:
  stormglass deploy${operand}
  stormglass invoke hello '{"name": "Ada"}'

Without one, in the folder:
  ${python ? 'python3 -m unittest' : 'node --test'}`);
}

const RACES = `stormglass races NAME '{"id": 1}' --key 'KEY=1' --save test/NAME.race.json   # finds lost updates
stormglass races                                                             # searches the whole folder`;

/** @param {boolean} python `stormglass races` cannot play Python functions */
function notesForAssistants(python) {
  const parts = python
    ? {
        TYPES: `\`${PYTHON_KIT}/stormglass/cloud.pyi\` describes every method of \`cloud\`.`,
        PUT_IF_ABSENT: 'put_if_absent',
        COMMANDS: 'python3 -m unittest           # needs no server',
      }
    : {
        TYPES: `\`${TYPES}\` describes every method of \`cloud\`.`,
        PUT_IF_ABSENT: 'putIfAbsent',
        COMMANDS: `node --test                   # needs no server\n${RACES}`,
      };
  return Object.entries(parts).reduce(
    (text, [name, part]) => text.replace(`$${name}`, () => part),
    String(template('agents.txt')),
  );
}

/** @param {string} folder */
const writeSettings = (folder) =>
  writeIfMissing(
    folder,
    SETTINGS_FILE,
    jsonFile({ project: newProjectName(folder), exclusive: true }),
  );

/** @param {import('./command-call.mjs').CommandCall} call */
export async function newProject({ operands: [folder = '.'], options: { python = false } }) {
  if (isProject(folder))
    throw wrongUsage(
      `${folder} is already a project. \`stormglass init\` adds the files that it lacks.`,
    );
  prepareKit(folder, python);
  await writeSettings(folder);
  await writeIfMissing(folder, 'AGENTS.md', notesForAssistants(python));
  await fill(folder, python);
}

/** @param {import('./command-call.mjs').CommandCall} call */
export async function init({ operands: [folder = '.'], options: { python = false } }) {
  const isNew = !isProject(folder);
  prepareKit(folder, python);
  if (isNew) await writeSettings(folder);
  await fill(folder, python);
}
