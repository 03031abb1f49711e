/**
 * Finds the data of a DAG: the keys that its recent runs read or wrote, and those that its sources and inputs
 * name. Without a traced run nothing is known about computed keys, so all keys of the space count, except in
 * `main`, whose other keys are private.
 */
import type { EventRecord } from '@stormglass/contract';
import {
  type Capsule,
  fail,
  isKey,
  type Key,
  MAIN_SPACE,
  type MergeOperand,
  type Result,
  SPACE_LIMITS,
  spaceFull,
  succeed,
  valueOf,
} from '@stormglass/core';
import type { Cluster } from '../cluster/cluster.ts';
import type { RunRecord } from '../history/run-record.ts';
import { isReference } from '../http/read-body.ts';
import { bytesOfKey, type CopiedKey, type Original } from './copies.ts';
import { scanKeys } from './scan-keys.ts';
import type { SpaceServices } from './space-services.ts';

/** No further trace is read after this many characters. */
const TRACES_LENGTH_MAX = 4 * 1024 * 1024;
const LITERALS_MAX = 500;

/** A string literal on one line. `more` is set if it only begins a name: `'a/' + b`, or a template. */
const LITERAL =
  /(?<quote>['"`])(?<text>[^'"`\n]{0,200}?)(?:(?<more>\$\{|\k<quote>\s*\+)|\k<quote>)/gu;

interface Selection {
  readonly keys: Set<Key>;
  readonly prefixes: Set<string>;
}

interface DagUsage {
  readonly recent: readonly RunRecord[];
  readonly sources: readonly string[];
  readonly inputs: Original['arguments'];
}

async function select(
  { runs, cluster }: SpaceServices,
  { recent, sources, inputs = {} }: DagUsage,
): Promise<Selection> {
  const selection: Selection = { keys: new Set(), prefixes: new Set() };
  let length = 0;
  for (const run of recent) {
    if (!run.isTraced || run.status !== 'succeeded' || length > TRACES_LENGTH_MAX) continue;
    const { events, kinds } = await runs.trace(run, false);
    if (kinds.length > 0) length += events.length;
    const records: readonly EventRecord[] = JSON.parse(events);
    for (const record of records) if ('key' in record) selection.keys.add(record.key);
  }
  if (length === 0 && cluster.space !== MAIN_SPACE)
    return { keys: new Set(), prefixes: new Set(['']) };
  for (const { groups } of sources.join('\n').matchAll(LITERAL).take(LITERALS_MAX)) {
    const { text = '', more } = groups ?? {};
    if (isKey(text)) selection[more === undefined ? 'keys' : 'prefixes'].add(text);
  }
  for (const input of Object.values(inputs).flatMap((node) => Object.values(node))) {
    if (isReference(input) && typeof input.$ref === 'string') selection.keys.add(input.$ref);
  }
  return selection;
}

async function* entriesOf(
  { gateway }: Cluster,
  { keys, prefixes }: Selection,
): AsyncGenerator<readonly [Key, Capsule]> {
  for (const key of keys) {
    const capsule = await gateway.get(key);
    if (capsule !== undefined) yield [key, capsule];
  }
  for (const prefix of prefixes) yield* scanKeys(gateway, prefix);
}

function operandOf(capsule: Capsule, value: string): MergeOperand | undefined {
  switch (capsule.kind) {
    case 'register':
      return undefined;
    case 'counter':
      return { kind: 'counter', add: Number(value) };
    case 'max':
      return { kind: 'max', max: Number(value) };
    case 'set':
      return { kind: 'set', elements: [...capsule.elements] };
    case 'map':
      return {
        kind: 'map',
        fields: Array.from(capsule.fields, ([name, field]) => [name, field.value]),
      };
  }
}

/** Fails as soon as the keys are more than any space holds. */
export async function keysOfDag(
  services: SpaceServices,
  usage: DagUsage,
): Promise<Result<readonly CopiedKey[]>> {
  const found = new Map<Key, CopiedKey>();
  const selection = await select(services, usage);
  let bytes = 0;
  for await (const [key, capsule] of entriesOf(services.cluster, selection)) {
    const value = found.has(key) ? undefined : valueOf(capsule);
    if (value === undefined) continue;
    const copied = { key, value, operand: operandOf(capsule, value) };
    found.set(key, copied);
    bytes += bytesOfKey(copied);
    if (found.size <= SPACE_LIMITS.keys && bytes <= SPACE_LIMITS.bytes) continue;
    const detail = 'This DAG has more data than a space holds. Take the copy without its data.';
    return fail({ ...spaceFull(bytes > SPACE_LIMITS.bytes ? 'bytes' : 'keys'), detail });
  }
  return succeed([...found.values()]);
}
