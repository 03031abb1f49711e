// `Cloud` is declared by the stormglass.d.ts that `stormglass init` writes.

type Values = Record<string, Cloud.Value>;
/** As a method, so that a mock may declare the values that it expects. */
type Mock = { call(values: Values, cloud: Cloud): unknown }['call'];
type Level =
  | 'lww'
  | 'repeatable-read'
  | 'single-key-causal'
  | 'multi-key-causal'
  | 'causal'
  | 'causal-cut'
  | 'serializable';

/** A function gets only the placeholder of a secret that is not `readable`. */
export interface TestSecret {
  value: string;
  readable?: boolean;
}

/** For `keys`: `{ stock: lattice.counter(3) }`. */
export const lattice: Cloud.Lattices;

export interface TestCloudOptions {
  /** The values that the keys have at first, also those of `lattice`. */
  keys?: Values;
  /** For `cloud.secret` and `cloud.hmac`. A plain text is a readable secret. */
  secrets?: Record<string, string | TestSecret>;
  /** For `cloud.query` and `cloud.count`, by name: what the files of `indexes/` have. */
  indexes?: Record<string, { prefix: string; fields: readonly string[] }>;
  /** The functions of `cloud.invoke`. Each gets its values by name, and a `cloud` over the same keys. */
  functions?: Record<string, Mock>;
  /** Takes each `cloud.start`, except those of an invoked function that throws. None is run. */
  started?: { id: string; name: string; values: Values; at?: string }[];
  /** Take each `cloud.resume`, and the id or address of each `cloud.cancel`, in the same way. */
  resumed?: { id: string | { dag: string; name: string }; node: string; value: Cloud.Value }[];
  cancelled?: (string | { dag: string; name: string })[];
  /** Takes the keys of each `cloud.watch`, in the same way. */
  watched?: string[];
  /** Becomes `cloud.signal`. Abort it to play a caller who hangs up. */
  signal?: AbortSignal;
  /** Takes the lines of `cloud.log`, which otherwise go to standard error. */
  log?: (level: string, text: string) => void;
  /** The level whose refusals apply; `serializable` by default. */
  consistency?: Level;
  /** An earlier cloud. This one is the next call, with the same keys and options. */
  after?: Cloud;
  /** By default each cloud has an `id` of its own. `key` follows from `id` and `node`. */
  invocation?: Partial<Cloud['invocation']>;
}

/** The `cloud` of one call, with keys in memory. It checks requests and joins lattices as a server does. */
export function testCloud(options?: TestCloudOptions): Cloud;

export interface TestFolderOptions {
  /** The values that the keys have at first, also those of `lattice`. */
  keys?: Values;
  /** As on a server, a plain text is not readable. `fetch` below gets the values. */
  secrets?: Record<string, string | TestSecret>;
  /** Wins over the `env` of stormglass.json, for all functions. */
  env?: Record<string, string>;
  /** Mocks in place of the folder's functions of these names. Each gets its values by name. */
  functions?: Record<string, Mock>;
  /** Answers every request. If it throws, the connection has broken. Without it, all are refused. */
  fetch?: (request: Request) => Response | Promise<Response>;
  /** The time at which the clock starts; by default the real one. */
  now?: Date | string | number;
  /** The names of the triggers that start runs by themselves, or `false` for none. Endpoints always answer. */
  triggers?: boolean | readonly string[];
  /** Takes each log line of each run. */
  log?: (level: string, text: string) => void;
}

/** A run at one moment, with the fields of `GET /invocations/{id}`. */
export interface TestRun {
  id: string;
  dag?: string;
  function?: string;
  status: 'running' | 'suspended' | 'succeeded' | 'failed' | 'cancelled';
  arguments?: Values;
  result?: Cloud.Value;
  results?: Values;
  /** `error` in it is the one that a function has thrown. */
  error?: {
    type: string;
    detail: string;
    node?: string;
    error?: { name: string; message: string; stack: string; code?: string };
  };
  waits?: { node: string; prompt?: string; question?: Cloud.Value; until: string }[];
  /** While the run waits for one of its `limits`. */
  heldBy?: { limit: number; key?: string };
  attempts: number;
  /** The value at `runName`. */
  name?: string;
  trigger?: string;
  startedBy?: string;
  retryOf?: string;
  retriedBy?: string;
  handledBy?: string;
  /** The path of each node, item and round that has begun, once for each time, as in the trace. */
  calls: string[];
  logs: string[];
  /** The keys of `cloud.watch`, if the run has called it and succeeded. */
  watched?: string[];
}

/**
 * Each method resolves once every run has ended, is suspended or waits for a limit. A failed run is a result.
 * A refused request rejects with an error whose `code` is the problem's type.
 */
export interface TestFolder {
  /** The clock that functions, waits, schedules and expiries go by. */
  readonly now: Date;
  /** Runs a function, else a DAG, with values by parameter or open port. `dags/NAME` chooses the DAG. */
  run(
    name: string,
    values?: Values,
    options?: { mockResults?: Values; consistency?: Level },
  ): Promise<TestRun>;
  resume(
    run: TestRun | string | { dag: string; name: string | number },
    node: string,
    value?: Cloud.Value,
  ): Promise<TestRun>;
  cancel(run: TestRun | string): Promise<TestRun>;
  /** Resolves to the retry of a DAG's failed or cancelled run. */
  retry(
    run: TestRun | string,
    options?: { renamed?: Record<string, string | null> },
  ): Promise<TestRun>;
  /** No run of this function or DAG begins until `unhold`. Without a name, none at all. */
  hold(name?: string): Promise<void>;
  unhold(name?: string): Promise<void>;
  /** Sends a request to an endpoint, as `fetch` would. A path such as `/orders` is enough. */
  request(input: string | URL | Request, init?: RequestInit): Promise<Response>;
  /** The secret of an API key that lists every endpoint of the folder. */
  readonly apiKey: string;
  /** Moves the clock. All that falls due on the way happens at its time. */
  advance(ms: number): Promise<void>;
  /** The run as it is now. */
  find(run: TestRun | string): Promise<TestRun>;
  /** All runs, or those of one function or DAG, oldest first. */
  runs(name?: string): Promise<TestRun[]>;
  get<T = Cloud.Value>(key: string): Promise<T | undefined>;
  /** Replaces the value, also with one of `lattice`. `undefined` deletes it. */
  put(key: string, value: Cloud.Value): Promise<void>;
  list(prefix?: string): Promise<string[]>;
}

/** Deploys the folder, by default the current one, to a server in memory. Rejects if a deploy would. */
export function testFolder(folder?: string | URL, options?: TestFolderOptions): Promise<TestFolder>;
export function testFolder(options: TestFolderOptions): Promise<TestFolder>;
