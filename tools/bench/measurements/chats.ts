/**
 * `npm run bench -- chats [ways]`: bursts of concurrent chats, each of which relays a model's tokens, beside
 * the same code in one Node process. Each way gets new servers, and the sides take turns.
 *
 *     npm run bench -- chats openai ai plain    only these ways
 *     npm run bench -- chats --against FOLDER   also beside another checkout; may be repeated
 *     npm run bench -- chats --warm-up 10 --bursts 9
 */
import { resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { putOutboundHosts, putSecret, putTrigger, unwrap } from '@stormglass/client';
import { request } from 'undici';
import { chatSources, type ChatWay } from '../contestants/functions/chats.ts';
import { ApiClient } from '../harness/api-client.ts';
import type { ChildServer } from '../harness/child-server.ts';
import { quantile } from '../harness/measure.ts';
import { startWithPackages } from '../harness/packages.ts';
import { cpuNs } from '../harness/process-usage.ts';
import { contestants, startContestant } from '../harness/servers.ts';
import { untilTaken } from '../harness/until-taken.ts';
import { ratio } from '../report/wording.ts';
import { MODEL_KEY, startModel, TOKEN_MS, TOKENS, tokensOf } from './chat-model.ts';

const CHATS = 30;
/** Stormglass writes its history up to 100 ms after an answer, which has to count as its own work. */
const AFTER_BURST_MS = 120;

/** One burst, or the medians of several. */
export interface Burst {
  /** The CPU time of all the side's processes. */
  readonly cpuMs: number;
  /** The time until the last chat has ended. */
  readonly ms: number;
}

export interface SideFigures {
  readonly first: Burst;
  readonly warm: Burst;
}

export interface ChatsFigures {
  readonly chats: number;
  readonly tokens: number;
  readonly tokenMs: number;
  /** The bursts before those that count as warm, the first included. */
  readonly warmUp: number;
  readonly ways: readonly {
    readonly way: ChatWay;
    readonly own: SideFigures;
    readonly node: SideFigures;
  }[];
}

interface Side {
  readonly label: string;
  readonly server: ChildServer;
  readonly url: string;
  readonly bursts: Burst[];
}

async function stormglassSide(way: ChatWay, host: string, checkout?: string): Promise<Side> {
  const server = await startWithPackages('openai', checkout && resolve(checkout));
  const api = new ApiClient(server.url);
  await unwrap(putOutboundHosts(api.client, [host]));
  // With a secret, the server searches each chunk.
  await unwrap(putSecret(api.client, 'MODEL_KEY', { value: MODEL_KEY, hosts: [host] }));
  const env = { MODEL_URL: `http://${host}`, MODEL_KEY: { $secret: 'MODEL_KEY' } };
  await api.putFunction('chat', chatSources[way], { env, timeoutMs: 60_000 });
  const http = { method: 'GET', path: '/chat', auth: 'none', stream: true } as const;
  const { url = '' } = await unwrap(putTrigger(api.client, 'chat', { function: 'chat', http }));
  await api.close();
  return { label: checkout ?? 'Stormglass', server, url, bursts: [] };
}

async function nodeSide(way: ChatWay, host: string): Promise<Side> {
  const env = { SOURCE: chatSources[way], MODEL_URL: `http://${host}`, MODEL_KEY };
  const server = await startContestant('chats', env);
  return { label: contestants.chats, server, url: `${server.url}/chat`, bursts: [] };
}

/** Throws unless the answer is exactly the question's tokens, in their order, and then the end. */
async function chat({ label, url }: Side, question: string): Promise<void> {
  const answer = await (await request(`${url}?question=${question}`)).body.text();
  const events = tokensOf(question).map((token) => `data: ${JSON.stringify(token)}\n\n`);
  if (answer !== `${events.join('')}event: end\ndata: null\n\n`)
    throw new Error(`${label} has answered the chat ${question} with: ${answer}`);
}

async function burst(side: Side): Promise<Burst> {
  const before = new Map(side.server.processes().map((pid) => [pid, cpuNs(pid)]));
  const startMs = performance.now();
  await Promise.all(
    Array.from({ length: CHATS }, (_, at) =>
      untilTaken(() => chat(side, `${side.bursts.length}-${at}`)),
    ),
  );
  const ms = performance.now() - startMs;
  await sleep(AFTER_BURST_MS);
  const spentNs = side.server.processes().map((pid) => cpuNs(pid) - (before.get(pid) ?? 0));
  return { ms, cpuMs: spentNs.reduce((sum, ns) => sum + ns, 0) / 1e6 };
}

function medianOf(bursts: readonly Burst[]): Burst {
  const of = (field: keyof Burst): number =>
    quantile(
      bursts.map((measured) => measured[field]).toSorted((a, b) => a - b),
      0.5,
    );
  return { cpuMs: of('cpuMs'), ms: of('ms') };
}

const figuresOf = ({ bursts }: Side, warmUp: number): SideFigures => ({
  first: medianOf(bursts.slice(0, 1)),
  warm: medianOf(bursts.slice(warmUp)),
});

function printSide(side: Side, warmUp: number, node: SideFigures): void {
  const figures = figuresOf(side, warmUp);
  const texts = (['first', 'warm'] as const).map((name) => {
    const { cpuMs, ms } = figures[name];
    return `${name}: CPU ${cpuMs.toFixed(0)} ms (÷ Node ${ratio(cpuMs, node[name].cpuMs)}), in ${ms.toFixed(0)} ms`;
  });
  console.log(`  ${side.label}\n    ${texts.join('; ')}`);
  console.log(
    `    CPU of each burst: ${side.bursts.map(({ cpuMs }) => cpuMs.toFixed(0)).join(' ')}`,
  );
}

const isWay = (word: string): word is ChatWay => Object.hasOwn(chatSources, word);

function settingsOf(args: readonly string[]) {
  const { values, positionals } = parseArgs({
    args: [...args],
    allowPositionals: true,
    options: {
      'warm-up': { type: 'string', default: '4' },
      bursts: { type: 'string', default: '3' },
      against: { type: 'string', multiple: true, default: [] },
    },
  });
  const [warmUp, bursts] = [Number(values['warm-up']), Number(values.bursts)];
  if (![warmUp, bursts].every((count) => Number.isInteger(count) && count > 0))
    throw new Error('--warm-up and --bursts take whole numbers above 0.');
  const all = Object.keys(chatSources);
  const ways = positionals.length === 0 ? all : positionals;
  if (!ways.every(isWay)) throw new Error(`The ways of a chat are ${all.join(', ')}.`);
  return { ways, warmUp, bursts, against: values.against };
}

export async function measureChats(args: readonly string[] = []): Promise<ChatsFigures> {
  const { ways, warmUp, bursts, against } = settingsOf(args);
  using model = await startModel();
  const measured: ChatsFigures['ways'][number][] = [];
  for (const way of ways) {
    console.log(`${CHATS} concurrent chats, ${way}`);
    const [own, node] = [await stormglassSide(way, model.host), await nodeSide(way, model.host)];
    const sides = [own, node];
    for (const checkout of against) sides.push(await stormglassSide(way, model.host, checkout));
    for (let round = 0; round < warmUp + bursts; round += 1)
      for (const side of sides) side.bursts.push(await burst(side));
    for (const side of sides) printSide(side, warmUp, figuresOf(node, warmUp));
    measured.push({ way, own: figuresOf(own, warmUp), node: figuresOf(node, warmUp) });
    await Promise.all(sides.map(({ server }) => server.dispose()));
  }
  return { chats: CHATS, tokens: TOKENS, tokenMs: TOKEN_MS, warmUp, ways: measured };
}
