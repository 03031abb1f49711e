/**
 * The `project` of a saved function. It says how the artifact was built, and is kept in the artifact's source
 * map, whose format has room for such fields. So every release stores it and passes it on.
 */
import type { Project } from '@stormglass/contract';
import { type Artifact, canonicalJson } from '@stormglass/core';

const FIELD = ',"x_stormglass_project":';

export const withProject = (artifact: Artifact, project: Project | undefined): Artifact =>
  project === undefined
    ? artifact
    : { ...artifact, map: `${artifact.map.slice(0, -1)}${FIELD}${canonicalJson(project)}}` };

interface Built {
  readonly artifact?: Artifact | undefined;
}

/** Canonical JSON; `{}` for a function without a project. */
export function projectTextOf({ artifact }: Built): string {
  const at = artifact?.map.indexOf(FIELD) ?? -1;
  return at === -1 ? '{}' : (artifact?.map.slice(at + FIELD.length, -1) ?? '{}');
}

export const projectOf = (built: Built | undefined): Project | undefined =>
  built?.artifact?.map.includes(FIELD) === true ? JSON.parse(projectTextOf(built)) : undefined;
