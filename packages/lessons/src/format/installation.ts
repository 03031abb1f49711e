/**
 * The functions, DAG and data with which a lesson runs on a real cluster.
 */
import type { DagEdge, DagNode } from '@stormglass/core';
import type { Lesson } from './lesson.ts';
import { initIn } from './program-parts.ts';
import { storiesOf } from './stories.ts';

export interface Installation {
  readonly functions: { readonly name: string; readonly source: string }[];
  readonly dag: { readonly name: string; readonly nodes: DagNode[]; readonly edges: DagEdge[] };
  /** The `init` lines of the lesson's first story. */
  readonly data: { readonly key: string; readonly value: string | number }[];
}

/** Several lessons have a function `look`, so each name begins with that of the lesson's DAG. */
export const installedName = (dag: string, name: string): string => `${dag}-${name}`;

export function installationOf(lesson: Lesson): Installation | undefined {
  const { dag, functions } = lesson;
  if (dag === undefined) return undefined;
  return {
    functions: functions.map(({ name, source }) => ({
      name: installedName(dag.name, name),
      source,
    })),
    dag: {
      name: dag.name,
      nodes: dag.nodes.map((id) => ({ id, function: installedName(dag.name, id) })),
      edges: [...dag.edges],
    },
    data: (storiesOf(lesson)[0]?.lines ?? []).flatMap(({ line }) => initIn(line) ?? []),
  };
}
