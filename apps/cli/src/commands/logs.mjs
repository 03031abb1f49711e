// `stormglass logs`: the log lines and the failures of runs. It polls, because Node 20 has no WebSocket.
import { setTimeout as delay } from 'node:timers/promises';
import { failureOf, isPassing, refused } from '../base/command-failure.mjs';
import { endOnSignal, framesOf, print, remark } from '../base/output.mjs';
import { withTargets } from './target.mjs';

const LAST_RUNS = 20;
const POLL_MS = 250;
const PAGE_SIZE = 200;
const TRACES_AT_ONCE = 8;
/** In a cluster a run may enter the list after later ones, and its last events may follow its end. */
const LATE_POLLS = 8;
const RUN_ID = /^(?:i[\da-z]{6,}(?:-\w+)?|s[\da-z]{18})$/u;

/**
 * @typedef {import('../base/server.mjs').Server} Server
 * @typedef {{ invocation: string, startedAt: string }} Run
 * @typedef {{ invocations: Run[], cursor?: string }} RunPage
 * @typedef {{ kind: string, name: string }} Target a function, a DAG or a run
 * @typedef {{ time: string, invocation: string, node: string, level: string, text: string }} Line
 * @typedef {{ node?: string, function?: string }} OfCall
 * @typedef {OfCall & { kind: string, seq: number, at: number, level: string, text: string }} Event
 * @typedef {object} Trace
 * @property {string} status
 * @property {string} [dag]
 * @property {string} [clusterStartedAt]
 * @property {{ id: string, function?: string, dag?: string }[]} nodes
 * @property {Event[]} events
 * @typedef {object} FailedRun
 * @property {string} startedAt
 * @property {number} [durationMs]
 * @property {string} [function]
 * @property {string} [dag]
 * @property {import('../base/command-failure.mjs').Problem} [error]
 */

/** @type {(a: Run, b: Run) => number} */
const oldestFirst = (a, b) => Date.parse(a.startedAt) - Date.parse(b.startedAt);

/** One filtered list of runs, of which each read returns the new ones. */
class RunList {
  #server;
  #filter;
  /** @type {Run[]} The newest run at each of the last reads. The next read goes back to the first. */
  #newest = [];
  /** @type {Set<string>} */
  #known = new Set();

  /**
   * @param {Server} server
   * @param {string} filter a query string
   */
  constructor(server, filter) {
    this.#server = server;
    this.#filter = filter;
  }

  /**
   * Newest first.
   *
   * @param {string} query
   * @param {number} limit of a page
   */
  async *#runs(query, limit) {
    for (let cursor = ''; ;) {
      const parts = [`limit=${limit}`, this.#filter, query, cursor].filter(Boolean);
      /** @type {RunPage} */
      const page = await this.#server.get(`/invocations?${parts.join('&')}`);
      yield* page.invocations;
      if (page.cursor === undefined) return;
      cursor = `cursor=${page.cursor}`;
      limit = PAGE_SIZE;
    }
  }

  /** The last runs, oldest first. Later reads return what came after them. */
  async readLast() {
    const runs = [];
    for await (const run of this.#runs('', LAST_RUNS)) if (runs.push(run) === LAST_RUNS) break;
    this.#known = new Set(runs.map(({ invocation }) => invocation));
    this.#newest = runs.slice(-1);
    return runs.toReversed();
  }

  async readRunning() {
    const runs = [];
    for await (const run of this.#runs('status=running', PAGE_SIZE)) runs.push(run);
    return runs.toReversed();
  }

  /** Oldest first. A failure changes nothing. */
  async readNew() {
    const [floor] = this.#newest;
    const runs = [];
    for await (const run of this.#runs('', LAST_RUNS)) {
      if (floor !== undefined && run.startedAt < floor.startedAt) break;
      runs.push(run);
      if (run.invocation === floor?.invocation) break;
    }
    const fresh = runs.filter(({ invocation }) => !this.#known.has(invocation));
    const [newest] = runs;
    if (newest === undefined) return [];
    this.#known = new Set(runs.map(({ invocation }) => invocation));
    const before = floor === undefined ? runs.slice(-1) : this.#newest;
    this.#newest = [...before, newest].slice(-LATE_POLLS);
    return fresh.toReversed();
  }
}

class LogReader {
  #server;
  #target;
  #show;
  /** @type {Map<string, RunList>} by filter */
  #lists = new Map();
  /**
   * The runs that may log more.
   *
   * @type {Map<string, { shown: Set<string>, pollsAfterEnd: number, isSuspended?: boolean }>}
   */
  #open = new Map();
  #polls = 0;
  /** A further filter for the lists that are added while following. It leaves out their past. */
  #since = '';

  /**
   * @param {Server} server
   * @param {Target | undefined} target
   * @param {(line: Line) => Promise<void>} show
   */
  constructor(server, target, show) {
    this.#server = server;
    this.#target = target;
    this.#show = show;
  }

  /** @param {boolean} follows an older run that still continues is then followed too */
  async showLast(follows) {
    const last = [];
    const running = [];
    for (const list of await this.#addLists()) {
      if (follows) running.push(...(await list.readRunning()));
      last.push(...(await list.readLast()));
    }
    const shown = last.toSorted(oldestFirst).slice(-LAST_RUNS);
    const newest = shown.at(-1);
    if (newest !== undefined) this.#since = `&from=${newest.startedAt}`;
    const only =
      this.#target?.kind === 'run' ? [{ invocation: this.#target.name, startedAt: '' }] : [];
    this.#add([...only, ...running, ...shown]);
    await this.#showOpen();
  }

  /** Whether the one run that is read has ended, and all of it is shown. */
  get isDone() {
    return this.#target?.kind === 'run' && this.#open.size === 0;
  }

  async showNew() {
    this.#polls += 1;
    if (this.#polls % LATE_POLLS === 0) await this.#addLists();
    for (const list of this.#lists.values()) this.#add(await list.readNew());
    await this.#showOpen();
  }

  /** A function also runs in the DAGs that use it, at any depth, and each of those has a list of its own. */
  async #addLists() {
    const target = this.#target;
    if (target?.kind === 'run') return [];
    const filters = [target === undefined ? '' : `${target.kind}=${target.name}`];
    if (target?.kind === 'function') {
      /** @type {{ dags: { name: string, nodes: Trace['nodes'] }[] }} */
      const { dags } = await this.#server.get('/dags');
      /** @param {(node: Trace['nodes'][number]) => boolean} uses */
      const namesOf = (uses) =>
        dags.filter(({ nodes }) => nodes.some(uses)).map(({ name }) => name);
      const users = new Set(namesOf((node) => node.function === target.name));
      for (const inner of users)
        for (const outer of namesOf(({ dag }) => dag === inner)) users.add(outer);
      filters.push(...[...users].map((name) => `dag=${name}`));
    }
    for (const filter of filters)
      if (!this.#lists.has(filter))
        this.#lists.set(filter, new RunList(this.#server, filter + this.#since));
    return this.#lists.values();
  }

  /** @param {readonly Run[]} runs */
  #add(runs) {
    for (const { invocation } of runs.toSorted(oldestFirst))
      if (!this.#open.has(invocation))
        this.#open.set(invocation, { shown: new Set(), pollsAfterEnd: 0 });
  }

  async #showOpen() {
    // Suspended runs may be many, and seldom change.
    const open = [...this.#open].filter(
      ([, run]) => run.isSuspended !== true || this.#polls % LATE_POLLS === 0,
    );
    while (open.length > 0) {
      const part = open.splice(0, TRACES_AT_ONCE);
      /** @type {(Trace | undefined)[]} */
      const traces = await Promise.all(
        part.map(([invocation]) => this.#find(`${invocation}/trace`)),
      );
      for (const [index, [invocation, run]] of part.entries()) {
        const trace = traces[index];
        if (trace !== undefined) await this.#showLines(invocation, trace, run.shown);
        run.isSuspended = trace?.status === 'suspended';
        if (trace?.status === 'running' || run.isSuspended) continue;
        run.pollsAfterEnd += 1;
        const isWhole = trace?.events.some(({ kind }) => kind === 'invocation.finished') ?? true;
        if (isWhole || run.pollsAfterEnd > LATE_POLLS) this.#open.delete(invocation);
      }
    }
  }

  /**
   * @template Answer
   * @param {string} path below `/invocations`
   * @returns {Promise<Answer | undefined>} `undefined` if the server has forgotten the run
   */
  async #find(path) {
    try {
      return await this.#server.get(`/invocations/${path}`);
    } catch (error) {
      if (failureOf(error).problem.type !== 'invocation-not-found') throw error;
      return undefined;
    }
  }

  /**
   * @param {string} invocation
   * @param {Trace} trace
   * @param {Set<string>} shown
   */
  async #showLines(invocation, { status, dag, nodes, events, clusterStartedAt = '' }, shown) {
    const only = dag !== undefined && this.#target?.kind === 'function' && this.#target.name;
    // A nested call is not a node of the DAG, so only its start names its function.
    const started = events.filter(({ kind }) => kind === 'function.started');
    const calls = [...nodes, ...started.map((event) => ({ ...event, id: event.node }))];
    const others = new Set(
      calls.filter((call) => only && call.function !== only).map(({ id }) => id),
    );
    for (const { kind, seq, at, node = '', level, text } of events) {
      // An accepted run continues after a restart, where `seq` begins again.
      const id = `${seq} ${at}`;
      if (kind !== 'log' || others.has(node) || shown.has(id)) continue;
      shown.add(id);
      const time = new Date((Date.parse(clusterStartedAt) || 0) + at / 1_000).toISOString();
      await this.#show({ time, invocation, node, level, text });
    }
    if (status !== 'failed' || shown.has(status)) return;
    /** @type {FailedRun | undefined} */
    const run = await this.#find(invocation);
    shown.add(status);
    if (run?.error === undefined || others.has(run.error.node)) return;
    const { detail, node = run.function ?? run.dag ?? '', error } = run.error;
    const time = new Date(Date.parse(run.startedAt) + (run.durationMs ?? 0)).toISOString();
    const text = [detail, ...framesOf(error)].join('\n');
    await this.#show({ time, invocation, node, level: 'error', text });
  }
}

/**
 * @param {Server} server
 * @param {string} argument
 * @returns {Promise<Target>}
 */
async function findTarget(server, argument) {
  try {
    const [target] = await withTargets(
      argument,
      async ({ kind, path }) => ({ kind, name: JSON.parse(await server.send('GET', path)).name }),
      1,
    );
    return target;
  } catch (error) {
    if (!RUN_ID.test(argument) || failureOf(error).problem.type !== 'dag-not-found') throw error;
    await server.get(`/invocations/${argument}`).catch((ofRun) => {
      const { problem } = failureOf(ofRun);
      if (problem.type !== 'invocation-not-found') throw ofRun;
      const detail = `No function, DAG or run in the history is called ${argument}. Check the name and --space.`;
      // A word such as `invoices` has the form of an id too.
      throw /\d/u.test(argument) ? refused({ ...problem, detail }) : error;
    });
    return { kind: 'run', name: argument };
  }
}

/** @param {Line} line */
const textOf = ({ time, invocation, node, level, text }) =>
  `${time}  ${invocation}  ${level.padEnd(5)}  ${node}: ${text}`;

/** @param {import('./command-call.mjs').CommandCall} call */
export async function logs({ server, operands: [name], options }) {
  const follows = options.follow === true;
  if (follows) endOnSignal();
  const target = name === undefined ? undefined : await findTarget(server, name);
  let lines = 0;
  const reader = new LogReader(server, target, (line) => {
    lines += 1;
    return print(options.json ? JSON.stringify(line) : textOf(line));
  });
  await reader.showLast(follows);
  if (!follows || reader.isDone) {
    const subject = target?.kind === 'run' ? 'The run has' : 'The last runs have';
    if (lines === 0) await remark(`${subject} logged nothing.`);
    return;
  }
  await remark(`Following ${server.address} until Ctrl-C.`);
  for (let isAway = false; !reader.isDone;) {
    await delay(POLL_MS);
    const failure = await reader.showNew().catch(failureOf);
    if (failure !== undefined && !isPassing(failure)) throw failure;
    if (isAway !== (failure !== undefined))
      await remark(isAway ? 'The server is back.' : `Waiting for ${server.address} to come back.`);
    isAway = failure !== undefined;
  }
}
