// The files that a Python function is sent with, and those of its export.
import { hash } from 'node:crypto';
import { cpSync, readFileSync, symlinkSync, truncateSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { bundleIn, type Files, folderWith, PY, sentFrom } from '../testkit/folders.ts';
import { FolderReader } from './folder-reader.mjs';
import { planFolder } from './plan-folder.mjs';
import { blobsLackingIn, writeFolder } from './write-folder.mjs';

const blobOf = (content: string | Buffer) => ({
  sha256: hash('sha256', content),
  bytes: Buffer.byteLength(content),
});
const inOwnFolder = (files: Files): Files =>
  Object.fromEntries(
    Object.entries(files).map(([path, content]) => [`functions/f/${path}`, content]),
  );

const TEXTS = {
  'rules/a.json': '\uFEFF{}\r\n',
  'static/app.js': '',
  [`${'a/'.repeat(13)}deep.txt`]: 'é',
};
const OTHERS = {
  'prices.csv': Buffer.from('\uFEFFa;b', 'utf16le'),
  'latin.py': Buffer.from('# coding: latin-1\nNAME = "caf\xe9"', 'latin1'),
  'words.txt': 'a'.repeat(70_000),
  'vendored/large.py': '#'.repeat(600_000),
};

test("a function's folder is sent whole: exact texts as texts, and all else as blobs", () => {
  const shared = { 'lib/mail.py': '', 'lib/templates/de.html': 'Hallo', 'lib/money.ts': '' };
  const folder = folderWith({ ...inOwnFolder({ 'main.py': PY, ...TEXTS, ...OTHERS }), ...shared });
  const { files, blobs } = sentFrom(folder)['f'];
  expect(files).toEqual({
    ...TEXTS,
    '../../lib/mail.py': '',
    '../../lib/templates/de.html': 'Hallo',
  });
  expect(blobs).toEqual(
    Object.fromEntries(Object.entries(OTHERS).map(([path, one]) => [path, blobOf(one)])),
  );
  expect(bundleIn(folder).remarks).toEqual([]);
});

test('each file that is left out is named, unless the settings decide', () => {
  const settings = { functions: { f: { include: ['**/.zarray'], exclude: ['data/', '*.ipynb'] } } };
  const folder = folderWith({
    ...inOwnFolder({
      'main.py': `open("models/top.bin")\n${PY}`,
      ...Object.fromEntries(
        [
          '.env',
          'test_f.py',
          'venv/pyvenv.cfg',
          '__pycache__/a.pyc',
          'z/.zarray',
          'data/a.py',
          'try.ipynb',
        ].map((path) => [path, '']),
      ),
    }),
    'models/top.bin': '',
    'functions/single.py': PY,
    'functions/rules/a.json': '{}',
    [join('functions', 'README.md')]: '',
    'stormglass.json': JSON.stringify(settings),
  });
  symlinkSync('..', join(folder, 'functions/f/z/up'));
  symlinkSync('gone', join(folder, 'functions/f/broken'));
  const bundle = bundleIn(folder);
  expect(sentFrom(folder)['f'].files).toEqual({ 'z/.zarray': '' });
  expect(
    bundle.remarks.map((sentence) => sentence.replace(/ is not deployed: .*/u, '')).toSorted(),
  ).toEqual([
    ...['.env', 'broken', 'test_f.py', 'venv', 'z/up'].map((path) => `functions/f/${path}`),
    'functions/rules',
    'models/top.bin',
  ]);
  expect(bundle.passedOver).toEqual([]);
});

test('data that nothing names stays at home if git ignores it, or a link leads out to it', () => {
  const data = [
    'prod.env',
    'keep.env',
    'key1.pem',
    'dump/a.sql',
    'dump/b.sql',
    'model.pt',
    'more.pt',
  ];
  const others = [
    'top.txt',
    'sub/top.txt',
    'sub/a.log',
    'made/schema.py',
    'made/a.bin',
    'sub/dump',
  ];
  const repository = folderWith({
    '.git/HEAD': '',
    '.gitignore': '# *.txt\r\n*.env\r\nkey?.p[e]m\r\n/app/functions/f/top.txt\r\n',
    'app/.gitignore': '!keep.env\ndump/ \n*.pt\nmade\n',
    'app/functions/f/sub/.gitignore': '*.log',
    'app/functions/f/main.py': `open("model.pt")\n${PY}`,
    'app/stormglass.json': '{"functions": {"f": {"include": ["more.pt"]}}}',
    'app/shared/words.txt': '',
    'home/credentials': '',
    ...Object.fromEntries([...data, ...others].map((path) => [`app/functions/f/${path}`, ''])),
  });
  const folder = join(repository, 'app');
  symlinkSync('../../../home', join(folder, 'functions/f/out'));
  symlinkSync('../../shared', join(folder, 'functions/f/in'));
  const { remarks, unnamedData } = bundleIn(folder);
  const unnamed = ['in/words.txt', 'keep.env', 'sub/dump', 'sub/top.txt'];
  expect(unnamedData).toEqual(new Map([['f', unnamed]]));
  expect(Object.keys(sentFrom(folder)['f'].files).toSorted()).toEqual(
    [...unnamed, 'made/schema.py', 'model.pt', 'more.pt'].toSorted(),
  );
  expect(remarks.map((sentence) => sentence.replace(/\. Name it in .*/u, ''))).toEqual([
    'functions/f/dump is not deployed: git ignores it',
    'functions/f/key1.pem is not deployed: git ignores it',
    'Some data in functions/f/made is not deployed: git ignores it',
    'functions/f/out is not deployed: it is a link out of the project',
    'functions/f/prod.env is not deployed: git ignores it',
    'functions/f/sub/a.log is not deployed: git ignores it',
    'functions/f/top.txt is not deployed: git ignores it',
  ]);
});

test('the rules for data also hold in a project whose own folder is ignored', () => {
  const files = {
    'out/functions/f/main.py': PY,
    'out/functions/f/a.csv': '',
    'out/functions/f/b.pem': '',
  };
  const folder = folderWith({ '.git/HEAD': '', '.gitignore': 'out/\n*.pem', ...files });
  expect(Object.keys(sentFrom(`${folder}/out`)['f'].files)).toEqual(['a.csv']);
});

test.each([
  ['dump[[:digit:]].sql', 'dump1.sql', 'dumpa.sql'],
  ['a[ _]b.csv', 'a b.csv', 'a-b.csv'],
  ['key[+@-].pem', 'key-.pem', 'key1.pem'],
  ['key[![:upper:]0-4].pem', 'key5.pem', 'keyA.pem'],
  ['key[]x].pem', 'key].pem', 'keyy.pem'],
])('the pattern %s ignores %s and not %s', (pattern, ignored, sent) => {
  const files = inOwnFolder({ 'main.py': PY, [ignored]: '', [sent]: '' });
  const folder = folderWith({ '.gitignore': pattern, ...files });
  expect(Object.keys(sentFrom(folder)['f'].files)).toEqual([sent]);
});

test.each([
  ['a repository', { '.git/info/exclude': '*.sql' }],
  [
    'a worktree',
    {
      '.git': 'gitdir: main/trees/a\n',
      'main/trees/a/commondir': '../..\n',
      'main/info/exclude': '*.sql',
    },
  ],
])('the own list of %s ignores data, unless a .gitignore takes that back', (_kind, git) => {
  const files = inOwnFolder({ 'main.py': PY, 'dump.sql': '', 'schema.sql': '' });
  const folder = folderWith({ ...git, '.gitignore': '!schema.sql', ...files });
  expect(Object.keys(sentFrom(folder)['f'].files)).toEqual(['schema.sql']);
});

test('a name in a source sends only a small text, and other data needs a folder or the settings', () => {
  const source = `open("model.bin"), open("words.txt")\n${PY}`;
  const files = {
    ...inOwnFolder({ 'main.py': source, 'model.bin': '\0', 'words.txt': '' }),
    ...{ 'functions/g.py': source, 'functions/model.bin': '\0', 'functions/words.txt': '' },
    ...{ 'lib/shared.py': '', 'lib/shared.bin': '\0' },
    '.gitignore': '*.bin\n*.txt',
  };
  const blobsOf = (folder: string) =>
    Object.values(sentFrom(folder)).map(({ blobs = {} }) => Object.keys(blobs).toSorted());
  const bare = folderWith(files);
  expect(blobsOf(bare)).toEqual([[], []]);
  for (const fn of Object.values(sentFrom(bare))) expect(fn.files['words.txt']).toBe('');
  expect(bundleIn(bare).remarks.map((sentence) => sentence.split('. Name it in')[0])).toEqual([
    'functions/f/model.bin is not deployed: git ignores it',
    'lib/shared.bin is not deployed: git ignores it',
    'functions/model.bin is not deployed: functions/g.py names it, but it is not a small text file',
  ]);
  const declared = { f: { include: ['*.bin', '../../lib/*.bin'] }, g: { include: ['model.bin'] } };
  const home = folderWith({ ...files, 'stormglass.json': JSON.stringify({ functions: declared }) });
  expect(blobsOf(home)).toEqual([['../../lib/shared.bin', 'model.bin'], ['model.bin']]);
  const functions = Object.values(sentFrom(home)).map((fn) => ({
    ...fn,
    timeoutMs: 10_000,
    memoryMb: 256,
  }));
  writeFolder(bare, planFolder(new FolderReader(bare), { functions, dags: [], triggers: [] }));
  expect(blobsOf(bare)).toEqual(blobsOf(home));
});

test('rules of git that ignore the source say nothing of its data', () => {
  const folder = folderWith({ '.gitignore': '*', ...inOwnFolder({ 'main.py': PY, 'a.txt': '' }) });
  expect(sentFrom(folder)['f'].files).toEqual({ 'a.txt': '' });
});

test('data that nothing names and that the server would refuse stops no deploy', () => {
  const folder = folderWith(inOwnFolder({ 'main.py': PY, 'train.bin': '', 'Icon\r': '' }));
  truncateSync(join(folder, 'functions/f/train.bin'), 2 ** 30 + 1);
  expect(sentFrom(folder)['f']).toEqual(sentFrom(folderWith(inOwnFolder({ 'main.py': PY })))['f']);
  expect(bundleIn(folder).remarks).toEqual([
    expect.stringContaining('Icon\r is not deployed'),
    'functions/f/train.bin is not deployed: a file may have at most 1 GB.',
  ]);
});

test('of too many files, a function gets those that its code names', () => {
  const images = Array.from({ length: 100 }, (_one, at) => [`images/${at}.png`, '']);
  const named = { 'main.py': `open("a.txt")\n${PY}`, 'a.txt': '' };
  const folder = folderWith(inOwnFolder({ ...named, ...Object.fromEntries(images) }));
  for (let at = 0; at < 100; at += 1) symlinkSync('images', join(folder, `functions/f/${at}`));
  const { text, remarks } = bundleIn(folder);
  expect(JSON.parse(text).functions[0].files).toEqual({ 'a.txt': '' });
  expect(remarks).toEqual([expect.stringMatching(/^Some data in functions\/f .* 10000 files/u)]);
});

test('a file of more than 1 GB that the settings name is refused before it is read', () => {
  const folder = folderWith({
    ...inOwnFolder({ 'main.py': PY, 'model.bin': '' }),
    'stormglass.json': '{"functions": {"f": {"include": ["model.bin"]}}}',
  });
  truncateSync(join(folder, 'functions/f/model.bin'), 2 ** 30 + 1);
  expect(() => bundleIn(folder)).toThrow(
    'functions/f/model.bin: A file may have at most 1 GB, and this file has 1025 MB',
  );
});

test('an export has the same bytes, and deploys as it was', () => {
  const all = inOwnFolder({ 'main.py': PY, '.hidden': 'a', ...TEXTS, ...OTHERS });
  const home = folderWith({
    ...all,
    'stormglass.json': '{"functions": {"f": {"include": [".hidden"]}}}',
  });
  const functions = [{ ...sentFrom(home)['f'], timeoutMs: 10_000, memoryMb: 256 }];
  const folder = folderWith({ '.gitignore': '*.csv\nrules/' });
  const planned = () => planFolder(new FolderReader(folder), { functions, dags: [], triggers: [] });
  const plan = planned();
  for (const { file, path } of blobsLackingIn(folder, plan)) cpSync(join(home, file), path);
  writeFolder(folder, plan);
  for (const [path, content] of Object.entries(all))
    expect(readFileSync(join(folder, path)).equals(Buffer.from(content)), path).toBe(true);
  expect(sentFrom(folder)).toEqual(sentFrom(home));
  expect([blobsLackingIn(folder, planned()), writeFolder(folder, planned())]).toEqual([[], []]);
});
