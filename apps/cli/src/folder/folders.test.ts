// Folders as people have them, and exports that deploy as they were.
import { readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { findEnvironment } from './settings.mjs';
import { readCall } from '../commands/command-call.mjs';
import { bundleIn, type Files, folderWith, PY, sentFrom } from '../testkit/folders.ts';
import { FolderReader } from './folder-reader.mjs';
import { namesMeantBy } from './passed-over.mjs';
import { planFolder } from './plan-folder.mjs';
import { FolderBundle } from './read-folder.mjs';
import { writeFolder } from './write-folder.mjs';

const read = (folder: string) => JSON.parse(bundleIn(folder).text);
const F = 'export default () => 1';

test('only functions are functions, each with the files and packages that it imports', () => {
  const source = `import { z } from 'zod/mini';\r\nimport { m } from '../lib/money.js';\r\n${F}`;
  const strays = [
    'a.test.ts',
    'b.spec.js',
    'c.d.ts',
    '.#a.ts',
    'a.ts~',
    '#a.ts#',
    'a.ts.swp',
    'README.md',
    'node_modules/index.js',
    '__tests__/index.js',
    'shared/x.js',
  ];
  const folder = folderWith({
    ...Object.fromEntries(strays.map((name) => [`functions/${name}`, '('])),
    'functions/a.ts': `\uFEFF${source}`,
    'functions/cart/index.cjs': Buffer.from(`\uFEFFrequire(/* own */ "./data")`, 'utf16le'),
    'functions/cart/data.json': '{}',
    'lib/money.ts': `export * from './rates'`,
    'lib/rates/index.ts': '// 1',
    'lib/unused.ts': '',
    'dags/d.json': '\uFEFF{"name": "other", "nodes": []}\r\n',
    'package.json': '{"dependencies": {"zod": "^4", "stormglass": "git+https://example.org/s"}}',
    'stormglass.json': '{"functions": {"cart": {"timeoutMs": 5}}}',
  });
  expect(read(folder)).toEqual({
    stormglass: 2,
    indexes: [],
    functions: [
      {
        name: 'a',
        source,
        language: 'typescript',
        packages: { zod: '^4' },
        files: { '../lib/money.ts': `export * from './rates'`, '../lib/rates/index.ts': '// 1' },
        project: {},
      },
      {
        name: 'cart',
        source: `require(/* own */ "./data")`,
        language: 'javascript',
        timeoutMs: 5,
        files: { 'data.json': '{}' },
        project: {},
      },
    ],
    dags: [{ name: 'd', nodes: [] }],
    triggers: [],
  });
});

test.each([
  [{ 'dags/d.json': '{\n "nodes": [1,]}' }, /^dags\/d\.json:2:14: .*comma/u],
  [{ 'dags/d.json': '{"a": tru }' }, /^dags\/d\.json:1:7: /u],
  [{ 'dags/d.json': '{\n // why\n}' }, /^dags\/d\.json:2:2: .*comments/u],
  [{ 'dags/d.json': '{"a": "b' }, /^dags\/d\.json:1:7: .*quote is not closed/u],
  [{ 'dags/d.json': '{"a": ' }, /^dags\/d\.json:1:7: .*ends too early/u],
  [{ 'dags/d.json': String.raw`{"a": "C:\data"}` }, /^dags\/d\.json:1:7: .*backslash/u],
  [
    { 'stormglass.json': '{/* 😀 */ "env": {},\n // why\n "envs": {},}' },
    /^stormglass\.json:3:2: /u,
  ],
  [{ 'triggers/t.json': ' []' }, /^triggers\/t\.json:1:2: .*object/u],
  [{ 'functions/a.ts': F }, /^functions\/a\.ts: functions\/a\.js also defines the function a\./u],
  [{ 'functions/b.js': Buffer.from('\n// Köln', 'latin1') }, /^functions\/b\.js:2:5: .*UTF-8/u],
  [{ 'stormglass.json': '{"functions": {\n"a": {"timeout": 1}}}' }, /^stormglass\.json:2:7: /u],
  [{ 'stormglass.json': '{"functions": {"a": {},\n "b": {}}}' }, /^stormglass\.json:2:2: .*b\.js/u],
  [{ 'stormglass.json': '{"env": {},\n"env": {}}' }, /^stormglass\.json:2:1: .*"env", on line 1/u],
  [
    { 'dags/d.json': '{"nodes": [{"id": "a"},\n{"id": "b", "\\u0069d": "c"}]}' },
    /^dags\/d\.json:2:13: .*"id", on line 2/u,
  ],
])('%j is a mistake with a place', (files, message) => {
  expect(() => read(folderWith({ 'functions/a.js': F, ...files }))).toThrow(message);
});

test.each([600, 100_000])('a file that is nested %i levels deep is refused', (depth) => {
  const text = `{"a": ${'['.repeat(depth)}${']'.repeat(depth)}}`;
  for (const file of ['dags/d.json', 'stormglass.json'])
    expect(() => read(folderWith({ 'functions/a.js': F, [file]: text }))).toThrow(
      `${file}: This is nested more than 500 levels deep`,
    );
});

test('different objects may have members of one name', () => {
  const nodes = [
    { id: 'a', arguments: { id: { id: 1 }, b: { id: [{}, { id: 2 }] } } },
    { id: 'b' },
  ];
  const folder = folderWith({ 'functions/a.js': F, 'dags/d.json': JSON.stringify({ nodes }) });
  expect(read(folder).dags).toEqual([{ name: 'd', nodes }]);
});

test.each([
  ['../lib/rate', 'lib/rate.ts', 'lib/rate.js'],
  ['../lib/rate.js', 'lib/rate.ts', 'lib/rate.js'],
  ['../lib/rate', 'lib/rate/index.ts', 'lib/rate/index.js'],
  ['../lib/view.js', 'lib/view.tsx', 'lib/view.js'],
  ['../src/rate.mjs', 'src/rate.mts', 'src/rate.mjs'],
  ['../src/rate.cjs', 'src/rate.cts', 'src/rate.cjs'],
  ['@/rate', 'lib/rate.ts', 'lib/rate.js'],
])('an import of %s is refused if it may mean %s or %s', (specifier, source, compiled) => {
  const folderImporting = (imported) =>
    folderWith({
      'functions/a.ts': `import '${imported}';\n${F}`,
      'tsconfig.json': '{"compilerOptions": {"paths": {"@/*": ["./lib/*"]}}}',
      [source]: '// new',
      [compiled]: '// old',
    });
  expect(() => read(folderImporting(specifier))).toThrow(`may mean ${source} or ${compiled}.`);
  expect(sentFrom(folderImporting(`../${source}`)).a.files).toEqual({ [`../${source}`]: '// new' });
});

test.each([
  [{ function: 'a', file: '../lib/m.ts', line: 3, column: 9 }, 'lib/m.ts 3 9'],
  [
    { function: 'a', errors: [{ field: '/functions/0/memoryMb', message: '' }] },
    'stormglass.json 2 3',
  ],
  [{ dag: 'd', errors: [{ field: '/dags/0/nodes/1/id', message: '' }] }, 'dags/d.json 2 2'],
  [{ dag: 'd', function: 'none', node: 'b' }, 'dags/d.json 2 1'],
  [{ trigger: 't', field: 'schedule/cron' }, 'triggers/t.json 2 2'],
])('the refusal %j is located', (fields, place) => {
  const folder = folderWith({
    'functions/a.js': F,
    'dags/d.json': '{"nodes": [{"id": "a", "x": [{"id": "]"}]},\n{"id": "b"}]}',
    'stormglass.json': '{"functions": {"a": {\n  "memoryMb": 1}}}',
    'triggers/t.json': '{"function": "a", "schedule":\n{"cron": "x"}}',
  });
  const { file, line, column } = bundleIn(folder).locate({ type: '', detail: '', ...fields });
  expect(`${file} ${line} ${column}`).toBe(place);
});

test('a wrong field is named by its path in its file, whatever the wording of the refusal', () => {
  const bundle = bundleIn(folderWith({ 'functions/a.js': F, 'dags/d.json': '{"nodes": 1}' }));
  const errors = [{ field: '/dags/0/nodes', message: 'expected array' }];
  const { detail } = bundle.locate({ type: 'invalid-request', detail: 'No.', dag: 'd', errors });
  expect(detail).toBe('nodes: expected array.');
});

/** The first function of a folder, which imports these names. Objects are written as JSON. */
function importing(names: readonly string[], files: Record<string, unknown>, below = '') {
  const texts = Object.entries(files).map(([path, content]) => [
    path,
    typeof content === 'string' ? content : JSON.stringify(content),
  ]);
  const source = `${names.map((specifier) => `import '${specifier}';`).join('')}${F}`;
  const folder = folderWith({ ...Object.fromEntries(texts), [`${below}functions/a.js`]: source });
  return read(join(folder, below)).functions[0];
}

test('a name that means own code is that code, or is refused', () => {
  const own = {
    '@/m': '../lib/m.ts',
    config: '../lib/config/index.ts',
    '#x/m.js': '../lib/m.ts',
    '#dep': 'ms',
    '@shop/ui/button': '../../ui/src/button.js',
    linked: '../vendor/main.js',
  };
  const missing = ['@/none', '#none', 'unbuilt', 'git'];
  const { project, files } = importing(
    [...Object.keys(own), ...missing, 'zod'],
    {
      'package.json': { workspaces: ['*'] },
      'base.json':
        '{"compilerOptions": {"baseUrl": "app/lib", /* why */ "paths": {"@/*": ["./*"],}}}',
      'ui/package.json': {
        name: '@shop/ui',
        exports: { './*': { types: './x', import: './src/*.js' } },
      },
      'ui/src/button.js': '',
      'unbuilt/package.json': { name: 'unbuilt', main: 'dist/index.js' },
      'app/package.json': {
        imports: { '#x/*': './lib/*', '#dep': 'ms' },
        dependencies: { linked: 'file:vendor', git: 'user/repo' },
      },
      'app/tsconfig.json': { extends: '../base' },
      'app/lib/m.ts': '',
      'app/lib/config/index.ts': '',
      'app/vendor/package.json': { main: 'main.js' },
      'app/vendor/main.js': '',
    },
    'app/',
  );
  expect(project.aliases).toEqual({ '': own });
  expect(Object.keys(project.refused)).toEqual(missing);
  expect(Object.keys(files)).toHaveLength(4);
});

const MID = { version: '1.0.0', dependencies: { leaf: '^1' } };
const DECLARED = { 'package.json': { devDependencies: { mid: '^1.0.0' } } };

test.each<Record<string, unknown>>([
  {
    'package-lock.json': {
      packages: {
        'node_modules/mid': MID,
        'node_modules/leaf': { version: '2.0.0' },
        'node_modules/mid/node_modules/leaf': { version: '1.0.1' },
      },
    },
  },
  {
    'package-lock.json': {
      dependencies: {
        mid: { version: '1.0.0', requires: { leaf: '^1' } },
        leaf: { version: '1.0.1' },
      },
    },
  },
  {
    'yarn.lock': '',
    'node_modules/mid/package.json': { name: 'mid', ...MID },
    'node_modules/leaf/package.json': { name: 'leaf', version: '1.0.1' },
  },
])('the versions are those that run in the folder: %#', (files) => {
  const { packages, project } = importing(['mid'], { ...DECLARED, ...files });
  expect([packages, project]).toEqual([
    { mid: '^1.0.0' },
    {
      packages: { mid: 'mid@1.0.0' },
      lock: { 'mid@1.0.0': { dependencies: { leaf: 'leaf@1.0.1' } }, 'leaf@1.0.1': {} },
    },
  ]);
});

test.each([
  [{ 'package-lock.json': { packages: {} } }, /does not have mid/u],
  [{ 'pnpm-lock.yaml': '' }, /pnpm-lock\.yaml .* node_modules/u],
  [{ 'package.json': { dependencies: { mid: '1' }, overrides: { leaf: '1' } } }, /overrides/u],
  [
    {
      'package-lock.json': {
        packages: {
          'node_modules/mid': MID,
          'node_modules/leaf': { version: '1.0.0', resolved: 'git+ssh://x' },
        },
      },
    },
    /mid needs leaf, which does not come from a registry/u,
  ],
])('versions that the server cannot have are refused: %j', (files, reason) => {
  expect(importing(['mid'], { ...DECLARED, ...files }).project.refused.mid).toMatch(reason);
});

const LEAF = {
  'package.json': { dependencies: { '@a/leaf': '^1' } },
  'node_modules/@a/leaf/package.json': { name: '@a/leaf', version: '1.0.1' },
};
const pnpmLock = (key: string, resolution = 'integrity: sha512-a+/=', more = '') => ({
  'pnpm-lock.yaml': `packages:\r\n\r\n  ${key}:\r\n    resolution: {${resolution}}\r\n${more}`,
});
const classicYarnLock = (key: string, fields: string) => ({
  'yarn.lock': `# yarn lockfile v1\n\n\n${key}:\n  version "1.0.1"\n  ${fields}\n`,
});
const modernYarnLock = (source: string) => ({
  'yarn.lock': `__metadata:\n  version: 8\n\n"@a/leaf@npm:^1":\n  version: 1.0.1\n  resolution: "@a/leaf@${source}"\n  checksum: 10c0/8c\n`,
});
const BUN_LOCK = { 'bun.lock': '{"packages": {"x": ["@a/leaf@1.0.1", "", {}, "sha512-a+/="],}}' };

test.each([
  [pnpmLock(`'@a/leaf@1.0.1'`)],
  [pnpmLock('/@a/leaf@1.0.1(peer@1.0.0(patch_hash=9))')],
  [pnpmLock('/@a/leaf/1.0.1_peer@1.0.0')],
  [{ ...pnpmLock(`'@a/leaf@1.0.1'`), 'node_modules/.modules.yaml': '', 'package-lock.json': {} }],
  [classicYarnLock('"@a/leaf@^1", "@a/leaf@~1.0"', 'integrity sha512-a+/=')],
  [classicYarnLock('"other@npm:@a/leaf@^1"', 'integrity "sha512-a+/="')],
  [BUN_LOCK],
  [
    {
      'pnpm-lock.yaml': `---\na: 1\n---\npackages:\n    '@a/leaf@1.0.1':\n        resolution:\n            integrity: sha512-a+/=`,
    },
  ],
])('the integrity of every lock file is sent: %j', (files) => {
  expect(importing(['@a/leaf'], { ...LEAF, ...files }).project.lock).toEqual({
    '@a/leaf@1.0.1': { integrity: 'sha512-a+/=' },
  });
});

test('a lock file with a merge conflict is a mistake with a place', () => {
  const lock = pnpmLock(`'@a/leaf@1.0.1'`, undefined, '<<<<<<< HEAD\n  a@1.0.0: {}\n=======');
  expect(() => importing(['@a/leaf'], { ...LEAF, ...lock })).toThrow(
    /^pnpm-lock\.yaml:\d+:\d+: This is not YAML/u,
  );
});

const PATCHED = /^@a\/leaf is patched \(/u;

test.each([
  [pnpmLock(`'@a/leaf@1.0.1(patch_hash=9)'`), PATCHED],
  [pnpmLock('/@a/leaf/1.0.1_9', undefined, '    patched: true'), PATCHED],
  [modernYarnLock('patch:@a/leaf@npm%3A1.0.1#~/.yarn/patches/a.patch::version=1.0.1'), PATCHED],
  [{ 'package.json': { patchedDependencies: { '@a/leaf@1.0.1': 'a.patch' } } }, PATCHED],
  [
    {
      'package.json': { scripts: { postinstall: 'patch-package' } },
      'patches/@a+leaf+1.0.0.patch': '',
    },
    PATCHED,
  ],
  [
    pnpmLock(`'@a/leaf@https://git.test/a'`, 'tarball: x', '    version: 1.0.1'),
    /not come from a registry/u,
  ],
  [modernYarnLock('https://git.test/a.git#commit=9'), /not come from a registry/u],
])('a package that is not as its registry has it is refused: %j', (files, reason) => {
  expect(importing(['@a/leaf'], { ...LEAF, ...files }).project.refused['@a/leaf']).toMatch(reason);
});

test.each([
  [
    modernYarnLock('patch:@a/leaf@npm%3A1.0.1#optional!builtin<compat/a>::version=1.0.1'),
    /Yarn's own/u,
  ],
  [{ 'bun.lockb': '\0' }, /--save-text-lockfile/u],
  [pnpmLock(`'@a/leaf@1.0.0'`), /no integrity hash for that version/u],
  [{}, /no lock file/u],
])('a package without an integrity is named, with the cause: %j', (files, reason) => {
  const folder = folderWith({
    ...files,
    'node_modules/@a/leaf/package.json': '{"name": "@a/leaf", "version": "1.0.1"}',
    'functions/a.js': `import '@a/leaf'; ${F}`,
  });
  expect(bundleIn(folder).unverified).toEqual([
    { packages: ['@a/leaf@1.0.1'], reason: expect.stringMatching(reason) },
  ]);
});

test('without a lock file, the nearest package.json has the range', () => {
  const nearer = { 'functions/package.json': { peerDependencies: { mid: '1.2.0' } } };
  expect(importing(['mid'], { ...DECLARED, ...nearer }).packages).toEqual({ mid: '1.2.0' });
});

test('code and definitions that are not sent are named, but no test, note or hidden file', () => {
  const named = [
    'stormglass.jsonc',
    'functions/orders/create.ts',
    'functions/page.tsx',
    'functions/pay/handler.js',
    'dags/old/d.json',
    'triggers/a.yaml',
    'lib/unused.ts',
  ];
  const quiet = [
    'lib/used.ts',
    'functions/a.test.tsx',
    'functions/.b.js',
    'dags/notes.txt',
    'stormglass.d.ts',
  ];
  const files = Object.fromEntries([...named, ...quiet].map((path) => [path, '']));
  const folder = folderWith({ ...files, 'functions/a.js': `import '../lib/used'; ${F}` });
  expect(bundleIn(folder).passedOver.map(({ file }) => file)).toEqual(named);
});

test('a prune is stopped by what may be a definition, and not by code that nothing imports', () => {
  const missed = ['Dag', 'tiggers', 'functions/page.tsx', 'functions/pay/main.js'];
  const folder = folderWith({
    ...Object.fromEntries(
      ['Dag/d.json', 'tiggers/t.json', 'targets/t.json'].map((path) => [path, '{}']),
    ),
    ...Object.fromEntries(
      ['page.tsx', 'pay/main.js', 'a/index.js', 'a/old.js'].map((path) => [`functions/${path}`, F]),
    ),
    'functions/shared/types.ts': 'export type Id = string',
    'lib/unused.js': F,
  });
  expect(bundleIn(folder).missedDefinitions.map(({ file }) => file)).toEqual(missed);
});

test.each([
  ['functions/build.sh', []],
  ['functions/Page.tsx', ['functions/page']],
  ['functions/pay/main.js', ['functions/pay']],
  ['dags/old/pay.v2.yaml', ['dags/pay']],
  ['trigger', ['triggers/t']],
  ['stormglass.yaml', ['functions/page', 'functions/pay']],
])('%s protects %j from a prune', (file, expected) => {
  const reader = new FolderReader(folderWith({ 'trigger/t.json': '{}' }));
  const deleted = ['functions/page', 'functions/pay', 'dags/pay', 'triggers/t'];
  expect(namesMeantBy(reader, file, deleted)).toEqual(expected);
});

test('a Python file beside scripts is left out if it is not a function, unless something names it', () => {
  const folder = folderWith({
    'functions/one.js': `export default (cloud) => cloud.invoke("called")`,
    'functions/one.py': 'def main(): pass',
    'functions/empty.py': '',
    'functions/latin.py': Buffer.from('# caf\xe9', 'latin1'),
    ...Object.fromEntries(
      ['fixtures', 'called', 'node', 'set'].map((name) => [`functions/${name}.py`, 'print(1)']),
    ),
    'dags/d.json': '{"nodes": [{"id": "a", "function": "node"}]}',
    'stormglass.json': '{"functions": {"set": {}}}',
  });
  const bundle = bundleIn(folder);
  const refusal = { type: 'unsupported-signature', detail: 'There is no function.' };
  expect(bundle.leaveOut({ ...refusal, type: 'syntax-error', function: 'fixtures' })).toBe(false);
  const names = ['one', 'fixtures', 'called', 'node', 'set'];
  expect(names.filter((name) => bundle.leaveOut({ ...refusal, function: name }))).toEqual([
    'fixtures',
  ]);
  expect(bundle.passedOver).toEqual([
    { file: 'functions/empty.py', reason: expect.stringContaining('is empty') },
    { file: 'functions/fixtures.py', reason: expect.stringContaining('There is no function') },
    { file: 'functions/latin.py', reason: expect.stringContaining('does not run as a function') },
    { file: 'functions/one.py', reason: 'functions/one.js has the same name' },
  ]);
  expect(planFolder(new FolderReader(folder), JSON.parse(bundle.text)).replaced).toEqual([]);
  expect(() => bundleIn(folderWith({ 'functions/empty.py': '' }))).toThrow('is empty');
});

const WITH_ENVIRONMENTS = {
  'functions/a.js': F,
  'functions/b.js': F,
  'stormglass.json': `{
    // For all functions
    "env": {"BASE": "http://all/*", "MODE": "test", "OWN": "all"},
    "environments": {"live": {"url": "https://live.example", "env": {"MODE": "live", "OWN": "live"}}},
    "functions": {"b": {"env": {"OWN": "b"} /* wins */,},},
  }`,
};

test("a function has the variables of all, then the environment's, then its own", () => {
  const folder = folderWith(WITH_ENVIRONMENTS);
  const live = JSON.parse(new FolderBundle(new FolderReader(folder), 'live').text);
  expect(
    [...read(folder).functions, ...live.functions].map(({ env }) => Object.values(env)),
  ).toEqual([
    ['http://all/*', 'test', 'all'],
    ['http://all/*', 'test', 'b'],
    ['http://all/*', 'live', 'live'],
    ['http://all/*', 'live', 'b'],
  ]);
  const functions = live.functions.map((fn: object) => ({
    ...fn,
    timeoutMs: 10_000,
    memoryMb: 64,
  }));
  const plan = planFolder(new FolderReader(folder), { ...live, functions }, 'live');
  expect(writeFolder(folder, plan)).toEqual([]);
});

test('--env chooses the server, also from a folder further down', () => {
  const folder = join(folderWith(WITH_ENVIRONMENTS), 'functions');
  const call = (...args: string[]) =>
    readCall('deploy', [folder, ...args], { STORMGLASS_URL: 'http://other' }, findEnvironment);
  expect(call('--env', 'live')).toMatchObject({ server: { address: 'https://live.example' } });
  expect(call('--env=live', '--url=host:1')).toMatchObject({
    server: { address: 'http://host:1' },
  });
  expect(() => call('--env', 'life')).toThrow('no environment life, only live');
});

function bundled(name: string, files?: Record<string, string>, zod?: string) {
  const imports = [...Object.keys(files ?? {}).map((file) => `./${file}`), ...(zod ? ['zod'] : [])];
  const source = `${imports.map((specifier) => `import '${specifier}';`).join('')}${F}`;
  return {
    name,
    source,
    language: 'javascript',
    files,
    packages: zod ? { zod } : undefined,
    project: {},
  };
}

function exportTo(folder: string, functions: readonly ReturnType<typeof bundled>[]) {
  const whole = functions.map((fn) => ({ timeoutMs: 10_000, memoryMb: 64, ...fn }));
  const plan = planFolder(new FolderReader(folder), { functions: whole, dags: [], triggers: [] });
  return writeFolder(folder, plan);
}

test('an export deploys as it was, whatever the paths of its files, and stays in its folder', () => {
  const functions = [
    bundled('a', { '../lib/money.ts': '// 1' }, '4.1.0'),
    bundled('b', { '../lib/money.ts': '// 2' }, '4.2.0'),
    bundled('c', { 'storage.js': '\uFEFF// 3\r\n', '../../lib/money.ts': '// 1' }),
    bundled('d', { '../../../outside.js': '', 'index.js': '' }),
    bundled('e', { '../package.json': '{}', '../dags/x.json': '{}' }),
    bundled('f', { '../lib/money.ts': '// 1', '../other.js': '' }),
    {
      ...bundled('g', { '../lib/back.js': 'import "../functions/tax"', 'tax.js': '// 4' }),
      source: `import '../lib/back.js';${F}`,
    },
    bundled('node_modules', { 'x.js': '' }),
  ];
  const parent = folderWith({
    'export/functions/a.ts': F,
    'export/package.json': '{"name": "mine"}',
  });
  const folder = join(parent, 'export');
  expect(exportTo(folder, functions)).toEqual(
    expect.arrayContaining(['functions/a.js', 'lib/money.ts', 'functions/c/storage.js']),
  );
  const deployed = read(folder);
  expect(deployed.functions).toEqual(expect.arrayContaining(functions));
  expect([deployed.functions.length, deployed.dags]).toEqual([functions.length, []]);
  expect(exportTo(folder, functions)).toEqual([]);
  expect(readdirSync(parent)).toEqual(['export']);
  expect(readFileSync(join(folder, 'package.json'), 'utf8')).toContain('mine');
});

test('an export writes neither through a link nor into git', () => {
  const [folder, outside] = [folderWith({}), folderWith({})];
  symlinkSync(outside, join(folder, 'lib'));
  expect(() => exportTo(folder, [bundled('a', { '../lib/x.js': '' })])).toThrow(
    /^lib\/x\.js: A link/u,
  );
  expect(() => exportTo(folder, [bundled('a', { '../.git/config': '' })])).toThrow(/no folder/u);
  expect([readdirSync(outside), readdirSync(join(folder, 'functions'))]).toEqual([[], []]);
});

const packagesOf = (files: Files) =>
  sentFrom(folderWith({ 'functions/a.py': PY, ...files }))['a'].packages;

test('a Python function has its folder, lib, and what it names beside it', () => {
  const folder = folderWith({
    'functions/a.py': `import os, _shared as s\nopen("rates.csv")\nopen(".env.local")\nopen("m.onnx")\n${PY}`,
    'functions/_shared.py': 'from b import main',
    'functions/b.py': `\uFEFF${PY}`,
    'functions/c.js': F,
    'functions/rates.csv': '1',
    'functions/m.onnx': Buffer.from([8, 255, 1]),
    'functions/.env.local': 'SECRET=1',
    'functions/_unused.py': '',
    'functions/test_a.py': '(',
    'functions/conftest.py': '(',
    'functions/ocr/main.py': PY,
    'functions/ocr/steps/__init__.py': '',
    'functions/ocr/test_ocr.py': '(',
    'functions/ocr/env/pyvenv.cfg': '',
    'functions/ocr/env/site.py': '',
    'functions/ocr/requirements.txt': 'pillow',
    'lib/money.py': '',
    'requirements.txt': 'numpy',
  });
  const { a, b, c, ocr, ...others } = sentFrom(folder);
  expect(others).toEqual({});
  expect(Object.keys(a.files)).toEqual(['_shared.py', 'b.py', 'rates.csv', '../lib/money.py']);
  expect(b).toMatchObject({ language: 'python', source: PY, packages: { numpy: '*' } });
  expect(c).toEqual({ name: 'c', language: 'javascript', source: F, project: {} });
  expect([Object.keys(ocr.files), ocr.packages]).toEqual([
    ['steps/__init__.py', '../../lib/money.py'],
    { pillow: '*' },
  ]);
  const bundle = bundleIn(folder);
  expect(bundle.passedOver.map(({ file }) => file)).toEqual(['functions/_unused.py']);
  expect(bundle.missedDefinitions).toEqual([]);
  expect(a).not.toHaveProperty('blobs');
  expect(bundle.remarks.map((sentence) => sentence.split(' ')[0])).toEqual([
    'functions/.env.local',
    'functions/m.onnx',
    'functions/ocr/env',
    'functions/ocr/test_ocr.py',
  ]);
  const problem = { type: 'syntax-error', detail: '', function: 'ocr', line: 2 };
  expect(bundle.locate({ ...problem, file: '../../lib/money.py' }).file).toBe('lib/money.py');
  expect(bundle.locate({ ...problem, line: undefined, package: 'Pillow' })).toMatchObject({
    file: 'functions/ocr/requirements.txt',
    line: 1,
  });
});

test('requirements.txt is read as people write it', () => {
  const text = [
    '# pinned \\',
    '--index-url https://pypi.org/simple/',
    '-r deps\\base.txt',
    '--constraint=limits.txt',
    'NumPy >= 2 , <3  # fast',
    'requests[socks, security]==2.32.3 \\',
    '    --hash=sha256:aa \\',
    '    --hash=sha256:bb',
    '    # via us',
    'pywin32; sys_platform == "win32"',
    'typing_extensions (>=4) ; python_version >= "3.9" and (os_name == \'nt\' or "lin" in sys_platform)',
    'tomli ; python_version < "3.11"',
    'six ; python_full_version == "3.12.*" and python_version ~= "3.10"',
  ].join('\r\n');
  const files = {
    'requirements.txt': Buffer.from(`\uFEFF${text}`, 'utf16le'),
    'deps/base.txt': '\uFEFF-r ../requirements.txt\nnumpy!=2.1.0\nPyYAML',
    'limits.txt': 'pyyaml<7\nunused==1',
    'stormglass.json': '{"functions": {"a": {"packages": {"Six": "1.16.0"}}}}',
  };
  expect(packagesOf(files)).toEqual({
    numpy: '!=2.1.0,>=2,<3',
    pyyaml: '<7',
    'requests[socks,security]': '==2.32.3',
    'typing-extensions': '>=4',
    Six: '1.16.0',
  });
  const folder = folderWith({ ...files, 'functions/a.py': PY });
  expect(bundleIn(folder).remarks).toEqual([
    expect.stringContaining('requirements.txt:2: --index-url has no effect'),
    expect.stringContaining('checks only a sha256'),
    expect.stringMatching(
      /^limits\.txt:2: constraints limit only .* so they do not apply to unused\./u,
    ),
  ]);
  const older = { version: '3.9.2', machine: 'x86_64' };
  expect(new FolderBundle(new FolderReader(folder), undefined, older).text).toContain('"tomli"');
});

test.each([
  ['git+https://example.org/a.git#egg=a', 'from URLs'],
  ['a @ file:///a.whl', 'from URLs'],
  ['-e .', 'from URLs'],
  ['--extra-index-url=https://example.org/simple#x', 'of the same name'],
  ['-f ./wheels', 'of the same name'],
  ['numpy=2.1', 'is not a requirement'],
  ['numpy pandas', 'is not a requirement'],
  ['-r gone.txt', 'no file gone.txt'],
  ['a; python_version < 3.9', 'a string in quotes'],
  ['a; os_name == "posix" an', '`and` or `or`'],
])('the requirement %s is refused at its line', (line, words) => {
  const problem = { file: 'requirements.txt', line: 3, detail: expect.stringContaining(words) };
  expect(() => packagesOf({ 'requirements.txt': `a \\\n >1\n${line}` })).toThrow(
    expect.objectContaining({ problem: expect.objectContaining(problem) }),
  );
});

test('an export of Python deploys as it was, and keeps a requirements.txt that is there', () => {
  const shared = { language: 'python', source: PY, timeoutMs: 10_000, memoryMb: 256 };
  const functions = [
    { ...shared, name: 'a', packages: { numpy: '2.1.0' }, files: { '../lib/m.py': '1' } },
    {
      ...shared,
      name: 'test_b',
      packages: { numpy: '2.1.0', six: '1.16.0' },
      files: { 'own.py': '2', '../../lib/m.py': '1' },
    },
  ];
  const exported = (folder: string) => {
    writeFolder(
      folder,
      planFolder(new FolderReader(folder), { functions, dags: [], triggers: [] }),
    );
    expect(readdirSync(folder)).not.toContain('package.json');
    return sentFrom(folder);
  };
  const { a, test_b: b } = exported(folderWith({}));
  expect([a.files, a.packages, a.memoryMb]).toEqual([
    functions[0]?.files,
    { numpy: '==2.1.0' },
    undefined,
  ]);
  expect([b.files, b.packages]).toEqual([functions[1]?.files, { numpy: '==2.1.0', six: '1.16.0' }]);
  const again = exported(folderWith({ 'requirements.txt': 'numpy>=2 # ours\nsix<1.16' }));
  expect(again['test_b'].packages).toEqual({ numpy: '>=2', six: '1.16.0' });
});

test('the files of indexes/ that are indexes are sent and exported, and others are named', () => {
  const index = { name: 'orders', prefix: 'order:', fields: ['at'] };
  const folder = folderWith({ 'functions/a.js': F, 'indexes/words.json': '{"version": 2}' });
  expect(read(folder).indexes).toEqual([]);
  const bundle = { functions: [], dags: [], triggers: [], indexes: [index] };
  writeFolder(folder, planFolder(new FolderReader(folder), bundle, undefined));
  expect(read(folder).indexes).toEqual([index]);
  expect(bundleIn(folder).passedOver.map(({ file }) => file)).toEqual(['indexes/words.json']);
});

test('an empty respondWith is pulled and deployed again', () => {
  const dag = { name: 'hook', nodes: [{ id: 'a', function: 'a' }], edges: [], respondWith: [] };
  const folder = folderWith({});
  writeFolder(
    folder,
    planFolder(new FolderReader(folder), { functions: [], dags: [dag], triggers: [] }),
  );
  expect(read(folder).dags).toEqual([dag]);
});

test.each([
  [{ jsx: 'react-jsx', jsxImportSource: 'hono/jsx' }, '', { importSource: 'hono/jsx' }],
  [{ jsx: 'react', jsxFactory: 'h' }, '', { factory: 'h' }],
  [{}, '/** @jsxImportSource hono/jsx */', { importSource: 'hono/jsx' }],
  [{ jsx: 'preserve' }, '', undefined],
])('a file with JSX is sent with the settings %j %s', (compilerOptions, pragma, jsx) => {
  const { site } = sentFrom(
    folderWith({
      'stormglass.json': JSON.stringify({ functions: { site: { main: 'src/index.tsx' } } }),
      'functions/other.js': F,
      'package.json': JSON.stringify({ dependencies: { hono: '^4' } }),
      'tsconfig.json': JSON.stringify({ compilerOptions }),
      'src/index.tsx': `${pragma}\nimport { Page } from './page';\nexport default () => <Page />`,
      'src/page.tsx': `${pragma}\nexport const Page = () => <p />`,
    }),
  );
  expect([site.language, Object.keys(site.files)]).toEqual(['typescript', ['page.tsx']]);
  expect(site.project.jsx).toEqual(jsx && { '': jsx, 'page.tsx': jsx });
  expect(site.packages?.hono).toBe(jsx?.importSource && '^4');
});

test('a file that is nested too deeply is named', () => {
  const withDepth = (levels: number) => () =>
    read(folderWith({ 'dags/deep.json': `{"nodes":${'['.repeat(levels)}${']'.repeat(levels)}}` }));
  expect(withDepth(501)).not.toThrow();
  expect(withDepth(502)).toThrow(
    expect.objectContaining({ problem: expect.objectContaining({ file: 'dags/deep.json' }) }),
  );
});
