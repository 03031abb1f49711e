/**
 * Finds the data of a DAG: the keys that its recent runs read or wrote, and those that its sources and inputs
 * name. Without a traced run nothing is known about computed keys, so all keys of the space count, except in
 * `main`, whose other keys are private.
 */
import type { EventRecord } from '@stormglass/contract';
import {
  bytesOfKeys,
  isReference,
  type KeyValue,
  keyValueOf,
  mapInSlices,
  type Original,
  type RunRecord,
} from '@stormglass/control';
import {
  type Capsule,
  fail,
  isKey,
  type Key,
  MAIN_SPACE,
  type Result,
  SPACE_LIMITS,
  spaceFull,
  succeed,
} from '@stormglass/core';
import type { TracedKeys } from '@stormglass/history';
import { turns } from '@stormglass/node';
import type { Cluster } from '../adapters/cluster/cluster.ts';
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
  /** The `arguments` of its nodes. */
  readonly defaults: readonly Readonly<Record<string, unknown>>[];
}

/** The keys in a run's trace: from the history's thread, or else from the event log. */
async function tracedKeysOf(
  { cluster, history }: SpaceServices,
  { id, firstBlock }: RunRecord,
): Promise<TracedKeys> {
  await cluster.whenLogged();
  const recorded = await history.reader()?.tracedKeys({ id, firstBlock });
  if (recorded !== undefined && recorded.length > 0) return recorded;
  const keys = new Set<Key>();
  let length = 0;
  await mapInSlices(turns, cluster.log.trace(id), (event) => {
    const text = event.text();
    const record: EventRecord = JSON.parse(text);
    if ('key' in record && record.key !== undefined) keys.add(record.key);
    length += text.length;
  });
  return { keys: [...keys], length };
}

async function select(
  services: SpaceServices,
  { recent, sources, inputs = {}, defaults }: DagUsage,
): Promise<Selection> {
  const selection: Selection = { keys: new Set(), prefixes: new Set() };
  let length = 0;
  for (const run of recent) {
    if (!run.isTraced || run.status !== 'succeeded' || length > TRACES_LENGTH_MAX) continue;
    const traced = await tracedKeysOf(services, run);
    length += traced.length;
    await mapInSlices(turns, traced.keys, (key) => selection.keys.add(key));
  }
  if (length === 0 && services.cluster.space !== MAIN_SPACE)
    return { keys: new Set(), prefixes: new Set(['']) };
  for (const { groups } of sources.join('\n').matchAll(LITERAL).take(LITERALS_MAX)) {
    const { text = '', more } = groups ?? {};
    if (isKey(text)) selection[more === undefined ? 'keys' : 'prefixes'].add(text);
  }
  for (const input of [...Object.values(inputs), ...defaults].flatMap((node) =>
    Object.values(node),
  )) {
    if (isReference(input) && typeof input.$ref === 'string') selection.keys.add(input.$ref);
  }
  return selection;
}

async function* entriesOf(
  { gateway }: Cluster,
  { keys, prefixes }: Selection,
): AsyncGenerator<readonly [Key, Capsule]> {
  for (const key of keys) {
    if (turns.isSliceOver()) await turns.nextTurn();
    const capsule = await gateway.get(key);
    if (capsule !== undefined) yield [key, capsule];
  }
  for (const prefix of prefixes) yield* scanKeys(gateway, prefix);
}

/** Fails as soon as the keys are more than any space holds. */
export async function keysOfDag(
  services: SpaceServices,
  usage: DagUsage,
): Promise<Result<readonly KeyValue[]>> {
  const found = new Map<Key, KeyValue>();
  const selection = await select(services, usage);
  let bytes = 0;
  for await (const [key, capsule] of entriesOf(services.cluster, selection)) {
    const copied = found.has(key) ? undefined : keyValueOf(key, capsule);
    if (copied === undefined) continue;
    found.set(key, copied);
    bytes += bytesOfKeys([copied]);
    if (found.size <= SPACE_LIMITS.keys && bytes <= SPACE_LIMITS.bytes) continue;
    const detail = 'This DAG has more data than a space holds. Take the copy without its data.';
    return fail({ ...spaceFull(bytes > SPACE_LIMITS.bytes ? 'bytes' : 'keys'), detail });
  }
  return succeed([...found.values()]);
}
