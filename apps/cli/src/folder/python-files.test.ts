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

test('a file of more than 1 GB is refused before it is read', () => {
  const folder = folderWith(inOwnFolder({ 'main.py': PY, 'model.bin': '' }));
  truncateSync(join(folder, 'functions/f/model.bin'), 2 ** 30 + 1);
  expect(() => bundleIn(folder)).toThrow(
    'functions/f/model.bin: A file may have 1 GB, and this has 1025 MB',
  );
});

test('an export has the same bytes, and deploys as it was', () => {
  const all = inOwnFolder({ 'main.py': PY, '.hidden': 'a', ...TEXTS, ...OTHERS });
  const home = folderWith({
    ...all,
    'stormglass.json': '{"functions": {"f": {"include": [".hidden"]}}}',
  });
  const functions = [{ ...sentFrom(home)['f'], timeoutMs: 10_000, memoryMb: 256 }];
  const folder = folderWith({});
  const planned = () => planFolder(new FolderReader(folder), { functions, dags: [], triggers: [] });
  const plan = planned();
  for (const { file, path } of blobsLackingIn(folder, plan)) cpSync(join(home, file), path);
  writeFolder(folder, plan);
  for (const [path, content] of Object.entries(all))
    expect(readFileSync(join(folder, path)).equals(Buffer.from(content)), path).toBe(true);
  expect(sentFrom(folder)).toEqual(sentFrom(home));
  expect([blobsLackingIn(folder, planned()), writeFolder(folder, planned())]).toEqual([[], []]);
});
