/**
 * Installs an example without overwriting anything. If a different function or DAG has the name, a copy
 * gets the next free one, such as `increment-2`. An unchanged copy is reused. If the user has keys like
 * the example's, its keys get a prefix, in the store and in its code.
 */
import { dagBody, type DagBody, type ExampleInstalled } from '@stormglass/contract';
import {
  type Catalog,
  type DagDraft,
  draftOf,
  type FunctionDraft,
  type FunctionDrafter,
  graphOf,
  withCallees,
  withHandler,
} from '@stormglass/control';
import {
  DEFAULT_LEVEL,
  type Key,
  type Precondition,
  type Result,
  succeed,
  valueOf,
} from '@stormglass/core';
import type { KeyWrite, SpaceGateway } from '@stormglass/runtime';
import type { FunctionAnalyzer } from '../../adapters/functions/function-analyzer.ts';
import { type ExampleDefinition, isPython } from './example-definition.ts';
import { keyPrefixAt, keyPrefixOf, sourcesOf, withKeyPrefix } from './example-sources.ts';

/** Little, so that a small machine has room for all instances that wait for each other. */
const PYTHON_MEMORY_MB = 64;

export interface Destination {
  readonly catalog: Catalog;
  readonly gateway: SpaceGateway;
  /** The most replicas that a key can get now, its owner included. */
  readonly replicasMax: number;
  /** The named token that installs. */
  readonly actor?: string | undefined;
}

export interface Drafters {
  readonly analyzeFunction: FunctionAnalyzer;
  readonly draftFunction: FunctionDrafter;
}

interface DraftRegistry<Draft> {
  readonly find: (name: string) => Draft | undefined;
  readonly put: (draft: Draft, precondition: Precondition) => Promise<Result<unknown>>;
  /** Equal for drafts that behave alike. */
  readonly fingerprint: (draft: Draft) => string;
}

const functionsIn = ({ catalog, actor }: Destination): DraftRegistry<FunctionDraft> => ({
  find: catalog.functions.named,
  put: (draft, precondition) => catalog.putFunction(draft, precondition, { actor }),
  fingerprint: ({ source, timeoutMs, memoryMb }) => JSON.stringify([source, timeoutMs, memoryMb]),
});

/** The fingerprint ignores layout and order. */
const dagsIn = ({ catalog, actor }: Destination): DraftRegistry<DagDraft> => ({
  find: catalog.dags.named,
  put: (draft, precondition) => catalog.putDag(draft, precondition, { actor }),
  fingerprint: (dag) =>
    JSON.stringify([graphOf(dag), dag.consistency ?? DEFAULT_LEVEL, dag.timeoutMs]),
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

/** Whether an earlier installation put the example's keys under this prefix. */
async function isInstalledAt(
  { catalog, gateway }: Destination,
  example: ExampleDefinition,
  prefix: string,
): Promise<boolean> {
  // A function that names no key is the same under every prefix, and so proves nothing.
  const namesKeys = (source: string) => withKeyPrefix(example, source, '?') !== source;
  const hasCode = catalog.functions
    .all()
    .some(
      (present) =>
        keyPrefixOf(example, present) === prefix && (prefix !== '' || namesKeys(present.source)),
    );
  if (hasCode) return true;
  // The functions may have been changed or deleted since, or the example may have changed.
  const inputs = (await example.entries()).filter(([key]) => !isWritten(example, key));
  for (const [key, value] of inputs) {
    const capsule = await gateway.get(prefix + key);
    if ((capsule && valueOf(capsule)) !== JSON.stringify(value)) return false;
  }
  return inputs.length > 0;
}

/** The first prefix under which the example's keys are its own already, or nobody has such keys. */
async function keyPrefixFor(destination: Destination, example: ExampleDefinition): Promise<string> {
  const isFree = async (prefix: string) =>
    (await destination.gateway.scan({ prefix, limit: 1 })).entries.length === 0;
  for (let index = 0; ; index += 1) {
    const prefix = keyPrefixAt(index);
    const free = await Promise.all(example.keyFamilies.map((family) => isFree(prefix + family)));
    if (free.every(Boolean) || (await isInstalledAt(destination, example, prefix))) return prefix;
  }
}

const isWritten = ({ writtenPrefix }: ExampleDefinition, key: Key): boolean =>
  writtenPrefix !== undefined && key.startsWith(writtenPrefix);

/** Writes the keys at the example's level. Returns the changed keys left as they were. */
async function installKeys(
  destination: Destination,
  example: ExampleDefinition,
  prefix: string,
  restores: boolean,
): Promise<Result<Key[]>> {
  const changed: Key[] = [];
  const writes: KeyWrite[] = [];
  for (const [name, value] of await example.entries()) {
    const key = prefix + name;
    const capsule = await destination.gateway.get(key);
    const present = capsule && valueOf(capsule);
    const delivered = JSON.stringify(value);
    if (present === delivered || (present !== undefined && isWritten(example, name))) continue;
    if (present !== undefined && !restores) changed.push(key);
    else writes.push({ key, value: delivered, level: example.consistency });
  }
  for (const written of await Promise.all(writes.map((write) => destination.gateway.write(write))))
    if (!written.ok) return written;
  if (example.counter === undefined) return succeed(changed);
  const counter = { ...example.counter, key: prefix + example.counter.key };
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
  const count = Math.min(replicas, replicasMax);
  if (count > 1 && (await gateway.replicas(key))?.count === undefined)
    await gateway.replicas(key, count);
  return succeed(true);
}

export async function installExample(
  destination: Destination,
  { analyzeFunction, draftFunction }: Drafters,
  definition: ExampleDefinition,
  restoresKeys: boolean,
): Promise<Result<ExampleInstalled>> {
  const names = new Map<string, string>();
  const draftFrom = async (name: string, source: string): Promise<Result<FunctionDraft>> => {
    if (isPython(definition))
      return draftFunction(
        name,
        { source, language: 'python', memoryMb: PYTHON_MEMORY_MB },
        { mayInstall: false },
      );
    const analyzed = await analyzeFunction({ name, source, version: 0 });
    if (!analyzed.ok) return analyzed;
    const { version: _unversioned, ...draft } = analyzed.value.definition;
    return succeed(draft);
  };
  const prefix = await keyPrefixFor(destination, definition);
  for (const [functionName, delivered] of sourcesOf(definition)) {
    const source = withKeyPrefix(definition, delivered, prefix);
    const made = await draftFrom(functionName, source);
    if (!made.ok) return made;
    const draft = made.value;
    const name = await register(functionsIn(destination), draft);
    if (!name.ok) return name;
    names.set(draft.name, name.value);
  }
  const changed = await installKeys(destination, definition, prefix, restoresKeys);
  if (!changed.ok) return changed;
  const dagNames = new Map<string, string>();
  const registerDag = (name: string, delivered: DagBody): Promise<Result<string>> => {
    const body = dagBody.parse(delivered);
    const rename = {
      function: (one: string) => names.get(one) ?? one,
      dag: (one: string) => dagNames.get(one) ?? one,
    };
    const draft = draftOf(name, { ...body, nodes: withCallees(body.nodes, rename) });
    return register(dagsIn(destination), withHandler(draft, rename));
  };
  for (const [name, body] of Object.entries(definition.subDags ?? {})) {
    const subDag = await registerDag(name, body);
    if (!subDag.ok) return subDag;
    dagNames.set(name, subDag.value);
  }
  const dag = await registerDag(definition.dag, definition.body);
  if (!dag.ok) return dag;
  return succeed({
    dag: dag.value,
    keyPrefix: prefix === '' ? undefined : prefix,
    changedKeys: changed.value.length > 0 ? changed.value : undefined,
  });
}
