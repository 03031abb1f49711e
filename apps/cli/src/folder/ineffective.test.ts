// The declarations of a folder that a deploy refuses, and the lock files that it follows.
import { expect, test } from 'vitest';
import { bundleIn, type Files, folderWith, PY, sentFrom } from '../testkit/folders.ts';
import { allows } from './versions.mjs';

const JS = 'export default () => 1';

const project = (more: string, dependency = 'tea') =>
  `[project]\nname = "shop"\n${more}\ndependencies = ["${dependency}"]`;
const uvLock = (head = 'version = 1') => `${head}
[[package]]
name = "shop"
source = { virtual = "." }
[package.metadata]
requires-dist = [{ name = "tea" }]
[[package]]
name = "tea"
version = "1.0"
source = { registry = "https://index.test/simple" }`;

test.each<[string, string, Files]>([
  ['misplaced-file', 'the folder is called indexes', { 'indices/a.json': '{"prefix": "a"}' }],
  ['misplaced-file', 'the folder is called triggers', { 'trigger/a.json': '{}' }],
  ['misplaced-file', 'dags/NAME.json', { 'dags/a.yaml': 'nodes: []' }],
  [
    'unusable-packages',
    'out of date',
    { 'pyproject.toml': project('', 'tea>=1.1rc1'), 'uv.lock': uvLock() },
  ],
  [
    'unusable-packages',
    'lacks tea[milk]',
    { 'pyproject.toml': project('', 'tea[milk]'), 'uv.lock': uvLock() },
  ],
  [
    'unusable-packages',
    'is for Python >=3.13',
    { 'pyproject.toml': project('requires-python = ">=3.13"') },
  ],
  [
    'unusable-packages',
    'has the format 2',
    { 'pyproject.toml': project(''), 'uv.lock': uvLock('version = 2') },
  ],
  [
    'unusable-packages',
    'win32',
    { 'pylock.toml': `lock-version = "1.0"\nenvironments = ["sys_platform == 'win32'"]` },
  ],
  ['unusable-packages', 'dynamic', { 'pyproject.toml': '[project]\ndynamic = ["dependencies"]' }],
  ['unusable-packages', 'pdm.lock is not read', { 'pyproject.toml': project(''), 'pdm.lock': '' }],
])('%s is refused: %s', (id, text, files) => {
  const check = () =>
    bundleIn(folderWith({ 'functions/a.py': PY, ...files })).checkDeclarations({
      withPackages: true,
    });
  expect(check).toThrow(text);
  expect(check).toThrow(`[${id}]`);
});

test('files that may be meant for something else stop no deploy', () => {
  const files = {
    '.env': 'A=1',
    '.env.example': 'A=',
    'index/page.json': '{}',
    'functions/lost/helper.js': JS,
  };
  const bundle = bundleIn(folderWith({ 'functions/a.js': JS, ...files }));
  bundle.checkDeclarations({ withPackages: true });
  expect(bundle.passedOver.map(({ file }) => file)).toEqual(['functions/lost/helper.js', '.env']);
});

test('a lock is sent as it is, also with an override, and markers and alternatives are read', () => {
  const sent = (files: Files) => sentFrom(folderWith({ 'functions/a.py': PY, ...files }))['a'];
  const overridden = {
    'pyproject.toml': `${project('', 'tea>=2')}\n[tool.uv]\noverride-dependencies = ["tea==1.0"]`,
    'uv.lock': uvLock(),
  };
  expect(sent(overridden)).toMatchObject({
    packages: { tea: '==1.0' },
    locked: true,
  });
  expect(sent({ 'requirements.txt': 'tea; python_full_version >= "3.9.0rc1"' }).packages).toEqual({
    tea: '*',
  });
  const poetry = { 'pyproject.toml': '[tool.poetry.dependencies]\ntea = "^1.0 || ^2.0"' };
  expect(sent(poetry).packages).toEqual({ tea: '>=2.0,<3' });
  expect(
    sent({ ...poetry, 'poetry.lock': '[[package]]\nname = "tea"\nversion = "1.4"' }).packages,
  ).toEqual({ tea: '==1.4' });
});

test('versions are ordered as pip orders them', () => {
  const ordered = [
    '1.0.dev1',
    '1.0a1',
    '1.0b2',
    '1.0rc1',
    '1.0',
    '1.0.post1',
    '1.9',
    '1.10',
    '1!0.1',
  ];
  for (const [at, version] of ordered.entries())
    expect(ordered.filter((other) => allows(`<=${version}`, other))).toEqual(
      ordered.slice(0, at + 1),
    );
  expect([
    allows('<2', '2.0rc1'),
    allows('~=1.4', '2.0'),
    allows('==1.*', '1.7'),
    allows('==1.0', '1.0+cpu'),
    allows('>1.0rc1', '1.0'),
    allows('==1.0+cpu', '1.0+gpu'),
  ]).toEqual([false, false, true, true, true, false]);
});
