/** A memcached on loopback, at `MEMCACHED_PORT`. */
import { userInfo } from 'node:os';
import { untilListening } from '../harness/servers.ts';
import { listen } from './serve.ts';
import { supervise } from './supervise.ts';

const port = Number(process.env['MEMCACHED_PORT']);
// Under root, memcached starts only if a user is named.
supervise('memcached', ['--listen=127.0.0.1', `--port=${port}`, `--user=${userInfo().username}`]);
await untilListening(port);
await listen();
