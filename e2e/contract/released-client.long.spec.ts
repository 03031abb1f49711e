/**
 * The released client of contract 11 refuses kinds, frames and values that it does not know. Its schemas
 * are those of the OpenAPI document that its server published, which is recorded and never made anew.
 */
import { readFileSync } from 'node:fs';
import { gunzipSync } from 'node:zlib';
import { listExamples, unwrap } from '@stormglass/client';
import { CONTRACT_VERSION_UNNAMED, isMachineChange, versionOfKind } from '@stormglass/contract';
import { consistencyLevels } from '@stormglass/core';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { ApiDriver } from '../api-driver.ts';
import { expect, test } from '../contract-fixture.ts';
import { RawStream } from '../raw-stream.ts';
import { type JsonSchema, misfits } from './schema-misfits.ts';

interface Operation {
  responses: Record<string, { content?: Record<string, { schema: JsonSchema }> }>;
  'x-websocket'?: { down: JsonSchema };
}
interface Document {
  paths: Record<string, Record<string, Operation>>;
  components: { schemas: { Problem: JsonSchema } };
}

const FRAMES = 'frames of the live stream';
const recording = new URL('recorded-data/openapi-contract-11.json.gz', import.meta.url);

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

const released = answersOf(String(gunzipSync(readFileSync(recording))));

const newerKinds = new Set<unknown>(
  Object.entries(versionOfKind).flatMap(([kind, version]) =>
    version > CONTRACT_VERSION_UNNAMED ? [kind] : [],
  ),
);

/**
 * The values that only a cluster on an engine sends. Its stream withholds the changes from older viewers. Its
 * conditions are not withheld, so a released client refuses a status that has one (docs/events.md#versions).
 */
const needsEngine = (value: unknown): boolean =>
  isMachineChange(String(value)) ||
  // A single server sends this one too, and withholds it likewise.
  value === 'compacted' ||
  ['engine-unreachable', 'engine-not-replicated', 'machine-unreachable'].includes(String(value));

test('whatever a single server may send fits the released schemas, except events of newer kinds', async ({
  server,
}) => {
  const current = answersOf(await (await fetch(`${server.url}/openapi.json`)).text(), needsEngine);
  // The stream also withholds a plan with one of the newer actions.
  const isNewerEvent = ({ properties }: JsonSchema) =>
    newerKinds.has(properties?.['kind']?.const) ||
    ['replicas', 'machines'].includes(String(properties?.['type']?.const));
  expect(released.size).toBeGreaterThan(50);
  expect(
    [...released].flatMap(([name, schema]) => {
      const now = current.get(name);
      return now === undefined ? [`${name} is gone`] : misfits(now, schema, name, isNewerEvent);
    }),
  ).toEqual([]);
});

test('the comparison of schemas sees a new value, kind or type, and a field that may be missing', () => {
  const frames = released.get(FRAMES)!;
  const changed = (from: string, to: string) =>
    misfits(JSON.parse(JSON.stringify(frames).replace(from, to)), frames, '', () => false);
  expect(changed('"worker-joined"', '"worker-joined","machine-joined"')).toHaveLength(1);
  expect(changed('"const":"plan.made"', '"const":"flow.rested"')).toHaveLength(1);
  expect(changed('"oldest":{"type":"number"}', '"oldest":{"type":"string"}')).toHaveLength(1);
  expect(changed('"oldest","protocol"', '"protocol"')).toHaveLength(1);
  expect(changed('"oldest":{', '"added":{"type":"string"},"oldest":{')).toEqual([]);
});

test('the examples at every level give only released frames and traces', async ({ ownServer }) => {
  const api = new ApiDriver(ownServer.url);
  const ajv = new Ajv2020({ strict: false });
  const refused = (name: string, bodies: readonly unknown[]) => {
    const fits = ajv.compile(released.get(name)!);
    return bodies.filter((body) => !fits(body));
  };
  using stream = await RawStream.open(api.url);
  stream.subscribe({ since: 0 });
  const traces = [];
  let last = '';
  for (const example of await unwrap(listExamples(api.client))) {
    const { dag } = await api.installExample(example.id);
    for (const consistency of consistencyLevels) {
      last = (await api.invokeDag(dag, example.arguments, { consistency })).invocation;
      // Gossip calls `cloud.list`, which came after that client, and a trace is never filtered.
      const { body } = await api.http.get(`/api/v1/invocations/${last}/trace?with=keys`);
      traces.push({ ...body, events: body.events.filter(({ kind }) => kind !== 'keys.listed') });
    }
  }
  await stream.untilEvent(
    'the end of the last run',
    ({ kind, invocation }) => kind === 'invocation.finished' && invocation === last,
  );
  stream.subscribe({ image: true });
  await stream.until('the image', ({ frames }) => frames.some(({ type }) => type === 'image'));
  expect(refused(FRAMES, stream.frames)).toEqual([]);
  expect(refused('get /api/v1/invocations/{id}/trace 200', traces)).toEqual([]);
});
