/**
 * A network of its own for a test: each machine in a network namespace, joined by a bridge in a further
 * one, where the engine is reached. The computer's own network is not touched; relays over socket files
 * lead in and out.
 */
import { type ChildProcess, execFileSync, spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import type { Server } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { relay, type Route } from './relay.ts';
import type { TestEngine } from './test-engine.ts';

const MAIN = fileURLToPath(new URL('namespace-main.ts', import.meta.url));
const LOOPBACK = '127.0.0.1';
const ENGINE_PORT = 5432;
/** No interface has it, so packets that are sent there vanish without an error. */
const NOBODY = '02:00:00:00:00:ff';

const canMakeNetworks = (): boolean =>
  spawnSync('unshare', [
    '--net',
    'sh',
    '-c',
    'ip link add type veth && ip link add type bridge && command -v nsenter',
  ]).status === 0;

/** The arguments of `test.skip`. */
export const withoutNamespaces = () =>
  [
    !canMakeNetworks(),
    'Network namespaces need root on Linux, with unshare, nsenter and ip.',
  ] as const;

/** A machine by its index, or the engine. */
export type Place = number | 'engine';

const addressOf = (place: Place): string => `10.77.0.${place === 'engine' ? 100 : place + 1}`;

export class TestNetwork {
  /** The URL at which the machines reach the engine. It is on another host for them, and has no TLS. */
  static engineUrl({ primary, servers }: TestEngine): string {
    const hosts = servers.map((_, at) => `${addressOf('engine')}:${ENGINE_PORT + at}`);
    return `${primary.url('postgres', hosts.join(','))}?sslmode=prefer`;
  }

  readonly #folder = mkdtempSync(join(tmpdir(), 'stormglass-network-'));
  readonly #holders = new Map<Place, ChildProcess>();
  readonly #relays: Server[] = [];

  /** Each machine's HTTP port stays reachable on loopback, whatever is cut. */
  async build(enginePorts: readonly number[], httpPorts: readonly number[]): Promise<void> {
    const routes = enginePorts.map(async (port, at): Promise<Route> => {
      const engine = { path: join(this.#folder, `engine-${at}`) };
      this.#relays.push(await relay(engine, { host: LOOPBACK, port }));
      return [{ host: '0.0.0.0', port: ENGINE_PORT + at }, engine];
    });
    await this.#open('engine', await Promise.all(routes));
    this.#ip(
      'engine',
      'link add eth0 type bridge',
      `addr add ${addressOf('engine')}/24 dev eth0`,
      'link set eth0 up',
    );
    for (const [index, port] of httpPorts.entries()) {
      const http = { path: join(this.#folder, String(index)) };
      const pid = await this.#open(index, [[http, { host: LOOPBACK, port }]]);
      this.#relays.push(await relay({ host: LOOPBACK, port }, http));
      this.#ip(
        'engine',
        `link add m${index} type veth peer name eth0 netns ${pid}`,
        `link set m${index} master eth0 up`,
      );
      this.#ip(
        index,
        `addr add ${addressOf(index)}/24 dev eth0`,
        'link set eth0 up',
        'link set lo up',
      );
    }
  }

  /** The command that runs another in a place. */
  wrapperFor(place: Place): readonly string[] {
    return ['nsenter', `--net=/proc/${this.#holders.get(place)?.pid}/ns/net`];
  }

  /** Drops all packets between two places, silently. Returns a function that heals the cut. */
  cut(a: Place, b: Place): () => void {
    const both = (command: (address: string) => string): void => {
      this.#ip(a, command(addressOf(b)));
      this.#ip(b, command(addressOf(a)));
    };
    both((address) => `neigh replace ${address} lladdr ${NOBODY} dev eth0 nud permanent`);
    return () => both((address) => `neigh del ${address} dev eth0`);
  }

  dispose(): void {
    for (const server of this.#relays) server.close();
    for (const holder of this.#holders.values()) holder.kill('SIGKILL');
    rmSync(this.#folder, { recursive: true, force: true });
  }

  async #open(place: Place, routes: readonly Route[]): Promise<number | undefined> {
    const holder = spawn('unshare', ['--net', process.execPath, MAIN, JSON.stringify(routes)], {
      stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
    });
    this.#holders.set(place, holder);
    await once(holder, 'message');
    return holder.pid;
  }

  #ip(place: Place, ...commands: string[]): void {
    const [enter = '', ...options] = this.wrapperFor(place);
    execFileSync(enter, [...options, 'ip', '-batch', '-'], { input: commands.join('\n') });
  }
}
