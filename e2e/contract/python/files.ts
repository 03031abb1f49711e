/** The files of a function's folder: deploys, uploads that break, rollbacks, exports and backups. */
import assert from 'node:assert';
import { execFile } from 'node:child_process';
import { hash, randomBytes } from 'node:crypto';
import { once } from 'node:events';
import {
  chmodSync,
  mkdtempDisposableSync,
  readdirSync,
  readFileSync,
  writeFileSync,
} from 'node:fs';
import { createServer, request } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { COMMAND, startCommand, writeFiles } from '../../drivers/command-process.ts';
import { ServerProcess } from '../../drivers/server-process.ts';
import { expect, test } from './python-fixture.ts';

const BACKUP_MAIN = join(import.meta.dirname, '../../../apps/server/src/commands/backup-main.ts');
const run = promisify(execFile);
const MB = 2 ** 20;

const READS = `import glob, hashlib, os, pathlib
def main():
    paths = [*glob.glob("rules/*"), "model.bin", "empty.bin"]
    hashes = {path: hashlib.sha256(pathlib.Path(path).read_bytes()).hexdigest() for path in paths}
    return [hashes, os.access("model.bin", os.W_OK)]
`;

const commandAt =
  (url: string) =>
  (...args: string[]) =>
    startCommand(args, { PATH: dirname(COMMAND[0]), STORMGLASS_URL: url }).ended;

const filesIn = (folder: string): readonly string[] =>
  readdirSync(folder, { recursive: true, withFileTypes: true }).flatMap((entry) =>
    entry.isFile() ? entry.name : [],
  );

/** A proxy that refuses a body of more than 9 MB as nginx does, or else cuts its connections then. */
async function limitingProxy(url: string, how: 'refuses' | 'cuts') {
  const proxy = createServer((incoming, response) => {
    const { method, headers } = incoming;
    const passed = request(url + incoming.url, {
      method,
      headers: { ...headers, host: new URL(url).host },
    });
    passed.on('error', () => undefined);
    passed.on('response', (answer) =>
      answer.pipe(response.writeHead(answer.statusCode ?? 502, answer.headers)),
    );
    let bytes = 0;
    incoming.pipe(passed);
    incoming.on('data', (piece: Buffer) => {
      bytes += piece.length;
      if (bytes <= (how === 'cuts' ? 2 : 9) * MB || passed.destroyed) return;
      passed.destroy();
      if (how === 'cuts') incoming.socket.destroy();
      else response.writeHead(413).end('<h1>Too large</h1>');
    });
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  const { port } = proxy.address() as AddressInfo;
  return {
    url: `http://127.0.0.1:${port}`,
    [Symbol.dispose]: () => proxy.close().closeAllConnections(),
  };
}

export function fileTests(): void {
  test('a folder with a model is deployed, rolled back, exported and backed up byte for byte', async ({
    server,
    api,
  }) => {
    assert(server instanceof ServerProcess);
    using temporary = mkdtempDisposableSync(join(tmpdir(), 'stormglass-files-'));
    const [home, exported] = [join(temporary.path, 'home'), join(temporary.path, 'exported')];
    const command = commandAt(server.url);
    const blobs = join(server.dataDir, 'blobs');
    const [first, second] = [randomBytes(12 * MB), randomBytes(100)];
    const others = {
      'rules/a.json': Buffer.from('\uFEFF{}\r\n'),
      'rules/b.csv': Buffer.from('\uFEFFa', 'utf16le'),
    };
    const resultWith = (model: Buffer) => {
      const all = Object.entries({ ...others, 'model.bin': model, 'empty.bin': '' });
      return [Object.fromEntries(all.map(([path, bytes]) => [path, hash('sha256', bytes)])), false];
    };
    const write = (path: string, bytes: Buffer) =>
      writeFileSync(join(home, 'functions/files_model', path), bytes);
    writeFiles(home, {
      'stormglass.json': { project: 'files' },
      ...{ 'functions/files_model/main.py': READS, 'functions/files_model/empty.bin': '' },
      'functions/files_model/rules/a.json': '',
    });
    for (const [path, bytes] of Object.entries({ ...others, 'model.bin': first }))
      write(path, bytes);

    expect((await command('deploy', home, '--dry-run')).stderr).toMatch(
      /now also gets model\.bin, rules\/a\.json, rules\/b\.csv\. .*does not have this file yet/su,
    );
    using cutting = await limitingProxy(server.url, 'cuts');
    const cut = await commandAt(cutting.url)('deploy', home);
    expect([cut.code, cut.stderr]).toEqual([
      3,
      expect.stringContaining('model.bin was interrupted'),
    ]);
    await expect.poll(() => filesIn(blobs)).toEqual([hash('sha256', others['rules/b.csv'])]);

    using refusing = await limitingProxy(server.url, 'refuses');
    expect((await commandAt(refusing.url)('deploy', home)).stderr).toMatch(
      /model\.bin: 100% of 12\.0 MB$/mu,
    );
    expect((await api.invokeFunction('files_model')).result).toEqual(resultWith(first));
    const again = await command('deploy', home);
    expect([again.stdout, again.stderr]).toEqual([
      expect.stringMatching(/^unchanged/u),
      expect.not.stringMatching(/Upl|also gets/u),
    ]);

    write('model.bin', second);
    await command('deploy', home);
    expect((await api.invokeFunction('files_model')).result).toEqual(resultWith(second));
    await command('rollback', home);
    expect((await api.invokeFunction('files_model')).result).toEqual(resultWith(first));

    expect(await command('export', `${exported}.json`)).toMatchObject({ code: 0 });
    expect(readFileSync(join(`${exported}.blobs`, hash('sha256', first))).equals(first)).toBe(true);

    const backup = join(temporary.path, 'backup');
    await run(process.execPath, [BACKUP_MAIN, 'backup', backup], {
      env: { DATA_DIR: server.dataDir },
    });
    await run(process.execPath, [BACKUP_MAIN, 'restore', backup], { env: { DATA_DIR: exported } });
    expect(readFileSync(join(exported, 'blobs', hash('sha256', first))).equals(first)).toBe(true);
  });

  test('a damaged file is a condition, stays out of backups, and is repaired by the next deploy', async ({
    server,
    api,
  }) => {
    assert(server instanceof ServerProcess);
    using temporary = mkdtempDisposableSync(join(tmpdir(), 'stormglass-files-'));
    const [home, model] = [join(temporary.path, 'home'), randomBytes(100_000)];
    const source =
      'import hashlib\ndef main():\n    return hashlib.sha256(open("a.bin", "rb").read()).hexdigest()\n';
    writeFiles(home, {
      'stormglass.json': { project: 'damaged' },
      'functions/files_damaged/main.py': source,
    });
    writeFileSync(join(home, 'functions/files_damaged/a.bin'), model);
    const deploy = () => commandAt(server.url)('deploy', home);
    await deploy();
    await api.invokeFunction('files_damaged');
    const { files = [] } = await api.cluster();
    expect(files.find(({ name }) => name === 'blobs')?.bytes).toBeGreaterThanOrEqual(model.length);
    const stored = join(server.dataDir, 'blobs', hash('sha256', model));
    chmodSync(stored, 0o700);
    writeFileSync(stored, Buffer.from(model).fill(0, 4_096, 8_192));

    const { stderr } = await run(
      process.execPath,
      [BACKUP_MAIN, 'backup', join(temporary.path, 'backup')],
      {
        env: { DATA_DIR: server.dataDir },
      },
    );
    expect(stderr).toContain('is damaged, and is left out');
    expect((await api.cluster()).conditions).toMatchObject([{ type: 'damaged-records' }]);
    await expect(api.invokeFunction('files_damaged')).rejects.toThrow('is damaged');
    expect(await deploy()).toMatchObject({ code: 0 });
    expect((await api.invokeFunction('files_damaged')).result).toBe(hash('sha256', model));
    expect((await api.cluster()).conditions).toBeUndefined();
  });

  test('a blob that is missing, too large or not what its address says is refused', async ({
    api,
  }) => {
    const sha256 = hash('sha256', 'never sent');
    const body = {
      language: 'python',
      source: READS,
      blobs: { 'model.bin': { sha256, bytes: 10 } },
    };
    expect((await api.http.send('PUT', '/api/v1/functions/refused', body)).body).toMatchObject({
      type: 'invalid-request',
      file: 'model.bin',
    });
    const sent = { body: 'other', headers: { 'content-type': 'application/octet-stream' } };
    const problemOf = async (query: string) =>
      (await api.http.request('PUT', `/api/v1/blobs/${sha256}${query}`, sent)).body;
    expect([await problemOf(''), await problemOf(`?bytes=${2 ** 30 + 1}`)]).toMatchObject([
      { status: 400, detail: expect.stringContaining('does not match the SHA-256') },
      { status: 413 },
    ]);
    expect((await api.http.get(`/api/v1/blobs/${sha256}`)).status).toBe(404);
  });
}
