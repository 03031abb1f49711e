/** Runs nginx as a child process, with a folder and a self-signed certificate of its own. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync } from 'node:fs';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { waitUntil } from './server-process.ts';

const READY_TIMEOUT_MS = 10_000;
const BUFFER_FOLDERS = ['client_body', 'proxy', 'fastcgi', 'uwsgi', 'scgi'];
const MAKE_CERTIFICATE =
  'req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=test -keyout key.pem -out cert.pem';

/** @param servers the `server` blocks, which may name `cert.pem` and `key.pem` */
export async function startNginx(program: string, servers: string): Promise<AsyncDisposable> {
  const folder = await mkdtemp(join(tmpdir(), 'stormglass-nginx-'));
  execFileSync('openssl', MAKE_CERTIFICATE.split(' '), { cwd: folder, stdio: 'pipe' });
  const buffers = BUFFER_FOLDERS.map((name) => `${name}_temp_path ${name};`).join(' ');
  await writeFile(
    join(folder, 'nginx.conf'),
    `daemon off; master_process off; pid nginx.pid; events {} http { access_log off; ${buffers} ${servers} }`,
  );
  const child = spawn(program, ['-p', folder, '-c', 'nginx.conf', '-e', 'stderr']);
  const closed = once(child, 'close');
  let output = '';
  child.stderr.on('data', (chunk: Buffer) => (output += chunk.toString()));
  // nginx writes this file once it listens.
  await waitUntil('nginx listens', READY_TIMEOUT_MS, () => {
    if (child.exitCode !== null) throw new Error(`nginx ended:\n${output}`);
    return existsSync(join(folder, 'nginx.pid'));
  });
  return {
    [Symbol.asyncDispose]: async () => {
      child.kill();
      await closed;
      await rm(folder, { recursive: true });
    },
  };
}
