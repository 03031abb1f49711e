/**
 * Stores the recent deploys of a space, and which project and folder last deployed each name. A deploy's
 * record says what its names referred to just before it, so that a rollback can restore that.
 */
import type { ProjectDetail } from '@stormglass/contract';
import type { StoreEntry } from '@stormglass/runtime';
import type { ControlCluster } from '../ports/cluster.ts';
import { mapInSlices } from '../service/map-in-slices.ts';
import { RECORDS } from '../tables/all-tables.ts';
import type { Deploy } from '../tables/change-records.ts';
import type { BatchDependencies, HistoryChange } from './batch-intent.ts';

const { prefix: PREFIX, schema: deployRecord } = RECORDS.deploys;
const { prefix: PROJECTS_KEY, schema: projectsRecord } = RECORDS.projects;
const { prefix: FOLDERS_KEY, schema: foldersRecord } = RECORDS.projectFolders;
const { prefix: EXCLUSIVE_KEY, schema: exclusiveRecord } = RECORDS.exclusiveProjects;
/**
 * Counted per project, so that a project that deploys on every save does not push out the others' history.
 */
const DEPLOYS_KEPT = 20;
const DEPLOYS_KEPT_IN_ALL = 200;
const NUMBER_DIGITS = 10;

const LISTS = ['functions', 'dags', 'triggers'] as const;

/** A name such as `functions/charge` → the project that has deployed it last. */
export type Projects = ReadonlyMap<string, string>;

/** A name of a project → the folder that has claimed it, or '' if its project name alone identifies it. */
export type Folders = ReadonlyMap<string, string>;

type Assignments = readonly (readonly [path: string, owner: string | undefined])[];

/** Each exclusive project → the names of its last deploy. */
export type Exclusive = ReadonlyMap<string, string[]>;

interface Remembered {
  readonly key: string;
  readonly deploy: Deploy;
}

/** The path under its definition's current name; `undefined` if the definition has been deleted. */
function currentPathOf({ catalog, triggers }: BatchDependencies, path: string): string | undefined {
  const [list, name = ''] = path.split('/');
  const now =
    list === 'triggers'
      ? triggers.get(name)
      : catalog.of(list === 'dags' ? 'dag' : 'function').find(name);
  return now && `${list}/${now.name}`;
}

const codecIn = ({ ports }: ControlCluster) =>
  ports.codecOf((stored) => deployRecord.parse(stored));

/** Oldest first. */
export async function deploysIn(cluster: ControlCluster): Promise<readonly Remembered[]> {
  const { ownStore, ports } = cluster;
  const codec = codecIn(cluster);
  const entries = await ownStore.scan({ prefix: PREFIX, limit: Number.MAX_SAFE_INTEGER });
  return mapInSlices(ports.turns, entries, ({ key, bytes }) => ({
    key,
    deploy: codec.decode(bytes),
  }));
}

const projectsCodecIn = ({ cluster }: BatchDependencies) =>
  cluster.ports.codecOf((stored) => projectsRecord.parse(stored));

/** Drops the names that no longer exist. A renamed function or DAG keeps its owner. */
function underCurrentPaths(deps: BatchDependencies, stored: Iterable<readonly [string, string]>) {
  const owners = new Map<string, string>();
  for (const [path, owner] of stored) {
    const current = currentPathOf(deps, path);
    if (current !== undefined) owners.set(current, owner);
  }
  return owners;
}

export const changesOwners = (before: Projects | Folders, changes: Assignments): boolean =>
  changes.some(([path, owner]) => before.get(path) !== owner);

/** @param changes an owner of `undefined` means that the name no longer has one */
function ownersAfter(before: Projects | Folders, changes: Assignments): Map<string, string> {
  const after = new Map(before);
  for (const [path, owner] of changes) {
    if (owner === undefined) after.delete(path);
    else after.set(path, owner);
  }
  return after;
}

/** Maps each existing name to its project. */
export async function projectsIn(deps: BatchDependencies): Promise<Projects> {
  const bytes = await deps.cluster.ownStore.load(PROJECTS_KEY);
  return underCurrentPaths(deps, bytes === undefined ? [] : projectsCodecIn(deps).decode(bytes));
}

export const entriesOfProjects = (
  deps: BatchDependencies,
  before: Projects,
  changes: Assignments,
): readonly StoreEntry[] =>
  changesOwners(before, changes)
    ? [{ key: PROJECTS_KEY, bytes: projectsCodecIn(deps).encode(ownersAfter(before, changes)) }]
    : [];

export const pathsOfDeploy = (deploy: Deploy): string[] =>
  LISTS.flatMap((list) => deploy[list].map(({ name }) => `${list}/${name}`));

/** The folder that last deployed each name, among the remembered deploys that are selected. */
export async function foldersOfDeploys(
  cluster: ControlCluster,
  selects: (deploy: Deploy, path: string) => boolean,
): Promise<ReadonlyMap<string, string | undefined>> {
  return new Map(
    (await deploysIn(cluster)).flatMap(({ deploy }) =>
      pathsOfDeploy(deploy)
        .filter((path) => selects(deploy, path))
        .map((path) => [path, deploy.folder] as const),
    ),
  );
}

const foldersCodecIn = ({ cluster }: BatchDependencies) =>
  cluster.ports.codecOf((stored) => foldersRecord.parse(stored));

/**
 * Loads the folder from which each name was deployed. If no deploy has saved that record yet, the folders are
 * derived from the deploy history.
 */
export async function foldersIn(deps: BatchDependencies, projects: Projects): Promise<Folders> {
  const bytes = await deps.cluster.ownStore.load(FOLDERS_KEY);
  if (bytes !== undefined) return underCurrentPaths(deps, foldersCodecIn(deps).decode(bytes));
  const remembered = await foldersOfDeploys(
    deps.cluster,
    ({ project }, path) =>
      project !== undefined && project === projects.get(currentPathOf(deps, path) ?? path),
  );
  return underCurrentPaths(deps, ownersAfter(new Map(), [...remembered]));
}

export const entryOfFolders = (
  deps: BatchDependencies,
  before: Folders,
  changes: Assignments,
): StoreEntry => ({
  key: FOLDERS_KEY,
  bytes: foldersCodecIn(deps).encode(ownersAfter(before, changes)),
});

const exclusiveCodecIn = ({ cluster }: BatchDependencies) =>
  cluster.ports.codecOf((stored) => exclusiveRecord.parse(stored));

/** Loads the exclusive projects, each with the current names of its definitions that still exist. */
export async function exclusiveIn(deps: BatchDependencies): Promise<Exclusive> {
  const bytes = await deps.cluster.ownStore.load(EXCLUSIVE_KEY);
  const stored = bytes === undefined ? [] : [...exclusiveCodecIn(deps).decode(bytes)];
  return new Map(
    stored.map(([project, paths]) => [
      project,
      paths.flatMap((path) => currentPathOf(deps, path) ?? []),
    ]),
  );
}

/** The projects that have a function, DAG or trigger now, sorted by name. */
export async function projectDetailsIn(deps: BatchDependencies): Promise<ProjectDetail[]> {
  const [projects, exclusive] = await Promise.all([projectsIn(deps), exclusiveIn(deps)]);
  const shared = [...exclusive].flatMap(([project, paths]) =>
    paths.map((path) => [path, project] as const),
  );
  const byProject = Map.groupBy([...projects, ...shared], ([, project]) => project);
  return [...byProject.keys()].toSorted().map((name) => {
    const paths = [...new Set(byProject.get(name)?.map(([path]) => path))].toSorted();
    const namesIn = (list: (typeof LISTS)[number]): string[] =>
      paths.flatMap((path) => (path.startsWith(`${list}/`) ? path.slice(list.length + 1) : []));
    return {
      name,
      exclusive: exclusive.has(name),
      functions: namesIn('functions'),
      dags: namesIn('dags'),
      triggers: namesIn('triggers'),
    };
  });
}

export const entriesOfExclusive = (
  deps: BatchDependencies,
  before: Exclusive,
  after: Exclusive,
): readonly StoreEntry[] =>
  JSON.stringify([...before]) === JSON.stringify([...after])
    ? []
    : [{ key: EXCLUSIVE_KEY, bytes: exclusiveCodecIn(deps).encode(new Map(after)) }];

export async function changeAdding(
  cluster: ControlCluster,
  deploy: Deploy,
): Promise<HistoryChange> {
  const all = await deploysIn(cluster);
  const number = Number(all.at(-1)?.key.slice(PREFIX.length) ?? 0) + 1;
  const key = PREFIX + String(number).padStart(NUMBER_DIGITS, '0');
  const own = all.filter((one) => one.deploy.project === deploy.project);
  const surplus = own.slice(0, -(DEPLOYS_KEPT - 1));
  const removed = surplus.length > 0 ? surplus : all.slice(0, -(DEPLOYS_KEPT_IN_ALL - 1));
  const bytes = codecIn(cluster).encode(deploy);
  return { saved: [{ key, bytes }], removed: removed.map((one) => one.key) };
}

/**
 * The deploys that a rollback of the project may undo. A deploy without a project, such as one from before an
 * upgrade, counts for the project that owns its names, or else for projects that have deployed nothing.
 */
function deploysOf(
  deps: BatchDependencies,
  all: readonly Remembered[],
  projects: Projects,
  project: string | undefined,
) {
  const pathsIn = (deploy: Deploy): string[] =>
    pathsOfDeploy(deploy).map((path) => currentPathOf(deps, path) ?? path);
  const named = all.filter(({ deploy }) => project !== undefined && deploy.project === project);
  const own = new Set([
    ...named.flatMap(({ deploy }) => pathsIn(deploy)),
    ...projects.keys().filter((path) => projects.get(path) === project),
  ]);
  return all.filter(({ deploy }) => {
    if (deploy.project !== undefined) return deploy.project === project;
    const paths = pathsIn(deploy);
    if (own.size > 0) return paths.some((path) => own.has(path));
    return paths.some((path) => !projects.has(path));
  });
}

/** Loads the project's newest deploy, which its next deploy will follow. */
export async function loadNewestDeploy(
  deps: BatchDependencies,
  projects: Projects,
  project: string | undefined,
): Promise<Remembered | undefined> {
  return deploysOf(deps, await deploysIn(deps.cluster), projects, project).at(-1);
}

export const entryOfDeploy = (
  cluster: ControlCluster,
  { key, deploy }: Remembered,
): StoreEntry => ({
  key,
  bytes: codecIn(cluster).encode(deploy),
});

/**
 * The newest deploy of a project. `undefined` if there is nothing to go back to.
 * @param project empty for a folder without one, and `undefined` for whichever has deployed last
 */
export async function lastDeployIn(
  deps: BatchDependencies,
  projects: Projects,
  project: string | undefined,
): Promise<Remembered | undefined> {
  const all = await deploysIn(deps.cluster);
  const meant = project ?? all.at(-1)?.deploy.project;
  const own =
    meant === undefined ? all : deploysOf(deps, all, projects, meant === '' ? undefined : meant);
  const last = own.at(-1);
  const isFirst =
    own.length === 1 && LISTS.every((list) => last?.deploy[list].every((one) => !one.before));
  // Rolling back the first deploy would only delete the service, so do not offer it.
  return isFirst ? undefined : last;
}
