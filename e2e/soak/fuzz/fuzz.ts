/**
 * Sends odd requests to every published operation. Findings: an answer with 5xx or none, an answer that does
 * not fit the OpenAPI document, a stall that a second client sees, a process that ends.
 */
import { once } from 'node:events';
import { request as httpRequest, type IncomingMessage } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { Worker } from 'node:worker_threads';
import { createGunzip } from 'node:zlib';
import { ApiDriver } from '../../drivers/api-driver.ts';
import { unpack } from '../../contract/msgpack.ts';
import { publishedOperations, type Operation } from '../../drivers/published-api.ts';
import { isAlive, type ServerProcess } from '../../drivers/server-process.ts';
import { Dice } from './dice.ts';
import { drawRequest, validRequest, type DrawnRequest } from './draw-request.ts';
import { ValidRequests } from './valid-requests.ts';

const STALL_MS = 200;
/** A busy machine stalls the server too, so a stall counts only if it recurs in each of these replays. */
const STALL_REPLAYS = 2;
const ANSWER_TIMEOUT_MS = 70_000;
/** A longer `detail` means that the server echoes the input without truncating it. */
const DETAIL_LENGTH_MAX = 20_000;

export interface FuzzOptions {
  /** Request number n has the seed `seed + n`. */
  readonly seed: number;
  readonly requests: number;
  /** A longer wait of the second client is a stall. Default 200 ms, which needs a quiet machine. */
  readonly stallMs?: number;
  readonly onFinding: (sentence: string) => void;
}

export interface FuzzReport {
  readonly statuses: Map<number, number>;
  /** Operations that never answered with success. */
  readonly unreached: Set<string>;
  longestWaitMs: number;
}

interface SentRequest {
  readonly description: string;
  readonly operation: Operation;
  readonly request: DrawnRequest;
}

interface FuzzResponse {
  readonly status: number;
  readonly mediaType: string;
  readonly body: unknown;
}

/** Avoids `fetch`, which would normalise the path and reject invalid headers. */
async function send(
  url: string,
  method: string,
  { path, headers, body }: DrawnRequest,
): Promise<FuzzResponse> {
  const answer = await new Promise<IncomingMessage>((resolve, reject) => {
    const signal = AbortSignal.timeout(ANSWER_TIMEOUT_MS);
    httpRequest(url, { method, path, headers, signal }, resolve).on('error', reject).end(body);
  });
  const isZipped = answer.headers['content-encoding'] === 'gzip';
  const bytes = await buffer(isZipped ? answer.pipe(createGunzip()) : answer);
  const [mediaType = ''] = answer.headers['content-type']?.split(';') ?? [];
  const status = answer.statusCode ?? 0;
  if (mediaType.endsWith('msgpack')) return { status, mediaType, body: unpack(bytes) };
  return {
    status,
    mediaType,
    body: mediaType.endsWith('json') ? JSON.parse(bytes.toString()) : undefined,
  };
}

function faultOf(
  operation: Operation,
  { what }: DrawnRequest,
  { status, mediaType, body }: FuzzResponse,
): string | undefined {
  const { detail = '' } = (body ?? {}) as { detail?: string };
  const isAskedFor = status === 504 && /timeoutMs|changed at/u.test(what);
  if (status >= 500 && !isAskedFor) return `${status} ${detail}`;
  if (detail.length > DETAIL_LENGTH_MAX)
    return `${status} with a detail of ${detail.length} characters`;
  // An odd name may lead to another operation.
  if (body === undefined || (what === 'path' && status < 400)) return undefined;
  return operation.schemaError(status, mediaType, body);
}

const nameOf = ({ method, path }: Operation): string => `${method} ${path}`;

/** Favours operations with bodies and parameters. Worker operations are rare, since each starts a process. */
const weightOf = ({ path, requestBody, parameters = [] }: Operation): number =>
  path.includes('/workers')
    ? 1
    : 5 * (1 + parameters.length + (requestBody === undefined ? 0 : 15));

class FuzzRun {
  readonly report: FuzzReport = { statuses: new Map(), unreached: new Set(), longestWaitMs: 0 };
  readonly #server: ServerProcess;
  readonly #api: ApiDriver;
  readonly #valid: ValidRequests;
  readonly #onFinding: FuzzOptions['onFinding'];
  readonly #stallMs: number;
  /** The last two requests: a stall caused by one may only show during the next. */
  #recent: readonly SentRequest[] = [];
  /** The second client's longest wait since {@link #takeWaitMs}. */
  #waitMs = 0;
  #onProbed: (() => void) | undefined;
  #explainedCrashes = 0;

  constructor(server: ServerProcess, { onFinding, stallMs = STALL_MS }: FuzzOptions) {
    this.#server = server;
    this.#api = new ApiDriver(server.url);
    this.#valid = new ValidRequests(this.#api);
    this.#onFinding = onFinding;
    this.#stallMs = stallMs;
  }

  onWait(waitMs: number): void {
    this.report.longestWaitMs = Math.max(this.report.longestWaitMs, waitMs);
    this.#waitMs = Math.max(this.#waitMs, waitMs);
    this.#onProbed?.();
  }

  async run({ seed, requests }: FuzzOptions): Promise<void> {
    const operations = await publishedOperations(this.#server.url);
    await this.#valid.prepare();
    for (const operation of operations) {
      this.report.unreached.add(nameOf(operation));
      await this.#try(
        'at first',
        operation,
        validRequest(operation, await this.#valid.of(operation, false), 'json'),
      );
    }
    const weighted = operations.flatMap((operation) =>
      Array.from({ length: weightOf(operation) }, () => operation),
    );
    for (let next = seed; next < seed + requests && isAlive(this.#server.pid); next += 1) {
      const dice = new Dice(String(next));
      const operation = dice.oneOf(weighted);
      const valid = await this.#valid.of(operation, dice.chance(25));
      await this.#try(`seed ${next}`, operation, drawRequest(dice, operation, valid));
    }
  }

  async #try(label: string, operation: Operation, request: DrawnRequest): Promise<void> {
    const description = `${label}: ${operation.method} ${request.path.slice(0, 100)} (${request.what})`;
    const sent = { description, operation, request };
    this.#recent = [...this.#recent.slice(-1), sent];
    await this.#send(sent);
    if (this.#takeWaitMs() > this.#stallMs) await this.#confirmStall(this.#recent);
  }

  #takeWaitMs(): number {
    const waitMs = this.#waitMs;
    this.#waitMs = 0;
    return waitMs;
  }

  async #confirmStall(suspects: readonly SentRequest[]): Promise<void> {
    let waitMs = 0;
    for (let replay = 0; replay < STALL_REPLAYS; replay += 1) {
      for (const suspect of suspects) await this.#send(suspect);
      await new Promise<void>((resolve) => {
        this.#onProbed = resolve;
      });
      waitMs = this.#takeWaitMs();
      if (waitMs <= this.#stallMs) return;
    }
    const requests = suspects.map(({ description }) => description).join(', or ');
    this.#onFinding(`a stall of ${waitMs.toFixed(0)} ms at ${requests}`);
  }

  async #send({ description, operation, request }: SentRequest): Promise<void> {
    try {
      const answer = await send(this.#server.url, operation.method, request);
      const { status } = answer;
      this.report.statuses.set(status, (this.report.statuses.get(status) ?? 0) + 1);
      if (status < 300) this.report.unreached.delete(nameOf(operation));
      if (status < 300 && operation.path.endsWith('/kill')) this.#explainedCrashes += 1;
      const fault = faultOf(operation, request, answer);
      if (fault !== undefined) this.#onFinding(`${description}: ${fault}`);
      await this.#valid.tidy(operation);
      if (operation.method === 'POST') await this.#countCrashes(description);
    } catch (error) {
      const ended = isAlive(this.#server.pid)
        ? ''
        : `; the server has ended:\n${this.#server.output}`;
      this.#onFinding(`${description}: ${String(error)}${ended}`);
    }
  }

  async #countCrashes(description: string): Promise<void> {
    const { body } = await this.#api.http.get<string>('/metrics');
    const crashes = Number(
      /^stormglass_worker_crashes_total (?<count>\d+)/mu.exec(body)?.groups?.['count'],
    );
    if (crashes <= this.#explainedCrashes) return;
    this.#explainedCrashes = crashes;
    this.#onFinding(`a worker has ended by ${description}`);
  }
}

export async function fuzz(server: ServerProcess, options: FuzzOptions): Promise<FuzzReport> {
  const run = new FuzzRun(server, options);
  const workerData = { url: server.url, pid: server.pid };
  const watch = new Worker(new URL('stall-watch-main.ts', import.meta.url), {
    workerData,
    execArgv: [],
  });
  try {
    await once(watch, 'message');
    watch.on('message', (waitMs: number) => run.onWait(waitMs));
    await run.run(options);
    return run.report;
  } finally {
    await watch.terminate();
  }
}
