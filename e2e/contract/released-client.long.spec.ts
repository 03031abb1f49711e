/**
 * The released clients of contracts 11 and 16 refuse values that they do not know. Their schemas are those of
 * the OpenAPI documents that their servers published, which are recorded and never regenerated.
 */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { listExamples, unwrap } from '@stormglass/client';
import {
  condition,
  invocationStatus,
  isMachineChange,
  releasedValues,
  versionOfKind,
} from '@stormglass/contract';
import { allLevels } from '@stormglass/core';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { ApiDriver } from '../drivers/api-driver.ts';
import { expect, test } from '../fixtures/contract-fixture.ts';
import { RawStream } from '../drivers/raw-stream.ts';
import { type JsonSchema, incompatibilities } from './schema-incompatibilities.ts';

interface Operation {
  parameters?: { name: string }[];
  responses: Record<string, { content?: Record<string, { schema: JsonSchema }> }>;
  'x-websocket'?: { down: JsonSchema };
}
interface Document {
  paths: Record<string, Record<string, Operation>>;
  components: { schemas: { Problem: JsonSchema } };
}

const FRAMES = 'frames of the live stream';

/** The schema of everything that a server sends, by name. */
function answersOf(text: string, isLeftOut = (_value: unknown) => false): Map<string, JsonSchema> {
  // The client drops fields that it does not know.
  const { paths, components }: Document = JSON.parse(text, (name, value) => {
    if (name === 'enum' && Array.isArray(value)) return value.filter((one) => !isLeftOut(one));
    return name === 'additionalProperties' && value === false ? undefined : value;
  });
  const answers = new Map([['problems', components.schemas.Problem]]);
  for (const [path, methods] of Object.entries(paths)) {
    for (const [method, operation] of Object.entries(methods)) {
      if (operation['x-websocket']) answers.set(FRAMES, operation['x-websocket'].down);
      for (const [status, { content }] of Object.entries(operation.responses)) {
        const schema = content?.['application/json']?.schema;
        if (schema && !schema.$ref) answers.set(`${method} ${path} ${status}`, schema);
      }
    }
  }
  return answers;
}

function recorded(contract: number) {
  const file = new URL(`recorded-data/openapi-contract-${contract}.json.gz`, import.meta.url);
  return answersOf(String(gunzipSync(readFileSync(file))));
}

const contract11 = recorded(11);
const contract16 = recorded(16);

/** Likewise, they leave out DAGs with a node that has no function or an edge that has no parameter. */
const isFlowShape = ({ required = [] }: JsonSchema): boolean =>
  ['id,dag', 'id,wait', 'from,to'].includes(required.join());

/** The values that lists and the status leave out for a request that names no version. */
const newerValues = new Set<unknown>([
  ...invocationStatus.shape.status.options,
  ...allLevels,
  ...condition.shape.type.options,
  'python',
]).difference(new Set(Object.values(releasedValues).flat()));

/**
 * An answer about one run, function, DAG or trigger is always whole: only who uses a feature meets its
 * values there.
 */
const ABOUT_ONE = /\/(?:(?:dags|functions|triggers)\/\{name\}|invocations\/\{id\})/u;

function mayHaveNewerValues({ paths }: Document, answer: string): boolean {
  const [method = '', path = ''] = answer.split(' ');
  const { parameters = [] } = paths[path]?.[method] ?? {};
  return ABOUT_ONE.test(path) || parameters.some(({ name }) => name === 'Stormglass-Contract');
}

/**
 * Contract 16 promised these to everybody, so a client of 11 refuses a status that has one
 * (docs/reference/events.md#versions).
 */
const ENGINE_CONDITIONS = ['engine-unreachable', 'engine-not-replicated', 'machine-unreachable'];

/** The stream withholds these changes from a viewer of 11. */
const isWithheldFrom11 = (value: unknown) =>
  isMachineChange(String(value)) || value === 'compacted';

for (const { contract, released, exceptions } of [
  { contract: 11, released: contract11, exceptions: ENGINE_CONDITIONS },
  { contract: 16, released: contract16, exceptions: [] },
]) {
  test(`whatever the server may send to a client of contract ${contract} fits its schemas`, async ({
    server,
  }) => {
    const text = await (await fetch(`${server.url}/openapi.json`)).text();
    const document = JSON.parse(text);
    const isExcepted = (value: unknown) =>
      exceptions.includes(String(value)) || (contract === 11 && isWithheldFrom11(value));
    const whole = answersOf(text, isExcepted);
    // The stream withholds the start of a serializable run from viewers before 18.
    const frames = answersOf(text, (value) => isExcepted(value) || value === 'serializable');
    whole.set(FRAMES, frames.get(FRAMES)!);
    const filtered = answersOf(text, (value) => isExcepted(value) || newerValues.has(value));
    const isNewerEvent = ({ properties }: JsonSchema) =>
      Object.entries(versionOfKind).some(
        ([kind, version]) => version > contract && properties?.['kind']?.const === kind,
      ) ||
      // These frames only answer `watch-traffic` and a `follow` with `rounds`, which neither client sends.
      ['traffic', 'rounds'].includes(String(properties?.['type']?.const)) ||
      (contract === 11 && ['replicas', 'machines'].includes(String(properties?.['type']?.const)));
    expect(released.size).toBeGreaterThan(50);
    expect(
      [...released].flatMap(([name, schema]) => {
        // A bundle is whole too, since it would else lose work.
        const mayHaveFlows =
          mayHaveNewerValues(document, name) || /\/(?:bundle|export) /u.test(name);
        const now = (mayHaveFlows ? filtered : whole).get(name);
        const isWithheld = (branch: JsonSchema) =>
          isNewerEvent(branch) || (mayHaveFlows && isFlowShape(branch));
        return now === undefined
          ? [`${name} is gone`]
          : incompatibilities(now, schema, name, isWithheld);
      }),
    ).toEqual([]);
  });
}

test('the comparison of schemas sees a new value, kind or type, and a field that may be missing', () => {
  const frames = contract11.get(FRAMES)!;
  const changed = (from: string, to: string) =>
    incompatibilities(
      JSON.parse(JSON.stringify(frames).replace(from, to)),
      frames,
      '',
      () => false,
    );
  expect(changed('"worker-joined"', '"worker-joined","machine-joined"')).toHaveLength(1);
  expect(changed('"const":"plan.made"', '"const":"flow.rested"')).toHaveLength(1);
  expect(changed('"oldest":{"type":"number"}', '"oldest":{"type":"string"}')).toHaveLength(1);
  expect(changed('"oldest","protocol"', '"protocol"')).toHaveLength(1);
  expect(changed('"oldest":{', '"added":{"type":"string"},"oldest":{')).toEqual([]);
});

test('the examples at every level give only released frames, traces and lists', async ({
  ownServer,
}) => {
  const api = new ApiDriver(ownServer.url);
  const ajv = new Ajv2020({ strict: false });
  const fits = (released: Map<string, JsonSchema>, name: string, body: unknown) =>
    ajv.validate(released.get(name)!, body);
  using stream = await RawStream.open(api.url);
  stream.subscribe({ since: 0 });
  const TRACE = 'get /api/v1/invocations/{id}/trace 200';
  const refusedBy11 = new Set();
  let last = '';
  // The election needs Python, and has a test of its own.
  const examples = (await unwrap(listExamples(api.client))).filter(({ id }) => id !== 'election');
  for (const example of examples) {
    const { dag } = await api.installExample(example.id);
    for (const consistency of releasedValues.consistency) {
      last = (await api.invokeDag(dag, example.arguments, { consistency })).invocation;
      await api.settled(last);
      const { body } = await api.http.get(`/api/v1/invocations/${last}/trace?with=keys`);
      expect(fits(contract16, TRACE, body), `the trace of ${dag}`).toBe(example.id !== 'order');
      if (!fits(contract11, TRACE, body)) refusedBy11.add(example.id);
    }
  }
  // Gossip itself calls `cloud.list`, and the order is a flow. An answer about one run is whole.
  expect([...refusedBy11]).toEqual(['order', 'gossip']);
  await api.putFunction('visit', `export default (cloud) => cloud.update('n', (n = 0) => n + 1)`);
  const nodes = [{ id: 'visit', function: 'visit' }];
  await api.putDag('visits', { nodes, edges: [], consistency: 'serializable' });
  const visits = await Promise.all(Array.from({ length: 8 }, () => api.invokeDag('visits', {})));
  expect(new Set(visits.map(({ result }) => result)).size).toBe(8);
  last = (await api.invokeFunction('visit', {})).invocation;
  await stream.untilEvent(
    'the end of the last run',
    ({ kind, invocation }) => kind === 'invocation.finished' && invocation === last,
  );
  stream.subscribe({ image: true });
  await stream.until('the image', ({ frames }) => frames.some(({ type }) => type === 'image'));
  expect(stream.frames.filter((frame) => !fits(contract11, FRAMES, frame))).toEqual([]);
  const lists = [
    'invocations',
    'invocations/latest',
    'dags',
    'functions',
    'keys',
    'examples',
    'cluster',
  ];
  for (const path of [...lists.map((list) => `/api/v1/${list}`), '/readyz']) {
    const body = await (await fetch(api.url + path)).json();
    const name = `get ${path} 200`;
    expect(fits(contract16, name, body), path).toBe(true);
    if (contract11.has(name)) expect(fits(contract11, name, body), path).toBe(true);
  }
});
