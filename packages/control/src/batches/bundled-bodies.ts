/**
 * Converts definitions to their form in a bundle: the bodies of their PUT requests, without versions, ETags
 * and timestamps, and in a fixed order. So equal spaces export identical text.
 */
import { type Bundle, dagEdge, dagNode } from '@stormglass/contract';
import type { Trigger } from '../tables/trigger-record.ts';
import { compareTexts, sortedSettingsOf } from '@stormglass/core';
import type { DagDraft, FunctionDraft } from '../catalog/drafts.ts';
import { projectOf } from '../catalog/function-project.ts';
import type { Triggers } from '../triggers/triggers.ts';

type ItemOf<List extends 'functions' | 'dags' | 'triggers'> = NonNullable<Bundle[List]>[number];

export const byName = <T extends { readonly name: string }>(list: readonly T[]): readonly T[] =>
  list.toSorted((a, b) => compareTexts(a.name, b.name));

const sorted = <T>(entries: Iterable<readonly [string, T]>): Record<string, T> =>
  Object.fromEntries([...entries].toSorted(([a], [b]) => compareTexts(a, b)));

export function bundledFunction(definition: FunctionDraft): ItemOf<'functions'> {
  const { name, language, source, timeoutMs, memoryMb, packages, files, env } = definition;
  return {
    name,
    language,
    source,
    timeoutMs,
    memoryMb,
    ...sortedSettingsOf(definition),
    export: definition.export,
    // The server that imports the bundle has no saved version from which an ambiguous source keeps its form.
    form: definition.form ?? definition.runsAs,
    packages: packages && sorted(Object.entries(packages)),
    hashes: definition.hashes && sorted(Object.entries(definition.hashes)),
    files: files && sorted(Object.entries(files)),
    blobs: definition.blobs && sorted(Object.entries(definition.blobs)),
    project: projectOf(definition),
    env: env && sorted(Object.entries(env)),
  };
}

export function bundledDag(dag: DagDraft): ItemOf<'dags'> {
  const { name, nodes, edges, consistency, timeoutMs, layout } = dag;
  return {
    name,
    // The schemas put the fields in their order.
    nodes: nodes.map((node) => dagNode.parse(node)),
    edges: edges.map((edge) => dagEdge.parse(edge)),
    consistency,
    timeoutMs,
    ...sortedSettingsOf(dag),
    layout: layout && sorted(layout),
  };
}

/**
 * Includes `enabled` only if it is false, so that a deploy never re-enables a trigger that somebody disabled.
 */
export function bundledTrigger(triggers: Triggers, trigger: Trigger): ItemOf<'triggers'> {
  const { enabled, ...body } = triggers.bodyOf(trigger);
  return { name: trigger.name, ...body, enabled: enabled ? undefined : false };
}
