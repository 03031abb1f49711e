/**
 * The fuzzer's corpus: a valid request for each operation, and the resources that it needs.
 */
import { hash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { DagBody, TriggerBody } from '@stormglass/client';
import type { ApiDriver } from '../../drivers/api-driver.ts';
import type { Operation } from '../../drivers/published-api.ts';

const source = `export default async (x, cloud) => {
  console.log(x);
  await cloud.put('kept', x ?? null);
  if (x === 'throw') throw new Error('outer', { cause: new AggregateError([new Error('inner')]) });
  return cloud.get('kept');
}`;

/** It has an artifact, and its runs have a recorded response: no request may go to this host. */
const asking = {
  source: `import url from './url'; export default () => fetch(url).catch(String)`,
  files: { 'url.json': '"http://127.0.0.1:1"' },
};

const dag = {
  nodes: [
    { id: 'a', function: 'used' },
    { id: 'b', function: 'used' },
  ],
  edges: [{ from: 'a', to: 'b', parameter: 'x' }],
  consistency: 'causal',
  timeoutMs: 60_000,
  layout: { a: { x: 0, y: 0 } },
} satisfies DagBody;

const triggerAt = (path: string) =>
  ({
    dag: 'used',
    http: {
      method: 'POST',
      path,
      auth: 'none',
      cors: { origins: ['https://shop.example'] },
      idempotencyKey: 'request.body.id',
    },
    arguments: { a: { x: 1 } },
    consistency: 'causal',
    enabled: true,
  }) satisfies TriggerBody;

const BLOB = 'model';

const SECRET = { value: 'open sesame', hosts: ['api.pay.example', '*.chat.example:8443'] };

const LESSON_FILE = new URL('../../../lessons/04-the-lost-passenger.md', import.meta.url);

const LECTURE = '---\nlecture: own\ntitle: Own\n---\n## A\n### B\nText';

const CLASS_BODIES: Readonly<Record<string, object>> = {
  'POST /sign-in/preview': { secret: 'secret' },
  'POST /class/poll': { page: 'a', status: 'aside', step: 1 },
  'POST /class/rounds': { consistency: 'causal', repair: 'none' },
  'PATCH /class/rounds/{id}': { status: 'closed' },
  'PUT /class/rounds/{id}/mine': {},
  'PATCH /me': { name: 'Eva' },
  'POST /invitations': { role: 'follow', title: 'Systems', peopleMax: 10 },
  'PATCH /invitations/{id}': { title: 'Systems', peopleMax: 20 },
  'PATCH /people/{id}': { role: 'edit', name: 'Tern' },
  'PUT /lead': { lesson: { id: 'a-cache-hit', step: 1 } },
  // The parser refuses this text immediately. Playing a lesson is slow, so each route gets a whole one only
  // once.
  'PUT /lessons/{id}': { text: '---\nid: a-cache-hit\n---\n## 1. A step' },
  'POST /lessons': { text: '---\nid: a-cache-hit\n---\n## 1. A step' },
  'PUT /lectures/{id}': { text: LECTURE },
  'POST /lectures': { text: LECTURE },
  'PUT /lessons/{id}/mine': { solution: 'level causal', verdict: 'broken', ways: 1, hints: 0 },
  'POST /questions': { text: 'Which?', answers: ['a', 'b'] },
  'PATCH /questions/{id}': { status: 'shown' },
  'PUT /questions/{id}/mine': { answer: 1, round: 1 },
};

export interface ValidRequest {
  readonly params: Readonly<Record<string, string>>;
  /** The required part of the query, without `?`. */
  readonly query?: string | undefined;
  readonly body?: object | undefined;
  /** A file, in place of `body`. */
  readonly bytes?: string;
}

export class ValidRequests {
  readonly #api: ApiDriver;
  #count = 0;
  #session = '';
  /** The paths that have had a whole lesson. */
  readonly #uploaded = new Set<string>();

  constructor(api: ApiDriver) {
    this.#api = api;
  }

  async prepare(): Promise<void> {
    await this.#api.putFunction('used', source, { memoryMb: 256 });
    await this.#api.putFunction('asking', asking.source, asking);
    await this.#api.putDag('used', dag);
    this.#session = (
      await this.#api.invokeFunction('used', { x: 1 }, { consistency: 'causal' })
    ).session;
  }

  /** Throws for an operation that takes a body and is not known here, so that no new route is left out. */
  async of(operation: Operation, isFailing: boolean): Promise<ValidRequest> {
    if (operation.path.includes('{space}/')) {
      const path = operation.path.replace('/spaces/{space}', '');
      const { params, ...rest } = await this.of({ ...operation, path }, isFailing);
      // The resources are in `main`, so only requests that need none go to another space.
      const isSelfContained =
        (!/\{|api-keys|rollback|move|blob|replays/u.test(path) && rest.query === undefined) ||
        (operation.method === 'PUT' && !/dags|triggers|blobs|holds/u.test(path));
      return { params: { ...params, space: isSelfContained ? 'class' : 'main' }, ...rest };
    }
    if (/\/key(?:\/|$|-replicas$)/u.test(operation.path)) {
      const path = operation.path.endsWith('-replicas')
        ? `${operation.path}/{key}`
        : operation.path.replace('/key', '/keys/{key}');
      const { params, body } = await this.of({ ...operation, path }, isFailing);
      return { params: {}, query: `name=${params['key']}`, body };
    }
    if (operation.path.includes('/blobs/')) {
      const sha256 = hash('sha256', BLOB);
      const sent = { body: BLOB, headers: { 'content-type': 'application/octet-stream' } };
      if (operation.method === 'PUT') return { params: { sha256 }, bytes: BLOB };
      await this.#api.http.request('PUT', `/api/v1/blobs/${sha256}`, sent);
      return { params: { sha256 } };
    }
    if (operation.path.endsWith('/reach')) {
      await this.#api.invokeFunction('used', { x: 1 });
      return { params: {}, query: 'key=kept' };
    }
    this.#count += 1;
    const params = await this.#paramsOf(operation, isFailing);
    if (operation.path.endsWith('/comparison')) {
      const other = await this.#paramsOf(operation, false);
      return { params, query: `with=${other['id']}` };
    }
    if (operation.requestBody === undefined) return { params };
    if (/\/lessons(?:\/\{id\})?$/u.test(operation.path) && !this.#uploaded.has(operation.path)) {
      this.#uploaded.add(operation.path);
      return { params, body: { text: readFileSync(LESSON_FILE, 'utf8') } };
    }
    const body =
      this.#bodies(isFailing)[`${operation.method} ${operation.path.replace('/api/v1', '')}`];
    if (body === undefined)
      throw new Error(`No valid body for ${operation.method} ${operation.path}`);
    return { params, body };
  }

  /** Ends the holds and drains the workers that a request has added. */
  async tidy({ method, path }: Operation): Promise<void> {
    if (method === 'PUT' && path.includes('/holds/'))
      for (const space of ['main', 'class']) await this.#endHolds(space);
    if (method === 'GET' || !path.includes('/workers')) return;
    const { workers } = await this.#api.cluster();
    const surplus = workers.filter(({ state }) => state !== 'draining').slice(2);
    for (const { id } of surplus)
      await this.#api.http.send('DELETE', `/api/v1/cluster/workers/${id}`);
  }

  /** An odd request may have put any DAG or function on hold, and its later calls would get 503. */
  async #endHolds(space: string): Promise<void> {
    const url = `/api/v1/spaces/${space}/holds`;
    const { body } = await this.#api.http.get<{ holds?: { dag?: string; function?: string }[] }>(
      url,
    );
    for (const hold of body.holds ?? []) {
      const name = hold.dag ?? hold.function;
      const kind = hold.dag === undefined ? 'functions' : 'dags';
      await this.#api.http.send(
        'DELETE',
        `${url}/${name === undefined ? 'all' : `${kind}/${name}`}`,
      );
    }
  }

  #bodies(isFailing: boolean): Readonly<Record<string, object>> {
    const x = isFailing ? 'throw' : [1];
    const options = {
      consistency: 'causal',
      session: this.#session,
      store: 'stored',
      trace: 'full',
      timeoutMs: 60_000,
    };
    return {
      'PUT /functions/{name}': {
        source,
        language: 'typescript',
        timeoutMs: 1_000,
        memoryMb: 64,
        parameters: ['x'],
      },
      'POST /blob-lookups': { hashes: [hash('sha256', BLOB)] },
      'PUT /dags/{name}': dag,
      'PUT /cluster/scaling': {
        objective: { p99Ms: 60_000 },
        machinesMin: 1,
        machinesMax: 4,
        isPaused: false,
      },
      'PUT /outbound-hosts': { hosts: SECRET.hosts },
      'PUT /secrets/{name}': SECRET,
      'PUT /triggers/{name}': triggerAt('/changed/{x}'),
      'POST /forget': { keys: ['nobody'], prefixes: ['nobody:'], dryRun: true },
      'POST /tokens': { name: `token${this.#count}`, role: 'read' },
      'POST /api-keys': { name: 'Shop', triggers: [], functions: ['used'] },
      'PATCH /functions/{name}': { name: `renamed${this.#count}` },
      'PATCH /dags/{name}': { name: `renamed${this.#count}` },
      'POST /functions/{name}/invocations': { arguments: { x }, ...options },
      'POST /dags/{name}/invocations': { arguments: { a: { x } }, ...options },
      'POST /dags/{name}/concurrent-invocations': { arguments: { a: { x } }, count: 2 },
      'POST /dags/{name}/publishes/{id}/restore': isFailing ? { newest: '0' } : {},
      'POST /invocations/cancel': { ids: ['unknown'], status: 'suspended' },
      'POST /invocations/move': { dag: 'used', renamed: { a: 'b' }, dryRun: isFailing },
      'PATCH /invocations/{id}': { pinned: isFailing },
      'POST /invocations/{id}/resume': { node: 'w', value: { list: [1] } },
      'POST /dags/{name}/resume': { name: this.#count, node: 'w', value: { list: [1] } },
      'PUT /keys/{key}': { value: { list: [1] } },
      'PUT /key-replicas/{key}': { count: 1 },
      'PUT /spaces/{space}': { title: 'Team', people: [] },
      'POST /copies': { from: { space: 'main', dag: 'used' }, name: 'copy', data: true },
      'POST /bundles': {
        stormglass: 1,
        functions: [{ name: 'bundled', source, language: 'typescript' }],
        dags: [{ name: 'bundled', nodes: [{ id: 'a', function: 'bundled' }] }],
        triggers: [
          {
            name: 'bundled',
            dag: 'bundled',
            schedule: { cron: '@yearly' },
            arguments: { a: { x: 1 } },
          },
        ],
        data: [{ key: 'bundled', kind: 'set', value: [1] }],
        onConflict: 'replace',
      },
      'PUT /indexes/{name}': { prefix: 'kept', fields: ['a.b', '$value'] },
      'POST /query': { prefix: 'k', where: { $key: { gte: 'kept' } }, order: 'desc', limit: 2 },
      'POST /count': { prefix: 'k', where: { $key: { lt: 'l' } }, limit: 2 },
      'POST /key-summaries': { keys: ['kept', 'absent'] },
      'POST /key-lookups': { keys: [{ key: 'kept' }, { key: 'kept', etag: 'replaced' }] },
      'POST /replays': { of: ['dags/used'], last: 2 },
      'POST /examples/{id}/install': { restoreKeys: true },
      'POST /sign-in': { secret: 'secret', name: 'Kim' },
      ...CLASS_BODIES,
    };
  }

  async #paramsOf(
    { method, path }: Operation,
    isFailing: boolean,
  ): Promise<Record<string, string>> {
    const api = this.#api;
    const [collection] = path.split('/').slice(3);
    if (path.endsWith('{name}/resume')) {
      await api.http.putDag('named', { runName: 'w.question', nodes: [{ id: 'w', wait: {} }] });
      await api.http.invokeDag('named', { w: { question: this.#count } });
      return { name: 'named' };
    }
    if (path.endsWith('/resume')) {
      await api.http.putDag('waiting', { nodes: [{ id: 'w', wait: {} }], edges: [] });
      return { id: (await api.http.invokeDag('waiting', {})).body.invocation };
    }
    if (path.endsWith('/rollback')) {
      await api.http.putDag('deployed', dag);
      const dags = [{ ...dag, name: 'deployed', timeoutMs: 1_000 }];
      const deploy = { stormglass: 1, dags, deploy: true, onConflict: 'replace' };
      await api.http.send('POST', '/api/v1/bundles', deploy);
    }
    if (!path.includes('{')) return {};
    if (path.includes('/publishes/{id}')) return { name: 'used', id: '1' };
    if (path.endsWith('/artifact')) return { name: 'asking' };
    if (path.endsWith('/groups/{group}')) {
      await api.http.invokeFunction('used', { x: 'throw' });
      const found = await api.http.get<{ groups?: { id: string }[] }>('/api/v1/invocations/groups');
      return { group: found.body.groups?.[0]?.id ?? 'none' };
    }
    if (path.endsWith('/{request}'))
      return { id: (await api.invokeFunction('asking')).invocation, request: '1' };
    switch (collection) {
      case 'spaces':
        await api.http.send('PUT', '/api/v1/spaces/team', {});
        return { space: 'team' };
      case 'indexes':
        await api.http.send('PUT', '/api/v1/indexes/changed', {
          prefix: 'kept',
          fields: ['a.b', '$value'],
        });
        return { name: 'changed' };
      case 'key-replicas':
      case 'keys':
        if (
          method !== 'GET' ||
          isFailing ||
          (await api.http.get('/api/v1/keys/kept')).status !== 200
        )
          await api.putKey('kept', 1);
        return { key: 'kept' };
      case 'invocations': {
        const run = isFailing
          ? api.http.invokeFunction('used', { x: 'throw' })
          : api.http.invokeDag('used', { a: { x: 1 } });
        return { id: (await run).body.invocation };
      }
      case 'cluster':
        if (path.includes('/machines')) return { id: 'm1' };
        return {
          id: (await api.http.send<{ id: string }>('POST', '/api/v1/cluster/workers')).body.id,
        };
      case 'api-keys':
      case 'invitations':
      case 'questions': {
        const made = await api.http.send<{ id?: string }>(
          'POST',
          `/api/v1/${collection}`,
          CLASS_BODIES[`POST /${collection}`],
        );
        return { id: made.body.id ?? 'none' };
      }
      case 'tokens':
        await api.http.send('POST', '/api/v1/tokens', { name: 'changed', role: 'read' });
        return { name: 'changed' };
      case 'triggers':
        await api.http.send('PUT', '/api/v1/triggers/changed', triggerAt('/changed/{x}'));
        return { name: 'changed' };
      case 'secrets':
        await api.http.send('PUT', '/api/v1/secrets/changed', SECRET);
        return { name: 'changed' };
      case 'class': {
        // A tap needs an open round, and an earlier request may have closed the last one.
        if (!path.endsWith('/rounds/{id}/mine')) return { id: '1' };
        const opened = await api.http.send<{ round?: number }>('POST', '/api/v1/class/rounds', {});
        return { id: String(opened.body.round ?? 1) };
      }
      case 'holds':
        return { name: 'used' };
      case 'people':
        return { id: 'none' };
      case 'lessons':
        return { id: 'a-cache-hit' };
      case 'lectures':
        await api.http.send('PUT', '/api/v1/lectures/own', { text: LECTURE });
        return { id: 'own' };
      case 'examples':
        return { id: 'composition' };
      default:
        if (method === 'GET' || method === 'POST') return { name: 'used', version: '1' };
        await (collection === 'dags'
          ? api.http.putDag('changed', dag)
          : api.http.putFunction('changed', source));
        return { name: 'changed' };
    }
  }
}
