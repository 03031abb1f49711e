/**
 * `npm run bench -- retwis`: Retwis, a small social network, at three levels. People follow
 * 50 others, some of whom everybody follows (zipf 1.5); one request in ten writes a post, the others read
 * a timeline. Half of the people continue their session with every request.
 *
 *     npm run bench -- retwis --users 200 --seconds 60 --trace off
 *
 * Each level has a server of its own. The levels alternate, so background load affects both alike.
 * `--quarters 1 --warm-up-calls 1000` is for a quick run, `--levels causal` for a profile,
 * `--checkout FOLDER` for another version.
 */
import { parseArgs } from 'node:util';
import { Client } from 'undici';
import { exampleSource } from '../contestants/functions/examples.ts';
import { follow, type Follows } from '../contestants/functions/stateful.ts';
import { descendantsOf } from '../harness/process-tree.ts';
import { cpuNs } from '../harness/process-usage.ts';
import { Ledger, type Tweet } from './retwis-ledger.ts';
import type { ChildServer } from '../harness/child-server.ts';
import { startStormglass } from '../harness/servers.ts';
import { untilTaken } from '../harness/until-taken.ts';
import { callBatch, WARM_UP_CALLS, warmUp } from '../harness/warm-up.ts';
import { Zipf } from '../harness/zipf.ts';

const SKEW = 1.5;
/** These levels do not order the writes of different keys. */
const UNORDERED_LEVELS = new Set(['lww', 'repeatable-read', 'single-key-causal']);
const POST_SHARE = 0.1;
const POSTS_EACH_AT_FIRST = 5;
const BATCH_SECONDS = 1;

function readOptions(args: readonly string[]) {
  const { values } = parseArgs({
    args: [...args],
    options: {
      users: { type: 'string', default: '1000' },
      seconds: { type: 'string', default: '40' },
      clients: { type: 'string', default: '8' },
      quarters: { type: 'string', default: '4' },
      levels: { type: 'string', default: 'serializable,causal,lww' },
      trace: { type: 'string', default: 'full' },
      checkout: { type: 'string' },
      'warm-up-calls': { type: 'string', default: String(WARM_UP_CALLS.small) },
    },
  });
  const { levels, trace, checkout } = values;
  const [users, seconds, clients, quarters] = [
    Number(values.users),
    Number(values.seconds),
    Number(values.clients),
    Number(values.quarters),
  ];
  if (!(clients >= 1 && users >= 2 * clients && seconds > 0 && quarters >= 1)) {
    throw new Error(
      'Expected --clients and --quarters from 1, --seconds above 0, and --users of twice the clients.',
    );
  }
  const warmUpCalls = Number(values['warm-up-calls']);
  if (!(warmUpCalls >= 1)) throw new Error('Expected --warm-up-calls from 1.');
  return {
    users,
    seconds,
    clients,
    quarters,
    levels: levels.split(','),
    trace,
    checkout,
    warmUpCalls,
  };
}

interface Workload {
  readonly users: number;
  readonly clients: number;
  /** The share of the requests that write a post. */
  readonly postShare: number;
  readonly trace: string;
}

/** Numbers from 0 to 1, the same for the same seed (mulberry32). */
function randomFrom(seed: number): () => number {
  let state = seed;
  return () => {
    state = (state + 0x6d_2b_79_f5) | 0;
    let mixed = Math.imul(state ^ (state >>> 15), 1 | state);
    mixed = (mixed + Math.imul(mixed ^ (mixed >>> 7), 61 | mixed)) ^ mixed;
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 2 ** 32;
  };
}

function drawFollows(users: number, random: () => number): Follows {
  const followeeCount = Math.min(50, users - 1);
  const zipf = new Zipf({ ranks: users, exponent: SKEW });
  const draw = (): number => zipf.draw({ next: random });
  return Array.from({ length: users }, (_, user) => {
    const followees = new Set<number>();
    for (let tries = 0; followees.size < followeeCount; tries += 1) {
      // Fall back to uniform draws: Zipf rarely reaches the tail when nearly everybody is followed.
      const drawn = tries < 100 * followeeCount ? draw() : Math.floor(random() * users);
      if (drawn !== user) followees.add(drawn);
    }
    return [user, [...followees]] as const;
  });
}

interface RetwisResponse<Result = unknown> {
  readonly result: Result;
  /** Absent from a server without sessions. */
  readonly session?: string;
}

export interface Quarter {
  requests: number;
  seconds: number;
  cpuNs: number;
  timelines: number;
  repliesAlone: number;
  /** Timelines that found a tweet's id, but not yet the tweet. */
  fractured: number;
  /** Timelines without the newest post that was acknowledged before they were asked for. */
  stale: number;
  readonly tokenLengths: number[];
  readonly latenciesMs: number[];
}

export class Network {
  readonly #level: string | undefined;
  readonly #process: ChildServer;
  readonly #options: Workload;
  readonly #random = randomFrom(1);
  readonly #connections: readonly Client[];
  /** Session tokens by user. Only even-numbered users continue their sessions. */
  readonly #sessions = new Map<number, string | undefined>();
  /** The newest post that each user has seen, as the target of a reply. */
  readonly #seen = new Map<number, string>();
  readonly quarters: Quarter[] = [];
  readonly #follows: Follows;
  readonly #ledger: Ledger;

  /** @param level `undefined` for a server that has no levels */
  constructor(level: string | undefined, process: ChildServer, options: Workload) {
    this.#level = level;
    this.#process = process;
    this.#options = options;
    this.#connections = Array.from({ length: options.clients }, () => new Client(process.url));
    this.#follows = drawFollows(options.users, this.#random);
    this.#ledger = new Ledger(this.#follows);
  }

  async register(): Promise<void> {
    const [client] = this.#connections;
    if (client === undefined) return;
    const functions = {
      follow: `export default ${String(follow)}`,
      postTweet: await exampleSource('postTweet'),
      readFeed: await exampleSource('readFeed'),
    };
    for (const [name, source] of Object.entries(functions)) {
      await this.#send(client, 'PUT', `/api/v1/functions/${name}`, { source });
    }
  }

  async fill(): Promise<void> {
    const { users, clients } = this.#options;
    const [client] = this.#connections;
    if (client === undefined) return;
    for (let at = 0; at < users; at += 100) {
      await this.#invoke(client, 'follow', { people: this.#follows.slice(at, at + 100) });
    }
    const posters = this.#connections.map(async (connection, place) => {
      let last: string | null = null;
      for (let round = 0; round < POSTS_EACH_AT_FIRST; round += 1) {
        for (let user = place; user < users; user += clients) {
          const posted: RetwisResponse<string> = await this.#post(
            connection,
            user,
            user % 2 === 1 ? last : null,
          );
          last = posted.result;
        }
      }
    });
    await Promise.all(posters);
  }

  get quarter(): Quarter {
    return this.quarters.at(-1) ?? emptyQuarter();
  }

  async run(seconds: number): Promise<void> {
    const { quarter } = this;
    const pid = this.#process.pid;
    const pids = [pid, ...descendantsOf(pid)];
    const cpuOfAll = (): number => pids.reduce((sum, id) => sum + cpuNs(id), 0);
    const cpuBefore = cpuOfAll();
    const start = performance.now();
    const end = start + seconds * 1_000;
    await Promise.all(
      this.#connections.map(async (client, place) => {
        while (performance.now() < end) await this.#requestOf(client, place, quarter);
      }),
    );
    quarter.seconds += (performance.now() - start) / 1_000;
    quarter.cpuNs += cpuOfAll() - cpuBefore;
  }

  /** Makes one checked request that counts in no quarter. No two concurrently may name the same `client`. */
  async requestUncounted(client: number): Promise<void> {
    const connection = this.#connections[client];
    if (connection === undefined) throw new Error(`There is no client ${client}.`);
    await this.#requestOf(connection, client, emptyQuarter());
  }

  /** Each client has its own users, so no user has concurrent requests. */
  async #requestOf(client: Client, place: number, quarter: Quarter): Promise<void> {
    const { users, clients } = this.#options;
    const own = Math.ceil((users - place) / clients);
    const user = place + clients * Math.floor(this.#random() * own);
    const start = performance.now();
    let answer: RetwisResponse;
    if (this.#random() < this.#options.postShare) {
      const replyTo = this.#random() < 0.5 ? this.#seen.get(user) : undefined;
      answer = await this.#post(client, user, replyTo ?? null);
    } else {
      answer = await this.#readTimeline(client, user, quarter);
    }
    quarter.latenciesMs.push(performance.now() - start);
    quarter.tokenLengths.push(answer.session?.length ?? 0);
    quarter.requests += 1;
  }

  async #readTimeline(client: Client, user: number, quarter: Quarter): Promise<RetwisResponse> {
    const due = this.#ledger.newestFor(user);
    const answer = await this.#invoke<Tweet[]>(client, 'readFeed', { user }, user);
    const mayBeFractured = UNORDERED_LEVELS.has(this.#level ?? '');
    if (this.#ledger.check(user, answer.result, mayBeFractured) === 'fractured')
      quarter.fractured += 1;
    const newest = answer.result[0]?.id ?? '';
    this.#seen.set(user, newest);
    quarter.timelines += 1;
    if (answer.result.some(({ original }) => original === null)) quarter.repliesAlone += 1;
    const isDueShown = answer.result.some(({ id }) => id === due);
    if (!isDueShown && answer.result.some(({ id }) => id < due)) quarter.stale += 1;
    return answer;
  }

  async #post(
    client: Client,
    user: number,
    replyTo: string | null,
  ): Promise<RetwisResponse<string>> {
    const tweet = this.#ledger.draft(user, replyTo);
    const args = { user, text: tweet.text, replyTo, now: tweet.now };
    const answer = await this.#invoke<string>(client, 'postTweet', args, user);
    this.#ledger.acknowledge(tweet, answer.result);
    return answer;
  }

  async #invoke<Result>(
    client: Client,
    name: string,
    args: object,
    user?: number,
  ): Promise<RetwisResponse<Result>> {
    const session = user === undefined ? undefined : this.#sessions.get(user);
    const path = `/api/v1/functions/${name}/invocations`;
    const { trace } = this.#options;
    const body = { arguments: args, consistency: this.#level, trace, session };
    // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the server's contract
    const answer = JSON.parse(
      await untilTaken(() => this.#send(client, 'POST', path, body)),
    ) as RetwisResponse<Result>;
    if (user !== undefined && user % 2 === 0) this.#sessions.set(user, answer.session);
    return answer;
  }

  async #send(client: Client, method: 'PUT' | 'POST', path: string, body: object): Promise<string> {
    const headers = { 'content-type': 'application/json' };
    const response = await client.request({ method, path, headers, body: JSON.stringify(body) });
    const text = await response.body.text();
    if (response.statusCode >= 300) throw new Error(`${method} ${path}: ${text}`);
    return text;
  }

  /** Throws unless the store has every acknowledged tweet. Resolves with their number. */
  readBack(): Promise<number> {
    return this.#ledger.readBack(async (keys) => {
      const client = this.#connections[0];
      if (client === undefined) return [];
      if (this.#level === undefined)
        return (await this.#invoke<unknown[]>(client, 'readKeys', { keys })).result;
      // A function could get from its cache what storage has lost.
      const values: unknown[] = [];
      const unread = keys.entries();
      const readInTurn = async (connection: Client): Promise<void> => {
        for (const [at, key] of unread) {
          const { body } = await connection.request({ method: 'GET', path: `/api/v1/keys/${key}` });
          const answer: { value?: unknown } = JSON.parse(await body.text());
          values[at] = answer.value;
        }
      };
      await Promise.all(this.#connections.map(readInTurn));
      return values;
    });
  }

  /** The numbers of siblings and clock entries of each user's list of posts, the most rewritten keys. */
  async versions(): Promise<{ readonly siblings: number[]; readonly entries: number[] }> {
    const [siblings, entries]: [number[], number[]] = [[], []];
    for (let user = 0; user < this.#options.users; user += 1) {
      const response = await fetch(`${this.#process.url}/api/v1/keys/tweets:${user}`);
      // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the server's contract
      const key = (await response.json()) as { siblings: unknown[]; version: object };
      siblings.push(key.siblings.length);
      entries.push(Object.keys(key.version).length);
    }
    return { siblings, entries };
  }

  async disconnect(): Promise<void> {
    await Promise.all(this.#connections.map((client) => client.destroy()));
  }

  async end(): Promise<void> {
    await this.disconnect();
    await this.#process.dispose();
  }
}

const quantile = (values: readonly number[], share: number): number =>
  values.toSorted((a, b) => a - b)[Math.floor(share * (values.length - 1))] ?? Number.NaN;

const row = (...cells: readonly string[]): void =>
  console.log(cells.map((cell, index) => cell.padStart(index === 0 ? 8 : 13)).join(''));

function reportQuarter(number: number, quarters: ReadonlyMap<string, Quarter>): void {
  for (const [level, quarter] of quarters) {
    row(
      `${number}`,
      level,
      (quarter.requests / quarter.seconds).toFixed(0),
      (quarter.cpuNs / quarter.requests / 1_000).toFixed(0),
      quantile(quarter.latenciesMs, 0.5).toFixed(1),
      quantile(quarter.latenciesMs, 0.99).toFixed(1),
      `${quantile(quarter.tokenLengths, 0.5)}`,
      `${quantile(quarter.tokenLengths, 1)}`,
    );
  }
  const [lww, causal] = [quarters.get('lww'), quarters.get('causal')];
  if (lww === undefined || causal === undefined) return;
  const rate = causal.requests / causal.seconds / (lww.requests / lww.seconds);
  const cpu = causal.cpuNs / causal.requests / (lww.cpuNs / lww.requests);
  row(`${number}`, 'causal / lww', rate.toFixed(2), cpu.toFixed(2));
}

async function reportKeys(level: string, network: Network): Promise<void> {
  const { siblings, entries } = await network.versions();
  const tweets = await network.readBack();
  const sumOf = (count: (quarter: Quarter) => number): number =>
    network.quarters.reduce((sum, quarter) => sum + count(quarter), 0);
  console.log(
    `${level}: lists of posts have ${quantile(siblings, 0.5)} siblings (at most ${quantile(siblings, 1)}) ` +
      `and ${quantile(entries, 0.5)} clock entries (at most ${quantile(entries, 1)}); ` +
      `${sumOf(({ repliesAlone }) => repliesAlone)} of ${sumOf(({ timelines }) => timelines)} ` +
      `timelines showed a reply without its original. All ${tweets} tweets were read back.`,
  );
}

export const emptyQuarter = (): Quarter => ({
  requests: 0,
  seconds: 0,
  cpuNs: 0,
  timelines: 0,
  repliesAlone: 0,
  fractured: 0,
  stale: 0,
  tokenLengths: [],
  latenciesMs: [],
});

export async function measureRetwis(args: readonly string[]): Promise<void> {
  const options = { ...readOptions(args), postShare: POST_SHARE };
  const { levels, quarters, seconds, clients, warmUpCalls } = options;
  const networks = new Map<string, Network>();
  try {
    for (const level of levels) {
      const network = new Network(level, await startStormglass(options.checkout), options);
      networks.set(level, network);
      await network.register();
      await network.fill();
    }
    row('quarter', 'level', 'requests/s', 'CPU µs', 'median ms', 'p99 ms', 'token', 'largest');
    const first = await warmUp(
      [...networks],
      { calls: warmUpCalls, clients },
      ([, network], batch) =>
        callBatch({ ...batch, clients }, (client) => network.requestUncounted(client)),
    );
    for (const [[level], taken] of first)
      row(`to ${taken.calls}`, level, (taken.calls / taken.seconds).toFixed(0));
    const secondsOfLevel = seconds / quarters / levels.length;
    const batches = Math.max(1, Math.round(secondsOfLevel / BATCH_SECONDS));
    for (let number = 1; number <= quarters; number += 1) {
      for (const network of networks.values()) network.quarters.push(emptyQuarter());
      for (let batch = 0; batch < batches; batch += 1) {
        for (const network of networks.values()) await network.run(secondsOfLevel / batches);
      }
      reportQuarter(number, new Map([...networks].map(([level, one]) => [level, one.quarter])));
    }
    for (const [level, network] of networks) await reportKeys(level, network);
  } finally {
    for (const network of networks.values()) await network.end();
  }
}
