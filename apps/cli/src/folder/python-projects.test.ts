// The packages of a pyproject.toml and of its lock file, as uv and Poetry write them.
import { expect, test } from 'vitest';
import { bundleIn, type Files, folderWith, PY, sentFrom } from '../testkit/folders.ts';
import { FolderReader } from './folder-reader.mjs';
import { planFolder } from './plan-folder.mjs';
import { writeFolder } from './write-folder.mjs';

const sentWith = (files: Files) => sentFrom(folderWith({ 'functions/a.py': PY, ...files }))['a'];
const sha = (digit: number) => `sha256:${String(digit).repeat(64)}`;

const PROJECT = `[project]
name = "Shop"
dependencies = [
    "numpy>=1.26", # arrays
    'requests[socks]',
    "colorama ; sys_platform == 'win32'",
    "stormglass",
]

[dependency-groups]
dev = ["pytest"]

[tool.uv.sources]
stormglass = { path = ".stormglass/python" }
`;

const ofUv = (name: string, version: string, more = '') => `
[[package]]
name = "${name}"
version = "${version}"
source = { registry = "https://index.test/simple" }
sdist = { url = "https://index.test/a.tar.gz", hash = "${sha(0)}", size = 1_000, at = 2025-01-02T03:04:05Z }
wheels = [
    { url = "https://index.test/a.whl", hash = "${sha(Number(version[0]))}" },
]
${more}`;

const UV_LOCK = [
  'version = 1\n[[package]]\nname = "shop"\nsource = { virtual = "." }',
  ofUv('numpy', '1.26.4', `resolution-markers = ["python_full_version < '3.11'"]`),
  ofUv('numpy', '2.3.0', `resolution-markers = ["python_full_version >= '3.11'"]`),
  ofUv(
    'requests',
    '3.0',
    `dependencies = [{ name = "idna" }, { name = "colorama", marker = "platform_release > '1'" }]
[package.optional-dependencies]
socks = [{ name = "pysocks" }]
other = [{ name = "pytest" }]`,
  ),
  ...['idna', 'pysocks', 'colorama', 'pytest'].map((name) => ofUv(name, '4.0')),
].join('\n');

const LOCKED = { numpy: '==2.3.0', 'requests[socks]': '==3.0', idna: '==4.0', pysocks: '==4.0' };

test('a pyproject.toml gives the packages, unless a requirements.txt beside it names some', () => {
  const ranges = { numpy: '>=1.26', 'requests[socks]': '*' };
  expect(sentWith({ 'pyproject.toml': PROJECT, 'requirements.txt': '# none' }).packages).toEqual(
    ranges,
  );
  expect(sentWith({ 'pyproject.toml': '=', 'requirements.txt': 'six' }).packages).toEqual({
    six: '*',
  });
  const ofTools = { 'functions/pyproject.toml': '[tool.ruff]', 'requirements.txt': 'six' };
  expect(sentWith(ofTools).packages).toEqual({ six: '*' });
  expect(
    sentWith({ 'functions/requirements.txt': '', 'pyproject.toml': PROJECT }).packages,
  ).toBeUndefined();
});

test('a nearer pyproject.toml takes no packages from a function, unless it is chosen', () => {
  const files = {
    'functions/a.py': PY,
    'functions/pyproject.toml': PROJECT,
    'requirements.txt': 'six',
  };
  expect(sentWith(files).packages).toEqual({ six: '*' });
  expect(bundleIn(folderWith(files)).remarks).toEqual([
    expect.stringMatching(/^functions\/pyproject\.toml is not read, since requirements\.txt/u),
  ]);
  const chosen = { ...files, 'functions/requirements.txt': '' };
  expect(Object.keys(sentWith(chosen).packages)).toEqual(['numpy', 'requests[socks]']);
  expect(bundleIn(folderWith(chosen)).remarks).toEqual([]);
});

test("a project's package from a URL or a path stops no deploy", () => {
  const files = { 'functions/a.py': PY, 'pyproject.toml': `${PROJECT}numpy = { git = "x" }` };
  expect(sentWith(files).packages).toEqual({ 'requests[socks]': '*' });
  expect(bundleIn(folderWith(files)).remarks).toEqual([
    expect.stringMatching(/^pyproject\.toml:4: numpy is left out\. .*from URLs/u),
  ]);
});

test("uv's lock gives the versions and hashes of all that the server needs", () => {
  const { packages, hashes } = sentWith({
    'functions/pyproject.toml': PROJECT,
    'uv.lock': UV_LOCK,
  });
  expect(packages).toEqual(LOCKED);
  expect(hashes).toMatchObject({ 'numpy==2.3.0': [sha(2)], 'idna==4.0': [sha(4)] });
});

test("Poetry's ranges and its lock are read", () => {
  const project = `[tool.poetry.dependencies]
python = "^3.9"
numpy = [{version = "~1.26", python = "<3.11"}, {version = "^2.1", python = "3.11 || ^3.12"}]
Requests = {version = "*", extras = ["socks"]}
tiny = {version = "^0.2.3", optional = true}`;
  expect(sentWith({ 'pyproject.toml': project.replace(', optional = true', '') }).packages).toEqual(
    {
      ...{ numpy: '>=2.1,<3', 'requests[socks]': '*', tiny: '>=0.2.3,<0.3' },
    },
  );
  const lockEntry = (name: string, version: string, more = '') =>
    `[[package]]\nname = "${name}"\nversion = "${version}"\n` +
    `files = [{file = "a.whl", hash = "${sha(1)}"}, {file = "a.tar.gz", hash = "${sha(0)}"}]\n${more}\n`;
  const needs = `[package.dependencies]
idna = ">=2"
PySocks = {version = "*", optional = true, markers = "extra == \\"socks\\""}
[package.extras]
socks = ["PySocks (>=1)"]`;
  const lock = [
    lockEntry('numpy', '2.3.0', 'markers = {main = "python_version >= \\"3.11\\""}'),
    lockEntry('numpy', '1.26.4', 'markers = "python_version < \\"3.11\\""'),
    lockEntry('requests', '3.0', needs),
    ...['idna', 'pysocks', 'pytest'].map((name) => lockEntry(name, '4.0')),
  ].join('');
  const { packages, hashes } = sentWith({ 'pyproject.toml': project, 'poetry.lock': lock });
  expect([packages, hashes['idna==4.0']]).toEqual([LOCKED, [sha(1)]]);
});

test('a pylock.toml and a requirements.txt give hashes too', () => {
  const lock = `[[packages]]\nname = "six"\nversion = "1.0"\n[[packages.wheels]]\n[packages.wheels.hashes]
sha256 = "${sha(1).slice(7)}"
[[packages]]\nname = "pytest"\nversion = "8"\nmarker = "'dev' in dependency_groups"`;
  const locked = { packages: { six: '==1.0' }, hashes: { 'six==1.0': [sha(1)] } };
  expect(sentWith({ 'pylock.toml': lock })).toEqual({ ...sentWith({}), ...locked, locked: true });
  expect(sentWith({ 'requirements.txt': `Six==1.0 \\\n  --hash=${sha(1)}` })).toMatchObject(locked);
});

test.each<[Files, string]>([
  [{ 'pyproject.toml': '[project]\ndependencies = ["a" "b"]' }, 'pyproject.toml:2:21: '],
  [{ 'pyproject.toml': Buffer.from([0xe9, 0x3d]), 'requirements.txt': '' }, 'pyproject.toml'],
  [{ 'pyproject.toml': '[project]\ndependencies = ["a", "b c"]' }, "'b c' is not a requirement"],
  [{ 'pyproject.toml': PROJECT, 'poetry.lock': '<<<<<<< HEAD' }, 'poetry.lock:1'],
  [{ 'pylock.toml': '=' }, 'pylock.toml:1'],
  [{ 'pyproject.toml': '[project]\ndependencies = ["a"]\n[project]' }, 'pyproject.toml:3:2: '],
  [
    { 'pyproject.toml': '[tool.poetry.dependencies]\ntea = 1.10' },
    'pyproject.toml:2:1: The version of tea is a number',
  ],
  [
    { 'pyproject.toml': PROJECT.replace('1.26', '2.4'), 'uv.lock': UV_LOCK },
    'uv.lock: This lacks numpy>=2.4, so it is out of date',
  ],
])(
  'a project that cannot be read stops a deploy, and is named with its place: %#',
  (files, remark) => {
    const bundle = bundleIn(folderWith({ 'functions/a.py': PY, ...files }));
    expect(JSON.parse(bundle.text).functions[0]).not.toHaveProperty('packages');
    expect(() => bundle.checkDeclarations({ withPackages: true })).toThrow(remark);
  },
);

test.each<Files>([{}, { 'requirements.txt': 'six\nidna' }])(
  'an export keeps the hashes, in a folder with %o',
  (files) => {
    const shared = { language: 'python', source: PY, timeoutMs: 10_000, memoryMb: 256 };
    const packages = { six: '1.0', idna: '2.0' };
    const functions = [
      {
        ...shared,
        name: 'a',
        packages,
        hashes: { 'six==1.0': [sha(1)], 'idna==2.0': [sha(2), sha(3)] },
      },
      { ...shared, name: 'b', packages, hashes: { 'six==1.0': [sha(1)] } },
    ];
    const folder = folderWith(files);
    writeFolder(
      folder,
      planFolder(new FolderReader(folder), { functions, dags: [], triggers: [] }),
    );
    const { a, b } = sentFrom(folder);
    expect([a.hashes, b.hashes]).toEqual(functions.map(({ hashes }) => hashes));
    expect(a.packages.idna).toMatch(/^(?:==)?2\.0$/u);
  },
);

const WHEEL = `wheels = [{ hashes = { sha256 = "${'1'.repeat(64)}" } }]`;
const standardLock = (...entries: string[]) => ({
  'pylock.toml': [
    'lock-version = "1.0"',
    ...[`name = "six"\nversion = "1.0"\n${WHEEL}`, ...entries].map((one) => `[[packages]]\n${one}`),
  ].join('\n'),
});

test.each([
  [standardLock('name = "aaa"\nvcs = { type = "git", url = "u" }'), /aaa is left out/u],
  [standardLock(`name = "six"\nversion = "2.0"\n${WHEEL}`), /six is listed more than once/u],
  [
    standardLock(`name = "a"\nversion = "1"\nrequires-python = "<3"\n${WHEEL}`),
    /a is for Python <3/u,
  ],
  [standardLock('name = "a"\nversion = "1"\nsdist = { url = "u" }'), /a has no wheel/u],
  [
    {
      'pyproject.toml':
        '[project]\ndependencies = ["six"]\n[tool.uv]\nconstraint-dependencies = ["six<2"]',
    },
    /constraint-dependencies takes effect only through a lock/u,
  ],
  [standardLock('name = "shop"\ndirectory = { path = ".", editable = true }'), /^$/u],
])('what the server does not follow is reported, and stops no deploy: %#', (files, remark) => {
  const folder = folderWith({
    'functions/a.py': PY,
    ...files,
  });
  const bundle = bundleIn(folder);
  bundle.checkDeclarations({ withPackages: true });
  expect(bundle.remarks.join('\n')).toMatch(remark);
});
