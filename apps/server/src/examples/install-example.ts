/**
 * Installs an example without overwriting anything. If a different function or DAG has the name, a copy
 * gets the next free one, such as `increment-2`. An unchanged copy is reused.
 */
import { readFile } from 'node:fs/promises';
import { dagBody, type ExampleInstalled } from '@stormglass/contract';
import { type Key, type Precondition, type Result, succeed, valueOf } from '@stormglass/core';
import type { SpaceGateway } from '@stormglass/runtime';
import type { Catalog } from '../catalog/catalog.ts';
import { type DagDraft, draftOf, type FunctionDraft } from '../catalog/drafts.ts';
import type { FunctionAnalyzer } from '../catalog/function-analyzer.ts';
import { type ExampleDefinition, functionName } from './example-definition.ts';

export interface Destination {
  readonly catalog: Catalog;
  readonly gateway: SpaceGateway;
  /** The most replicas that a key can get now, its owner included. */
  readonly replicasMax: () => number;
}

interface DraftRegistry<Draft> {
  readonly find: (name: string) => Draft | undefined;
  readonly put: (draft: Draft, precondition: Precondition) => Promise<Result<unknown>>;
  /** Equal for drafts that behave alike. */
  readonly fingerprint: (draft: Draft) => string;
}

const functionsIn = ({ catalog }: Destination): DraftRegistry<FunctionDraft> => ({
  find: catalog.functions.named,
  put: catalog.putFunction,
  fingerprint: ({ source, timeoutMs, memoryMb }) => JSON.stringify([source, timeoutMs, memoryMb]),
});

/** The fingerprint ignores layout and order. */
const dagsIn = ({ catalog }: Destination): DraftRegistry<DagDraft> => ({
  find: catalog.dags.named,
  put: catalog.putDag,
  fingerprint: ({ nodes, edges, consistency = 'lww', timeoutMs }) =>
    JSON.stringify([
      nodes.map((node) => `${node.id} ${node.function}`).toSorted(),
      edges.map(({ from, to, parameter }) => `${from} ${to} ${parameter}`).toSorted(),
      consistency,
      timeoutMs,
    ]),
});

/** Returns the name under which the draft is registered. */
async function register<Draft extends { readonly name: string }>(
  { find, put, fingerprint }: DraftRegistry<Draft>,
  draft: Draft,
): Promise<Result<string>> {
  for (let number = 1; ; number += 1) {
    const name = number === 1 ? draft.name : `${draft.name}-${number}`;
    const present = find(name);
    if (present === undefined) {
      const saved = await put({ ...draft, name }, { ifNoneMatch: '*' });
      if (saved.ok) return succeed(name);
      if (saved.failure.type !== 'version-conflict') return saved;
    } else if (fingerprint(present) === fingerprint(draft)) return succeed(name);
  }
}

/**
 * Keys cannot be renamed, because the functions refer to them. Returns the changed keys left as they were.
 */
async function installKeys(
  destination: Destination,
  { entries, writtenPrefix, counter }: ExampleDefinition,
  restores: boolean,
): Promise<Result<Key[]>> {
  const changed: Key[] = [];
  for (const [key, value] of await entries()) {
    const capsule = await destination.gateway.get(key);
    const present = capsule && valueOf(capsule);
    const delivered = JSON.stringify(value);
    if (present !== undefined) {
      if (present === delivered || (writtenPrefix !== undefined && key.startsWith(writtenPrefix)))
        continue;
      if (!restores) {
        changed.push(key);
        continue;
      }
    }
    const written = await destination.gateway.write({ key, value: delivered });
    if (!written.ok) return written;
  }
  if (counter === undefined) return succeed(changed);
  const isInPlace = await installCounter(destination, counter, restores);
  return isInPlace.ok ? succeed(isInPlace.value ? changed : [...changed, counter.key]) : isInPlace;
}

/** A count, and a number of replicas that somebody has fixed, stay. False if a value of another kind does. */
async function installCounter(
  { gateway, replicasMax }: Destination,
  { key, start, replicas }: NonNullable<ExampleDefinition['counter']>,
  restores: boolean,
): Promise<Result<boolean>> {
  const capsule = await gateway.get(key);
  const kind = capsule && valueOf(capsule) !== undefined ? capsule.kind : undefined;
  if (kind !== undefined && kind !== 'counter') {
    if (!restores) return succeed(false);
    const deleted = await gateway.delete(key);
    if (!deleted.ok) return deleted;
  }
  if (kind !== 'counter') {
    const operand = { kind: 'counter', add: start } as const;
    const written = await gateway.write({ key, value: String(start), operand });
    if (!written.ok) return written;
  }
  const count = Math.min(replicas, replicasMax());
  if (count > 1 && (await gateway.replicas(key))?.count === undefined)
    await gateway.replicas(key, count);
  return succeed(true);
}

export async function installExample(
  destination: Destination,
  analyze: FunctionAnalyzer,
  definition: ExampleDefinition,
  restoresKeys: boolean,
): Promise<Result<ExampleInstalled>> {
  const names = new Map<string, string>();
  for (const file of definition.functionFiles) {
    const source = await readFile(new URL(`${definition.id}/${file}`, import.meta.url), 'utf8');
    const analyzed = await analyze({ name: functionName(file), source, version: 0 });
    if (!analyzed.ok) return analyzed;
    const { version: _unversioned, ...draft } = analyzed.value.definition;
    const name = await register(functionsIn(destination), draft);
    if (!name.ok) return name;
    names.set(draft.name, name.value);
  }
  const changed = await installKeys(destination, definition, restoresKeys);
  if (!changed.ok) return changed;
  const body = dagBody.parse(definition.body);
  const nodes = body.nodes.map(({ id, function: name }) => ({
    id,
    function: names.get(name) ?? name,
  }));
  const dag = await register(dagsIn(destination), draftOf(definition.dag, { ...body, nodes }));
  if (!dag.ok) return dag;
  return succeed({
    dag: dag.value,
    changedKeys: changed.value.length > 0 ? changed.value : undefined,
  });
}
