/**
 * A Redis on a Unix socket that syncs every write to disk before it replies. With
 * `REDIS_FSYNC=false` it keeps everything in memory only.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { untilListening } from '../harness/servers.ts';

const folder = process.env['DATA_DIR'] ?? tmpdir();
/** The path of the Unix socket. */
export const redisPath = join(folder, 'redis.sock');

const settings = {
  port: '0',
  unixsocket: redisPath,
  dir: folder,
  save: '',
  appendonly: process.env['REDIS_FSYNC'] === 'false' ? 'no' : 'yes',
  appendfsync: 'always',
  // BullMQ requires this policy.
  'maxmemory-policy': 'noeviction',
};

const redis = spawn(
  'redis-server',
  Object.entries(settings).flatMap(([name, value]) => [`--${name}`, value]),
  { stdio: 'ignore' },
);
redis.once('exit', (code) => {
  if (redis.killed) return;
  console.error(`redis-server has ended with ${code ?? redis.signalCode}`);
  process.exit(1);
});
await untilListening(redisPath);

export async function endRedis(): Promise<void> {
  if (redis.exitCode === null && redis.kill()) await once(redis, 'exit');
}
