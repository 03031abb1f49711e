/**
 * `npm run bench -- class [--followers 200] [--minutes 60]`: a class played fast. Measures how soon followers
 * are at the presenter's step, even after a cut, and the server's memory.
 *
 * In each minute the presenter takes six steps, and each follower reports its place and pings 30 times. Every
 * five minutes all vote twice, and every ten minutes all connections are cut while the presenter continues.
 */
import { randomUUID } from 'node:crypto';
import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { pipeline } from 'node:stream';
import { setTimeout as pause } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { call, Follower, type Headers } from './class-follower.ts';
import { quantile } from '../harness/measure.ts';
import { anonymousMb, cpuNs } from '../harness/process-usage.ts';
import { freePort } from '../../../packages/node/src/free-port.ts';
import type { ChildServer } from '../harness/child-server.ts';
import { startStormglass } from '../harness/servers.ts';

const STEPS_PER_MINUTE = 6;
const REPORTS_PER_STEP = 5;
/** Keeps each follower below the server's limit of 100 frames a second. */
const STEP_INTERVAL_MS = 120;

/** A relay between followers and server, whose connections can be cut without a goodbye. */
async function startNetwork(serverUrl: string) {
  const sockets = new Set<Socket>();
  const relay = createServer({ noDelay: true }, (phone) => {
    const server = connect({
      host: '127.0.0.1',
      port: Number(new URL(serverUrl).port),
      noDelay: true,
    });
    sockets.add(phone);
    pipeline(phone, server, phone, () => sockets.delete(phone));
  });
  const port = await freePort();
  await once(relay.listen(port, '127.0.0.1').unref(), 'listening');
  const cut = (): void => {
    for (const socket of sockets) socket.destroy();
  };
  return { url: `http://127.0.0.1:${port}`, cut };
}

async function voteTwice(
  url: string,
  owner: Headers,
  followers: readonly Follower[],
): Promise<void> {
  const { id } = await call(url, owner, 'POST /questions', {
    text: 'Which?',
    answers: ['A', 'B', 'C'],
  });
  for (const status of ['closed', 'shown']) {
    await call(url, owner, `PATCH /questions/${id}`, { status: 'open' });
    await Promise.all(
      followers.map(({ headers }, index) =>
        call(url, headers, `PUT /questions/${id}/mine`, { answer: index % 3 }),
      ),
    );
    await call(url, owner, `PATCH /questions/${id}`, { status });
  }
}

function reportPlaces(followers: readonly Follower[], step: number): void {
  for (const follower of followers) {
    for (let report = 0; report < REPORTS_PER_STEP; report += 1) {
      follower.send({ type: 'here', status: Math.random() < 0.1 ? 'aside' : 'with', step });
      follower.send({ type: 'ping' });
    }
  }
}

interface Delays {
  readonly median: number;
  readonly longest: number;
}

function reportDelays(name: string, delaysMs: readonly number[]): Delays {
  const sorted = delaysMs.toSorted((a, b) => a - b);
  const [median, p99, longest] = [0.5, 0.99, 1].map((share) => quantile(sorted, share).toFixed(0));
  console.log(
    `${name}: median ${median} ms, p99 ${p99} ms, longest ${longest} ms (${sorted.length} arrivals)`,
  );
  return { median: Number(median), longest: Number(longest) };
}

export interface ClassFigures {
  readonly followers: number;
  readonly minutes: number;
  readonly step: Delays;
  readonly afterCut: Delays;
  readonly firstMb: number;
  readonly lastMb: number;
}

interface Room {
  readonly server: ChildServer;
  readonly owner: Headers;
  readonly followers: readonly Follower[];
  readonly cut: () => void;
}

async function play(
  { server, owner, followers, cut }: Room,
  minutes: number,
): Promise<ClassFigures> {
  const { url, pid } = server;
  let step = 0;
  const leadOn = async (): Promise<readonly number[]> => {
    step += 1;
    const sentAtMs = performance.now();
    await call(url, owner, 'PUT /lead', { lesson: { id: 'a-cache-hit', step } });
    return Promise.all(followers.map(async (follower) => (await follower.whenAt(step)) - sentAtMs));
  };
  await leadOn();
  const startNs = cpuNs(pid);
  const stepDelaysMs: number[] = [];
  const cutDelaysMs: number[] = [];
  const firstMb = anonymousMb(pid);
  console.log(`minute   0: server ${firstMb.toFixed(0)} MB`);
  for (let minute = 1; minute <= minutes; minute += 1) {
    for (let steps = 0; steps < STEPS_PER_MINUTE; steps += 1) {
      reportPlaces(followers, step);
      const [delaysMs] = await Promise.all([leadOn(), pause(STEP_INTERVAL_MS)]);
      stepDelaysMs.push(...delaysMs);
    }
    if (minute % 5 === 0) await voteTwice(url, owner, followers);
    if (minute % 10 !== 0 && minute !== minutes) continue;
    cut();
    cutDelaysMs.push(...(await leadOn()));
    const cpuSeconds = ((cpuNs(pid) - startNs) / 1e9).toFixed(1);
    console.log(
      `minute ${String(minute).padStart(3)}: server ${anonymousMb(pid).toFixed(0)} MB, ${cpuSeconds} s of CPU`,
    );
  }
  return {
    followers: followers.length,
    minutes,
    step: reportDelays('At the right step', stepDelaysMs),
    afterCut: reportDelays('After a cut', cutDelaysMs),
    firstMb,
    lastMb: anonymousMb(pid),
  };
}

export async function measureClass(args: readonly string[]): Promise<ClassFigures> {
  const { values } = parseArgs({
    args: [...args],
    options: {
      followers: { type: 'string', default: '200' },
      minutes: { type: 'string', default: '60' },
    },
  });
  const [peopleMax, minutes] = [Number(values.followers), Number(values.minutes)];
  if (![peopleMax, minutes].every((count) => Number.isInteger(count) && count > 0))
    throw new Error('--followers and --minutes take whole numbers above 0.');
  const token = randomUUID();
  const owner = { authorization: `Bearer ${token}` };
  const server = await startStormglass(undefined, { STORMGLASS_TOKEN: token });
  const followers: Follower[] = [];
  try {
    const { url, cut } = await startNetwork(server.url);
    const { code } = await call(server.url, owner, 'POST /invitations', {
      role: 'follow',
      peopleMax,
    });
    const startedMs = performance.now();
    const people = await Promise.all(
      Array.from({ length: peopleMax }, () =>
        call(server.url, {}, 'POST /sign-in', { secret: code }),
      ),
    );
    console.log(
      `${peopleMax} people signed in within ${(performance.now() - startedMs).toFixed(0)} ms`,
    );
    for (const { cookie } of people) {
      // The cookie is named after the port, and only the streams go through the relay.
      const relayed = cookie.replace(new URL(server.url).port, new URL(url).port);
      followers.push(new Follower(url, { cookie: `${cookie}; ${relayed}` }));
    }
    return await play({ server, owner, followers, cut }, minutes);
  } finally {
    for (const follower of followers) follower.leave();
    await server.dispose();
  }
}
