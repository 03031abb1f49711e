import { type Down, CONTRACT_VERSION, emptyClusterView } from '@stormglass/contract';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { LiveStream, type LiveStreamOptions } from './live-stream.ts';

beforeEach(() => {
  vi.useFakeTimers({ now: 1_000_000 });
  vi.spyOn(Math, 'random').mockReturnValue(0);
});
afterEach(() => vi.useRealTimers());

function fakeNetwork() {
  const sockets: FakeSocket[] = [];
  class FakeSocket extends EventTarget {
    readonly readyState = 1;
    readonly sent: unknown[] = [];
    readonly args: unknown[];
    closed = false;

    constructor(...args: unknown[]) {
      super();
      this.args = args;
      sockets.push(this);
    }

    send(text: string) {
      this.sent.push(JSON.parse(text));
    }

    receive(data: string) {
      this.dispatchEvent(new MessageEvent('message', { data }));
    }

    close() {
      this.closed = true;
      this.dispatchEvent(new Event('close'));
    }
  }
  const socket = () => sockets.at(-1)!;
  return {
    FakeSocket,
    sockets,
    socket,
    say: (message: Down) => socket().receive(JSON.stringify(message)),
  };
}

const hello = (seq: number, cluster = 'c1', protocol = CONTRACT_VERSION): Down => ({
  type: 'hello',
  seq,
  oldest: 1,
  protocol,
  cluster,
});
const events = (...seqs: number[]): Down => ({
  type: 'events',
  events: seqs.map((seq) => ({
    seq,
    at: seq * 10,
    kind: 'cluster.changed',
    change: 'worker-joined',
    id: `w${seq}`,
  })),
});
const subscribeSince = (since: number) => ({
  type: 'subscribe',
  since,
});

function start(options: Partial<LiveStreamOptions> = {}) {
  const network = fakeNetwork();
  const stream = new LiveStream({ url: 'http://test', WebSocket: network.FakeSocket, ...options });
  const received: Down[] = [];
  stream.subscribe((message) => received.push(message));
  stream.open();
  const receivedSeqs = () =>
    received.flatMap((message) =>
      message.type === 'events' ? message.events.map((record) => record.seq) : [],
    );
  return {
    network,
    stream,
    received,
    receivedSeqs,
    status: () => stream.connection.getState().status,
  };
}

test('asks for everything, catches up, then is live', () => {
  const { network, status, receivedSeqs } = start();
  expect(status()).toBe('connecting');
  network.say(hello(3));
  expect(status()).toBe('catching-up');
  expect(network.socket().sent).toEqual([{ type: 'ping' }, subscribeSince(0)]);
  network.say(events(1, 2));
  expect(status()).toBe('catching-up');
  network.say(events(3));
  expect(status()).toBe('live');
  expect(receivedSeqs()).toEqual([1, 2, 3]);
});

test('a cut connection resumes after the last record, and nothing is received twice', () => {
  const { network, stream, status, receivedSeqs } = start();
  network.say(hello(2));
  network.say(events(1, 2));
  network.socket().close();
  expect(status()).toBe('reconnecting');
  expect(stream.connection.getState().lostAtMs).toBe(1_000_000);
  vi.advanceTimersByTime(250);
  expect(network.sockets).toHaveLength(2);
  network.say(hello(4));
  expect(network.socket().sent).toEqual([{ type: 'ping' }, subscribeSince(2)]);
  network.say(events(2, 3, 4));
  expect(status()).toBe('live');
  expect(receivedSeqs()).toEqual([1, 2, 3, 4]);
});

test('a server that started again is read from the beginning', () => {
  const { network, receivedSeqs } = start();
  network.say(hello(2));
  network.say(events(1, 2));
  network.socket().close();
  vi.advanceTimersByTime(250);
  network.say(hello(5, 'c2'));
  expect(network.socket().sent).toEqual([{ type: 'ping' }, subscribeSince(0)]);
  network.say(events(1, 2, 3, 4, 5));
  expect(receivedSeqs()).toEqual([1, 2, 1, 2, 3, 4, 5]);
});

test('a hole in the sequence is answered by reconnecting, and the hole is not delivered', () => {
  const { network, status, receivedSeqs } = start();
  network.say(hello(5));
  network.say(events(1));
  network.say(events(3));
  expect(status()).toBe('reconnecting');
  expect(receivedSeqs()).toEqual([1]);
});

test('a gap with its image is no hole', () => {
  const { network, status, receivedSeqs } = start();
  network.say(hello(9));
  network.say({ type: 'gap', from: 1, to: 8 });
  expect(status()).toBe('catching-up');
  const view = { workers: {}, storages: {}, invocations: [] };
  network.say({ type: 'image', seq: 9, view });
  expect(status()).toBe('live');
  network.say(events(10));
  expect(status()).toBe('live');
  expect(receivedSeqs()).toEqual([10]);
});

test('back-off doubles from 250 ms to 8 s, and the time of the loss stays the first', () => {
  const { network, stream } = start();
  const delays: number[] = [];
  for (let failure = 0; failure < 7; failure += 1) {
    network.socket().close();
    const delayMs = stream.connection.getState().retryAtMs! - Date.now();
    delays.push(delayMs);
    expect(stream.connection.getState().lostAtMs).toBe(1_000_000);
    vi.advanceTimersByTime(delayMs);
  }
  expect(delays).toEqual([250, 500, 1_000, 2_000, 4_000, 8_000, 8_000]);
});

test('a frame that is not the protocol is not delivered', () => {
  const { network, stream, received } = start();
  network.say(hello(1));
  network.socket().receive('{"type":"events","events":[{"seq":1,"at":1,"kind":"log"}]}');
  expect(received.map((message) => message.type)).toEqual(['hello']);
  expect(stream.connection.getState().reason).toMatch(/does not know/u);
});

test('an image with a status of a later version is passed on', () => {
  const { network, received } = start();
  const run = {
    invocation: 'i',
    dag: 'd',
    consistency: 'lww',
    status: 'suspended',
    attempt: 1,
    startedAt: 1,
    nodes: {},
  };
  const image = { type: 'image', seq: 6, view: { workers: {}, storages: {}, invocations: [run] } };
  network.say(hello(6));
  network.socket().receive(JSON.stringify(image));
  expect(received.at(-1)).toEqual(image);
});

test('frames, kinds and values of a later version are skipped, and the stream continues', () => {
  const { network, received, receivedSeqs, status } = start();
  const sayEvents = (...list: object[]) =>
    network.socket().receive(JSON.stringify({ type: 'events', events: list }));
  const joined = { at: 1, kind: 'cluster.changed', change: 'worker-joined', id: 'w1' };
  network.say(hello(6));
  network.socket().receive('{"type":"surprise"}');
  sayEvents({ seq: 1, at: 1, kind: 'flow.rested' }, { ...joined, seq: 2 });
  sayEvents({ ...joined, seq: 3, change: 'moon-landed' });
  sayEvents({ ...joined, seq: 4 }, { seq: 5, at: 1, kind: 'flow.rested' });
  expect(status()).toBe('catching-up');
  sayEvents({ seq: 6, at: 1, kind: 'flow.rested' });
  expect(status()).toBe('live');
  network.say(events(7));
  expect(receivedSeqs()).toEqual([2, 4, 7]);
  expect(received.map(({ type }) => type)).toEqual(['hello', 'events', 'events', 'events']);
  expect(network.sockets.map(({ closed }) => closed)).toEqual([false]);
});

test('another protocol version says so instead of guessing', () => {
  const { network, stream } = start();
  network.say(hello(1, 'c1', CONTRACT_VERSION + 1));
  expect(stream.connection.getState().status).toBe('reconnecting');
  expect(stream.connection.getState().reason).toMatch(/Reload the page/u);
});

test('a server that never says hello is given up', () => {
  const { network, status } = start();
  vi.advanceTimersByTime(5_000);
  expect(network.sockets[0]!.closed).toBe(true);
  expect(status()).toBe('reconnecting');
});

test('closing ends it for good', () => {
  const { network, stream } = start();
  network.say(hello(0));
  stream.close();
  vi.advanceTimersByTime(60_000);
  expect(network.sockets).toHaveLength(1);
});

test('the heartbeat measures the round trip and gives up a silent connection', () => {
  const onPong = vi.fn();
  const { network, stream, status } = start({ onPong });
  network.say(hello(0));
  vi.advanceTimersByTime(7);
  network.say({ type: 'pong', nowMs: 1, at: 1 });
  expect(stream.connection.getState().latencyMs).toBe(7);
  expect(onPong).toHaveBeenCalledOnce();
  vi.advanceTimersByTime(6_000);
  expect(status()).toBe('reconnecting');
});

test('a listener that closes the stream leaves no timer behind', () => {
  const { network, stream } = start();
  stream.connection.subscribe(() => stream.close());
  network.socket().close();
  expect(vi.getTimerCount()).toBe(0);
});

test('the token is sent as a header', () => {
  const { network } = start({ url: 'https://test/', token: 'secret' });
  expect(network.socket().args).toEqual([
    'wss://test/api/v1/events?images=true',
    { headers: { authorization: 'Bearer secret' } },
  ]);
});

test('a stream of some kinds replays them from a full log, and resumes after the last', () => {
  const { FakeSocket, socket, say } = fakeNetwork();
  const kinds = ['cluster.changed'] as const;
  const stream = new LiveStream({ url: 'http://localhost', WebSocket: FakeSocket, kinds });
  const seqs: number[] = [];
  stream.subscribe((message) => {
    if (message.type === 'events') seqs.push(...message.events.map(({ seq }) => seq));
  });
  const greet = () =>
    say({ type: 'hello', seq: 2_001, oldest: 1_001, protocol: CONTRACT_VERSION, cluster: 'c1' });
  const subscription = { type: 'subscribe', kinds };
  stream.open();
  greet();
  expect(socket().sent.at(-1)).toEqual({ ...subscription, since: 1_100 });
  say(events(1_200, 1_500));
  expect(seqs).toEqual([1_200, 1_500]);
  socket().close();
  stream.retryNow();
  greet();
  expect(socket().sent.at(-1)).toEqual({ ...subscription, since: 1_500 });
  stream.close();
});

test('a watch of traffic gets its own frames, and is renewed after a reconnect', () => {
  const { network, stream } = start();
  const updates: unknown[] = [];
  const stop = stream.watchTraffic({ dag: 'shop' }, (update) => updates.push(update));
  const watching = { type: 'watch-traffic', dags: [{ dag: 'shop', seconds: 60 }] };
  expect(network.socket().sent).toEqual([]);
  network.say(hello(0));
  expect(network.socket().sent).toContainEqual(watching);
  const problem = { type: 'dag-not-found', title: 'No', status: 404, detail: 'None.' } as const;
  network.say({ type: 'traffic', dag: 'shop', seconds: 300, problem });
  network.say({ type: 'traffic', dag: 'shop', seconds: 60, problem });
  expect(updates).toEqual([{ problem }]);
  network.socket().close();
  vi.advanceTimersByTime(250);
  network.say(hello(0));
  expect(network.socket().sent).toContainEqual(watching);
  stop();
  expect(network.socket().sent.at(-1)).toEqual({ type: 'watch-traffic', dags: [] });
});

test('a paused stream is live without events, and resumes with a gap and an image', () => {
  const { network, stream, status, received, receivedSeqs } = start();
  network.say(hello(1));
  network.say(events(1));
  const [resumeOne, resumeOther] = [stream.pauseEvents(), stream.pauseEvents()];
  expect(network.socket().sent.slice(2)).toEqual([{ type: 'unsubscribe' }]);
  network.socket().close();
  vi.advanceTimersByTime(250);
  network.say(hello(50));
  resumeOne();
  resumeOne();
  expect(network.socket().sent).toEqual([{ type: 'ping' }, { type: 'unsubscribe' }]);
  expect(status()).toBe('live');
  resumeOther();
  expect(network.socket().sent.at(-1)).toEqual({ ...subscribeSince(1), image: true });
  network.say({ type: 'image', seq: 70, view: emptyClusterView });
  expect(received.slice(-2)).toMatchObject([{ type: 'gap', from: 2, to: 70 }, { type: 'image' }]);
  network.say(events(71));
  expect(receivedSeqs()).toEqual([1, 71]);
});
