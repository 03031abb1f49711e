/**
 * A table of the members of `cloud`, the API that functions call. The bridge and the editor derive their
 * names and types from it, and a test checks docs/reference/cloud.md against it.
 * docs/internals/recipes.md explains how to add a method.
 */

export interface CloudMember {
  /**
   * The type as TypeScript prints it after the name: a method's overloads, one per line, or `: ` and a type.
   */
  readonly type: string;
  readonly description: string;
  /** Code from the member's example in docs/reference/cloud.md, which a test runs. */
  readonly example: string;
}

export const cloudMembers = {
  get: {
    type: '(key: string, options?: { shared?: boolean }): Promise<Value | undefined>\n(keys: string[], options?: { shared?: boolean }): Promise<(Value | undefined)[]>',
    description:
      'The value at this session’s consistency level, or undefined when absent. A list of keys is read in one round trip. With shared, the run promises not to write the key, so runs that read it before a request do not wait for each other.',
    example: "await cloud.get(['price:tea', 'price:milk'])",
  },
  siblings: {
    type: '(key: string): Promise<Value[]>',
    description: 'Every concurrent value of a key; one element when there is no conflict.',
    example: "await cloud.siblings('cart:ann')",
  },
  list: {
    type: '(prefix?: string, options?: { after?: string, limit?: number }): Promise<string[]>',
    description:
      'The names of the keys with this prefix, in order: those in the store, with this session’s own writes. Without options it gives all, and throws beyond 10,000. For pages, state a limit of at most 1,000, and pass the last key as after.',
    example: "await cloud.list('fruit:', { limit: 2 })",
  },
  query: {
    type: "(query: { index?: string, prefix?: string, where?: Record<string, Value>, order?: 'asc' | 'desc', limit?: number, cursor?: string }): Promise<{ rows: { key: string, value: Value, expiresAt?: string }[], cursor?: string }>",
    description:
      'Keys and their values in the order of an index, or of their names under a prefix. The ' +
      'where option gives values for the leading fields, and gt, gte, lt or lte for the next ' +
      'field. Each row counts as a read. Without limit and cursor it gives all rows, and ' +
      'throws beyond 10,000 or 8 MB. A page has at most 1,000 rows, and a cursor if more follow.',
    example:
      "await cloud.query({ prefix: 'log:', where: { $key: { gt: 'log:2026' } }, order: 'desc' })",
  },
  count: {
    type: '(query: { index?: string, prefix?: string, where?: Record<string, Value>, limit?: number }): Promise<number>',
    description:
      'Counts the rows that a query would return, including this session’s own writes. It ' +
      'scans every row that it counts, and stops at limit.',
    example: "await cloud.count({ prefix: 'seat:' })",
  },
  put: {
    type: '(key: string, value: Value, options?: { ttlMs?: number }): Promise<void>',
    description:
      'Writes a value. This session sees it immediately, and others see it when the ' +
      'invocation commits. At the causal levels it replaces the version that this session ' +
      'read, or else the cached version; concurrent writes are kept beside it. With ttlMs, ' +
      'this version is deleted after that many milliseconds.',
    example: "await cloud.put('user:ann', { city: 'Oslo' })",
  },
  update: {
    type: '(key: string, change: (value: Value | undefined) => Value, options?: { ttlMs?: number, keepTtl?: boolean }): Promise<Value>',
    description:
      'Puts change(value) and returns it. No update is lost, at any level: if the key has changed by the commit, the run starts again. The new value expires when the old one would have, unless you pass ttlMs, or keepTtl: false.',
    example: "await cloud.update('visits', (count = 0) => count + 1)",
  },
  putIfAbsent: {
    type: '(key: string, value: Value, options?: { ttlMs?: number }): Promise<boolean>',
    description:
      'Writes the value only if the key has no value. Exactly one of the callers gets true, ' +
      'at any level.',
    example: "await cloud.putIfAbsent('name:ann', { id: 7 })",
  },
  expiresAt: {
    type: '(key: string): Promise<string | undefined>',
    description:
      'The expiry time of the key’s value, in ISO 8601; undefined if it never expires or is ' +
      'absent. This counts as a read of the key.',
    example: "await cloud.expiresAt('session:ann')",
  },
  merge: {
    type: '(key: string, lattice: Lattice): Promise<void>',
    description:
      'Joins a lattice value into a key without reading it first. Create the value with ' +
      'cloud.lattice.',
    example: "await cloud.merge('following:ann', cloud.lattice.set(['ben']))",
  },
  delete: {
    type: '(key: string): Promise<void>',
    description: 'Writes a tombstone, ordered like any other write.',
    example: "await cloud.delete('draft:ann')",
  },
  flush: {
    type: '(): Promise<void>',
    description: 'Commits what this session has written so far.',
    example: 'await cloud.flush()',
  },
  commit: {
    type: '(): Promise<void>',
    description:
      'Validates and commits everything the run has done so far, and releases its locks. ' +
      'After that the run never restarts. Only for a function that is called alone, or the ' +
      'only sink of a DAG.',
    example: 'await cloud.commit()',
  },
  lattice: {
    type: ': { counter, set, map, max }',
    description: 'Constructors for lattice values, which merge without conflicts.',
    example: "await cloud.merge('likes', cloud.lattice.counter(1))",
  },
  invoke: {
    type: '(name: string, values?: Record<string, Value | undefined>): Promise<Value | undefined>',
    description:
      'Calls the function of this name, or else the DAG, in this session, with values by parameter. If it fails, its writes are dropped and its error is thrown here.',
    example: 'await cloud.invoke(name, { n: n - 1 })',
  },
  start: {
    type: '(name: string, values?: Record<string, Value | undefined>, options?: { at?: string }): Promise<string>',
    description:
      'Starts the function of this name, or else the DAG, as a separate run, and returns its ' +
      'id. The run starts once, and only if this call’s writes commit. Set at to an ISO 8601 ' +
      'time to delay the start.',
    example: 'await cloud.start(name, { reminder: true }, { at })',
  },
  resume: {
    type: '(id: string | { dag: string; name: string | number }, node: string, value?: Value): Promise<void>',
    description:
      'Resumes a wait of the run with this id or name. This happens once, and only if this ' +
      'call’s writes commit. A value that arrives before the wait begins is kept. If the run ' +
      'does not exist or it is too late, this run logs a warning.',
    example: "await cloud.resume({ dag: 'orders', name: 1042 }, 'paid', { ok: true })",
  },
  cancel: {
    type: '(id: string | { dag: string; name: string | number }, options?: { failed?: boolean }): Promise<void>',
    description:
      'Cancels the run with this id, or all runs with this name, only if this call’s writes ' +
      'commit. With `failed`, it also cancels a failed run, so that its onFailure handler ' +
      'starts. If the run does not exist or it is too late, this run logs a warning.',
    example: 'await cloud.cancel(reminder)',
  },
  resumeUrl: {
    type: '(node: string): Promise<string>',
    description:
      'A signed link to a wait of this function’s DAG, the same in every attempt. A GET shows the question, and a POST resumes the run with its body.',
    example: "await cloud.resumeUrl('approve')",
  },
  watch: {
    type: '(keys: string | string[]): Promise<void>',
    description:
      'At an endpoint with stream, keeps the connection open after the run, and sends each key’s newest value whenever it changes. The run must end without a result. At most 100 keys.',
    example: 'await cloud.watch([`room:${room}`])',
  },
  id: {
    type: ': string',
    description: 'This invocation’s address, unique for each call of a function.',
    example: "await cloud.send(cloud.id, 'a note to myself')",
  },
  invocation: {
    type: ': { id: string, node: string, attempt: number, retry: number, startedAt: string, key: string }',
    description:
      'The run and the node of this call. key is an idempotency key for other services: each ' +
      'node, item and round has its own, which stays the same in every attempt and retry.',
    example: 'const { id, attempt } = cloud.invocation',
  },
  send: {
    type: '(id: string, message: Value): Promise<void>',
    description: 'Sends a message to another running function.',
    example: 'await cloud.send(address, 21)',
  },
  recv: {
    type: '(options?: { timeoutMs: number }): Promise<{ from: string, message: Value } | undefined>',
    description: 'The next message to this function, or undefined at the timeout.',
    example: 'const { from, message } = await cloud.recv()',
  },
  sleep: {
    type: '(ms: number): Promise<void>',
    description: 'Pauses the function. The pause counts towards its timeout.',
    example: 'await cloud.sleep(100)',
  },
  signal: {
    type: ': AbortSignal',
    description:
      'Aborts when the caller of an endpoint with stream hangs up, or the run is cancelled. ' +
      'Pass it to fetch. If the abort is not caught, a run that has not sent a chunk yet is ' +
      'cancelled, and any other run commits.',
    example: 'cloud.signal.aborted',
  },
  secret: {
    type: '(name: string): string',
    description:
      'The placeholder of a secret. The server puts the value in its place in a request to one of the secret’s hosts. A readable secret gives its value.',
    example: "cloud.secret('PAY')",
  },
  hmac: {
    type: '(name: string, data: string | ArrayBuffer | ArrayBufferView, options?: { algorithm?: string; keyEncoding?: string; encoding?: string }): Promise<string>',
    description: 'An HMAC with the value of a secret as the key; by default SHA-256, in hex.',
    example: "await cloud.hmac('HOOK', text)",
  },
  log: {
    type: '(...values: unknown[]): void',
    description: 'Appears in the trace and in the list of events. So does console.log.',
    example: "cloud.log('order', { items: 2 })",
  },
} as const satisfies Record<string, CloudMember>;

/** The members of `cloud.lattice`. */
export const latticeMembers = {
  counter: {
    type: '(amount: number): Lattice',
    description: 'Adds to a counter; concurrent additions all count.',
    example: "await cloud.merge('stock:tea', cloud.lattice.counter(-3))",
  },
  set: {
    type: '(items: Value[]): Lattice',
    description: 'Adds items to a set; concurrent additions are all kept.',
    example: "await cloud.merge('tags', cloud.lattice.set(['wind', 'rain']))",
  },
  map: {
    type: '(fields: Record<string, Value>): Lattice',
    description: 'Sets fields of a map; different fields never conflict.',
    example: "await cloud.merge('seats', cloud.lattice.map({ a1: 'ann', a2: 'ben' }))",
  },
  max: {
    type: '(value: number): Lattice',
    description: 'Keeps the largest value ever joined.',
    example: "await cloud.merge('high-score', cloud.lattice.max(120))",
  },
} as const satisfies Record<string, CloudMember>;

export const isMethod = ({ type }: CloudMember): boolean => type.startsWith('(');
