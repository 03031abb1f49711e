/**
 * `npm run bench -- merges`: the CPU time of a call that adds one member to a set or a map, for a large one
 * beside one of 100. Server and workers count together.
 *
 *     npm run bench -- merges --members 500000 --calls 2000
 *     npm run bench -- merges --checkout ../older    measures the server of another checkout
 */
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { type ConsistencyLevel, DEFAULT_LEVEL } from '@stormglass/core';
import { ApiClient } from '../harness/api-client.ts';
import { descendantsOf } from '../harness/process-tree.ts';
import { cpuNs } from '../harness/process-usage.ts';
import { startStormglass } from '../harness/servers.ts';

const SMALL = 100;
/** A small key gets this many merges, and then the next takes its place. */
const MERGES_PER_SMALL_KEY = 20;
const MEMBERS_PER_FILL = 10_000;
const ROUNDS = 4;

const functions = {
  add: `async (kind, key, from, count, also, cloud) => {
    const names = Array.from({ length: count }, (_, index) => 'member-' + (from + index));
    const members = kind === 'set' ? names : Object.fromEntries(names.map((name) => [name, from]));
    await cloud.merge(key, cloud.lattice[kind](members));
    for (const other of also) await cloud.put(other, from);
  }`,
};

interface Case {
  readonly name: string;
  readonly consistency: ConsistencyLevel;
  readonly callers: number;
  /** Keys that each call puts too, so that its commit is prepared on several storage nodes. */
  readonly also: readonly string[];
}

const cases: readonly Case[] = [
  { name: 'one caller', consistency: DEFAULT_LEVEL, callers: 1, also: [] },
  { name: '8 callers, causal', consistency: 'causal', callers: 8, also: [] },
  { name: 'with three puts', consistency: DEFAULT_LEVEL, callers: 1, also: ['a', 'b', 'c'] },
];

class Merger {
  readonly #api: ApiClient;
  readonly #pid: number;
  readonly #kind: string;
  #members = 0;
  #keys = 0;

  constructor(api: ApiClient, pid: number, kind: string) {
    this.#api = api;
    this.#pid = pid;
    this.#kind = kind;
  }

  /** Resolves with a new key of this many members. */
  async fill(members: number): Promise<string> {
    this.#keys += 1;
    const key = `${this.#kind}:${this.#keys}`;
    for (let left = members; left > 0; left -= MEMBERS_PER_FILL)
      await this.#add(key, Math.min(left, MEMBERS_PER_FILL));
    return key;
  }

  /** The CPU time of a call in microseconds. The calls are spread over the keys, one key after the other. */
  async measure(keys: readonly string[], calls: number, of: Case): Promise<number> {
    const pids = [this.#pid, ...descendantsOf(this.#pid)];
    const spentNs = (): number => pids.reduce((sum, pid) => sum + cpuNs(pid), 0);
    const beforeNs = spentNs();
    const left = Array.from({ length: calls }, (_, n) => Math.floor((n * keys.length) / calls));
    const indexes = left.values();
    const call = async (): Promise<void> => {
      for (const index of indexes) await this.#add(keys[index] ?? '', 1, of);
    };
    await Promise.all(Array.from({ length: of.callers }, call));
    return (spentNs() - beforeNs) / calls / 1_000;
  }

  async #add(key: string, count: number, of?: Case): Promise<void> {
    const from = this.#members;
    this.#members += count;
    const args = { kind: this.#kind, key, from, count, also: of?.also ?? [] };
    await this.#api.invokeFunction('add', args, { consistency: of?.consistency });
  }
}

const row = (name: string, ...cells: readonly string[]): void =>
  console.log(name.padEnd(26) + cells.map((cell) => cell.padStart(14)).join(''));

/** The first round warms up, and does not count. */
async function compare(merger: Merger, large: string, calls: number, of: Case): Promise<string[]> {
  const each = Math.ceil(calls / ROUNDS);
  let [smallUs, largeUs] = [0, 0];
  for (let round = 0; round <= ROUNDS; round += 1) {
    const small: string[] = [];
    while (small.length * MERGES_PER_SMALL_KEY < each) small.push(await merger.fill(SMALL));
    const weight = round === 0 ? 0 : 1 / ROUNDS;
    smallUs += weight * (await merger.measure(small, each, of));
    largeUs += weight * (await merger.measure([large], each, of));
  }
  return [smallUs.toFixed(0), largeUs.toFixed(0), (largeUs / smallUs).toFixed(1)];
}

export async function measureMerges(args: readonly string[]): Promise<void> {
  const { values } = parseArgs({
    args: [...args],
    options: {
      members: { type: 'string', default: '50000' },
      calls: { type: 'string', default: '2000' },
      checkout: { type: 'string' },
    },
  });
  const [members, calls] = [Number(values.members), Number(values.calls)];
  if (!(members >= 1 && calls >= 1)) throw new Error('--members and --calls take numbers above 0.');
  const server = await startStormglass(values.checkout && resolve(values.checkout));
  const api = new ApiClient(server.url);
  try {
    await api.register(functions);
    row('CPU µs a call', `${SMALL} members`, `${members}`, 'ratio');
    for (const kind of ['map', 'set']) {
      const merger = new Merger(api, server.pid, kind);
      const large = await merger.fill(members);
      for (const of of cases)
        row(`${kind}, ${of.name}`, ...(await compare(merger, large, calls, of)));
    }
  } finally {
    await api.close();
    await server.dispose();
  }
}
