/**
 * Reassembles from the archive the definitions with which a run was accepted.
 */
import type { Dag, FunctionDefinition } from '@stormglass/core';
import type { BroughtDefinitions } from '@stormglass/runtime';
import {
  type Definition,
  partsOf,
  type Program,
  type VersionReference,
} from '../protocol/program.ts';
import type { Definitions } from './definitions.ts';
import { reachOf } from './invoked-names.ts';

interface Archives {
  readonly dags: Definitions<Dag>;
  readonly functions: Definitions<FunctionDefinition>;
}

/** Loads the referenced versions, keyed by their names at the time; `undefined` if any version is gone. */
async function versionsOf<T extends Definition>(
  definitions: Definitions<T>,
  references: readonly VersionReference[],
): Promise<Map<string, T | undefined> | undefined> {
  const found = new Map<string, T | undefined>();
  for (const reference of references) {
    const version = await definitions.version(reference);
    if (version === undefined) return undefined;
    found.set(reference.name, { ...version, name: reference.name });
  }
  return found;
}

/** The version that was the newest at `atMs`, returned under `name`. */
async function versionAt<T extends Definition>(
  definitions: Definitions<T>,
  newest: T | undefined,
  { name, atMs }: { readonly name: string; readonly atMs: number },
): Promise<T | undefined> {
  if (newest === undefined) return undefined;
  for await (const definition of definitions.versionsBelow(newest, Infinity))
    if (Math.floor(definition.savedAtMs ?? 0) <= atMs) return { ...definition, name };
  return undefined;
}

/**
 * Loads the program's versions, and the versions that their `cloud.invoke` callees had at `atMs`. Resolves
 * with `undefined` if the archive lacks a part of the program.
 */
export async function loadEarlierDefinitions(
  { dags, functions }: Archives,
  program: Program,
  atMs: number,
): Promise<BroughtDefinitions | undefined> {
  const isDag = program.kind === 'dag';
  const knownDags = await versionsOf(dags, partsOf(program, 'dag'));
  const knownFunctions = await versionsOf(functions, program.functions);
  const root = (isDag ? knownDags : knownFunctions)?.get(program.name);
  if (knownDags === undefined || knownFunctions === undefined || root === undefined)
    return undefined;
  const learn = async (name: string): Promise<void> => {
    const when = { name, atMs };
    const liveDag = await versionAt(dags, dags.find(name), when);
    if (!knownDags.has(name))
      knownDags.set(name, liveDag ?? (await versionAt(dags, await dags.findDeleted(name), when)));
    if (knownFunctions.has(name)) return;
    // Deletion times are not recorded, so prefer a live DAG, which may have replaced the function long
    // before.
    const deleted = liveDag === undefined ? await functions.findDeleted(name) : undefined;
    const live = await versionAt(functions, functions.find(name), when);
    knownFunctions.set(name, live ?? (await versionAt(functions, deleted, when)));
  };
  for (;;) {
    const unknown = new Set<string>();
    const among =
      <T>(known: ReadonlyMap<string, T | undefined>) =>
      (name: string): T | undefined => {
        if (!known.has(name)) unknown.add(name);
        return known.get(name);
      };
    const reached = reachOf(root, { function: among(knownFunctions), dag: among(knownDags) });
    if (unknown.size === 0) return reached;
    for (const name of unknown) await learn(name);
  }
}
