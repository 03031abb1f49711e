/**
 * Deploys and rollbacks: what a deploy remembers and reports, and the plan that undoes it.
 */
import type { BundleImported } from '@stormglass/contract';
import type { Definition } from '../protocol/program.ts';
import {
  canonicalJson,
  fail,
  type Failure,
  type NamedIndex,
  type Result,
  succeed,
} from '@stormglass/core';
import { NOUNS } from '../catalog/catalog.ts';
import { type Definitions, referenceTo } from '../catalog/definitions.ts';
import type { Deploy } from '../tables/change-records.ts';
import type { BatchDependencies, HistoryChange } from './batch-intent.ts';
import type { Batch, Change, Names } from './batch-writer.ts';
import {
  changeAdding,
  changesOwners,
  entriesOfExclusive,
  entriesOfProjects,
  entryOfDeploy,
  entryOfFolders,
  type Exclusive,
  exclusiveIn,
  type Folders,
  foldersIn,
  foldersOfDeploys,
  lastDeployIn,
  loadNewestDeploy,
  pathsOfDeploy,
  type Projects,
  projectsIn,
} from './deploy-history.ts';
import { type Drafts, ImportPlan, pathsOf, unlessEmpty } from './import-plan.ts';

type Named = readonly { readonly name: string }[];

const namesOf = (list: Named): string[] => list.map(({ name }) => name);

/** The deploying project, if it has a name, and the projects that own the space's names. */
export interface Deployer {
  readonly project: string | undefined;
  readonly folder?: string | undefined;
  readonly projects: Projects;
  readonly folders: Folders;
  readonly exclusive: Exclusive;
  readonly isExclusive?: boolean | undefined;
  readonly takesOver?: boolean | undefined;
  /** Without a project: the names that this folder has deployed last. */
  readonly ofFolder?: ReadonlySet<string> | undefined;
}

const NAMES_LISTED_MAX = 10;

function listOf(names: readonly string[]): string {
  const more = names.length - NAMES_LISTED_MAX;
  return names.slice(0, NAMES_LISTED_MAX).join(', ') + (more > 0 ? ` and ${more} more` : '');
}

/** The other project that owns the name, if any. An exclusive project also owns the names that it shares. */
function otherProjectOf(
  { project, projects, exclusive }: Deployer,
  path: string,
): string | undefined {
  const others = [...exclusive].filter(([name]) => name !== project);
  const [sharer] = others.find(([, paths]) => paths.includes(path)) ?? [];
  return sharer ?? (projects.get(path) === project ? undefined : projects.get(path));
}

/** Whether this project has deployed the name, and no other has a claim on it. */
const isOwn = (deployer: Deployer, path: string): boolean =>
  otherProjectOf(deployer, path) === undefined &&
  (deployer.ofFolder?.has(path) ?? deployer.projects.has(path));

/** Whether the name belongs to another project and can be taken only with `takeOver`. */
const isWithheld = (deployer: Deployer, path: string): boolean =>
  deployer.takesOver !== true && otherProjectOf(deployer, path) !== undefined;

/**
 * The names that a deploy claims. A folder without a project, such as an export, claims no unchanged names.
 */
const pathsTakenBy = (
  { created, updated, unchanged }: BundleImported,
  deployer: Deployer,
): string[] => [
  ...created,
  ...updated,
  ...(deployer.project === undefined
    ? []
    : unchanged.filter((path) => !isWithheld(deployer, path))),
];

const withProjects = (deployer: Deployer, names: readonly string[]) =>
  names.flatMap((name) => {
    const project = otherProjectOf(deployer, name);
    return project === undefined ? [] : { name, project };
  });

/** Refuses a deploy that would replace another project's definition. */
export function checkTakeOver(
  { updated }: BundleImported,
  deployer: Deployer,
): Failure | undefined {
  const taken = withProjects(
    deployer,
    updated.filter((path) => isWithheld(deployer, path)),
  );
  if (taken.length === 0) return undefined;
  const listed = listOf(taken.map(({ name, project }) => `${name} of the project ${project}`));
  return {
    type: 'names-taken',
    names: taken.map(({ name }) => name),
    detail:
      `The deploy would replace ${listed} with different content, ` +
      'so nothing has changed. Rename yours, or deploy with ' +
      '--take-over ("takeOver" in a bundle).',
  };
}

/** The exclusive projects after a deploy. Other projects lose the names that the deploy takes. */
function exclusiveAfter(
  { project, exclusive, isExclusive, takesOver }: Deployer,
  answer: BundleImported,
): Exclusive {
  const replaced = new Set([
    ...answer.created,
    ...answer.updated,
    ...(takesOver === true ? answer.unchanged : []),
  ]);
  const after = new Map(
    Array.from(exclusive, ([name, paths]) => [name, paths.filter((path) => !replaced.has(path))]),
  );
  if (project === undefined) return after;
  if (isExclusive === true)
    after.set(project, [...answer.created, ...answer.updated, ...answer.unchanged].toSorted());
  else after.delete(project);
  return after;
}

function namesMissingIn(
  { catalog, triggers }: BatchDependencies,
  drafts: Drafts,
  counts: (path: string) => boolean,
): Names {
  const missing = (list: keyof Names, present: Named): string[] =>
    [...new Set(namesOf(present)).difference(new Set(namesOf(drafts[list])))]
      .filter((name) => counts(`${list}/${name}`))
      .toSorted();
  return {
    functions: missing('functions', catalog.functions.all()),
    dags: missing('dags', catalog.dags.all()),
    triggers: missing('triggers', triggers.all()),
  };
}

/** The names that this project has deployed, and that are not among the drafts. */
export const namesBeyond = (deps: BatchDependencies, drafts: Drafts, deployer: Deployer): Names =>
  namesMissingIn(deps, drafts, (path) => isOwn(deployer, path));

/** The names that pruning spares because this project has not deployed them. */
export const sparedBy = (
  deps: BatchDependencies,
  drafts: Drafts,
  deployer: Deployer,
): BundleImported['spared'] =>
  unlessEmpty(
    pathsOf(namesMissingIn(deps, drafts, (path) => !isOwn(deployer, path))).map((name) => ({
      name,
      project: otherProjectOf(deployer, name),
    })),
  );

/** The names of a deploy that another project has deployed last. */
export const takenOverBy = (
  answer: BundleImported,
  deployer: Deployer,
): BundleImported['takenOver'] =>
  unlessEmpty(withProjects(deployer, pathsTakenBy(answer, deployer)));

/** Among the remembered deploys without a project, the names whose last deploy came from this folder. */
export async function pathsDeployedFrom(
  { cluster }: BatchDependencies,
  folder: string | undefined,
): Promise<ReadonlySet<string>> {
  const folders = await foldersOfDeploys(cluster, ({ project }) => project === undefined);
  return new Set(folders.keys().filter((path) => folders.get(path) === folder));
}

/**
 * Whether another folder has claimed the name under the same project name. That is unknown if the client
 * does not tell its folder.
 */
const isOfOtherFolder = (
  { project, folder, projects, folders, takesOver }: Omit<Deployer, 'exclusive'>,
  path: string,
): boolean =>
  takesOver !== true &&
  project !== undefined &&
  folder !== undefined &&
  projects.get(path) === project &&
  (folders.get(path) ?? folder) !== folder;

/** Refuses a deploy that would replace or delete what another folder of its project name has deployed. */
export function checkOtherFolder(
  changed: readonly string[],
  deployer: Deployer,
): Failure | undefined {
  const names = changed.filter((path) => isOfOtherFolder(deployer, path));
  if (names.length === 0) return undefined;
  return {
    type: 'names-taken',
    names,
    detail:
      `The deploy would replace or delete ${listOf(names)}, which another folder has deployed as the ` +
      `project ${deployer.project}, so nothing has changed. If that is another service, give this one ` +
      'its own "project" in stormglass.json. If it is the same service, deploy with --take-over ' +
      '("takeOver" in a bundle). To deploy it from several folders, first give all of them one ' +
      '"project" that differs from their folder names.',
  };
}

/**
 * Records what the names of a deploy refer to before it, and assigns them to its project. A deploy that
 * changes nothing gets no record.
 */
export async function historyOfDeploy(
  deps: BatchDependencies,
  drafts: Drafts,
  batch: Batch & { readonly answer: BundleImported },
  deployer: Deployer,
  declared: readonly NamedIndex[],
): Promise<HistoryChange | undefined> {
  const { project, projects, folders, folder } = deployer;
  const { catalog, triggers } = deps;
  const { removed } = batch;
  const next = [
    ...pathsTakenBy(batch.answer, deployer).map((path) => [path, project] as const),
    ...pathsOf(removed).map((path) => [path, undefined] as const),
  ];
  // A definition that this folder only shares stays with the folder that has deployed it.
  const shared = new Set(batch.answer.unchanged.filter((path) => isOfOtherFolder(deployer, path)));
  const nextFolders = next
    .filter(([path]) => !shared.has(path))
    .map(([path, owner]) => {
      const known = projects.get(path) === owner ? folders.get(path) : undefined;
      return [path, owner && (folder ?? known)] as const;
    });
  const ofProjects = [
    ...entriesOfProjects(deps, projects, next),
    ...entriesOfExclusive(deps, deployer.exclusive, exclusiveAfter(deployer, batch.answer)),
  ];
  const changes = [batch.functions, batch.dags, batch.triggers, ...Object.values(removed ?? {})];
  const last = await loadNewestDeploy(deps, projects, project);
  const indexes = declared.map(({ name, prefix, fields }) => ({ name, prefix, fields }));
  if (changes.flat().length === 0) {
    const isStale =
      last !== undefined && canonicalJson(last.deploy.indexes ?? []) !== canonicalJson(indexes);
    const saved = [
      ...ofProjects,
      ...(changesOwners(folders, nextFolders) ? [entryOfFolders(deps, folders, nextFolders)] : []),
      ...(isStale
        ? [entryOfDeploy(deps.cluster, { ...last, deploy: { ...last.deploy, indexes } })]
        : []),
    ];
    return saved.length === 0 ? undefined : { saved, removed: [] };
  }
  // If a deploy's record does not list its indexes, assume that it had all existing indexes.
  const indexesBefore =
    last && (last.deploy.indexes ?? (await deps.cluster.gateway.indexes.list()));
  const namesIn = (list: keyof Names) => [
    ...namesOf(drafts[list]).filter((name) => !shared.has(`${list}/${name}`)),
    ...(removed?.[list] ?? []),
  ];
  const noted = (named: (name: string) => Definition | undefined) => (name: string) => {
    const before = named(name);
    return { name, before: before && referenceTo(before) };
  };
  const states = new Map(batch.triggers.map(({ name, enabled }) => [name, enabled]));
  const paths = new Set(next.map(([path]) => path));
  const added = await changeAdding(deps.cluster, {
    project,
    folder,
    indexes,
    indexesBefore: indexesBefore?.map(({ name, prefix, fields }) => ({ name, prefix, fields })),
    projectsBefore: new Map(projects.entries().filter(([path]) => paths.has(path))),
    foldersBefore: new Map(folders.entries().filter(([path]) => paths.has(path))),
    functions: namesIn('functions').map(noted(catalog.functions.named)),
    dags: namesIn('dags').map(noted(catalog.dags.named)),
    triggers: namesIn('triggers').map((name) => {
      const before = triggers.get(name);
      return {
        name,
        before: before && triggers.withTargetName(before),
        isSwitched: states.has(name) && states.get(name) !== before?.enabled,
      };
    }),
  });
  // Save the folders even if none has changed, since this deploy may push out the only record of one.
  const ofFolders = entryOfFolders(deps, folders, nextFolders);
  return { ...added, saved: [...added.saved, ...ofProjects, ofFolders] };
}

const nothingBefore = (project = ''): Failure => ({
  type: 'version-not-found',
  detail:
    `The server has no record of a deploy${project && ` of the project ${project}`} before ` +
    'the last one, so nothing has changed.',
});

const rollbackOfOtherFolder = (names: readonly string[]): Failure => ({
  type: 'names-taken',
  names,
  detail:
    `The rollback concerns ${listOf(names)}, which another folder has deployed under the same project ` +
    'name, so nothing has changed. If that is the same service, roll back with --take-over (without ' +
    '"folder" in the API).',
});

/**
 * Splits a deploy into the part that this project still owns, and the names that another project has deployed
 * since.
 */
function ownPartOf(whole: Deploy, deployer: Deployer) {
  const kept: string[] = [];
  const own = <T extends { readonly name: string }>(list: keyof Names, noted: readonly T[]): T[] =>
    noted.filter(({ name }) => {
      const isKept = otherProjectOf(deployer, `${list}/${name}`) !== undefined;
      if (isKept) kept.push(`${list}/${name}`);
      return !isKept;
    });
  const deploy = {
    functions: own('functions', whole.functions),
    dags: own('dags', whole.dags),
    triggers: own('triggers', whole.triggers),
  };
  return { deploy, kept };
}

async function versionsOf<T extends Definition>(
  definitions: Definitions<T>,
  noted: Deploy['functions'],
): Promise<Result<readonly T[]>> {
  const { kind } = definitions;
  const versions: T[] = [];
  for (const { name, before } of noted) {
    if (before === undefined) continue;
    const version = await definitions.version(before);
    if (version === undefined) {
      const detail = `The server no longer has version ${before.version} of the ${NOUNS[kind]} ${name}, so nothing has changed. Deploy the earlier folder.`;
      return fail({ type: 'version-not-found', detail, [kind]: name });
    }
    versions.push({ ...version, name });
  }
  return succeed(versions);
}

/** Gives a restored definition its former id, because its versions and API keys refer to that id. */
export async function continuing<Draft extends { readonly name: string }, T extends Definition>(
  changes: readonly Change<Draft, T>[],
  definitions: Definitions<T>,
  noted: Deploy['functions'],
): Promise<Change<Draft, T>[]> {
  const ids = new Map(noted.map(({ name, before }) => [name, before?.id]));
  const deleted = await definitions.deleted();
  return changes.map((change) => ({
    ...change,
    continues: deleted.find(({ id }) => id === ids.get(change.draft.name)),
  }));
}

/**
 * Plans to restore the names of the last deploy to their state before it, even if they have changed since.
 * @param asked the project, in the form that {@link lastDeployIn} takes
 * @param folder the folder that asks, in the form of {@link Folders}; `undefined` to undo any folder's deploy
 */
export async function planRollback(
  deps: BatchDependencies,
  asked: string | undefined,
  folder: string | undefined,
): Promise<Result<Batch & { readonly answer: BundleImported; readonly undone: Deploy }>> {
  const { catalog, triggers } = deps;
  const projects = await projectsIn(deps);
  const folders = await foldersIn(deps, projects);
  const exclusive = await exclusiveIn(deps);
  const last = await lastDeployIn(deps, projects, asked);
  if (last === undefined) return fail(nothingBefore(asked));
  if (
    folder !== undefined &&
    last.deploy.project !== undefined &&
    (last.deploy.folder ?? folder) !== folder
  )
    return fail(rollbackOfOtherFolder(pathsOfDeploy(last.deploy)));
  const project = last.deploy.project ?? asked;
  // If neither the deploy nor the request names a project, ownership is unknown and is ignored.
  const { deploy, kept } = ownPartOf(last.deploy, {
    project,
    folders,
    ...(project === undefined
      ? { projects: new Map(), exclusive: new Map() }
      : { projects, exclusive }),
  });
  const returned = [...(last.deploy.projectsBefore ?? [])].filter(([path]) => !kept.includes(path));
  // A deploy that was saved without `foldersBefore` does not say where its names came from. A name that
  // returns to another project then has no known folder, and the other names keep theirs.
  const { foldersBefore } = last.deploy;
  const returnedFolders = returned
    .filter(([, before]) => foldersBefore !== undefined || before !== project)
    .map(([path]) => [path, foldersBefore?.get(path)] as const);
  const functions = await versionsOf(catalog.functions, deploy.functions);
  if (!functions.ok) return functions;
  const dags = await versionsOf(catalog.dags, deploy.dags);
  if (!dags.ok) return dags;
  const created = (list: keyof Names, find: (name: string) => unknown): string[] =>
    deploy[list].flatMap(({ name, before }) => (!before && find(name) !== undefined ? name : []));
  const planned = await new ImportPlan(deps, {
    functions: functions.value,
    dags: dags.value,
    triggers: deploy.triggers.flatMap(({ name, before, isSwitched = false }) => {
      if (before === undefined) return [];
      // A trigger that somebody has switched off since stays off.
      const { enabled } = (isSwitched ? undefined : triggers.get(name)) ?? before;
      return [{ ...triggers.savedBodyOf(before), name, enabled }];
    }),
    removed: {
      functions: created('functions', catalog.functions.named),
      dags: created('dags', catalog.dags.named),
      triggers: created('triggers', (name) => triggers.get(name)),
    },
    onConflict: 'replace',
    enableTriggers: true,
  }).make();
  if (!planned.ok) return planned;
  const { answer } = planned.value;
  // Another folder may have taken names over since, in a deploy that changed nothing and has no record.
  const ofOthers = [...answer.updated, ...(answer.deleted ?? [])].filter((path) =>
    isOfOtherFolder({ project, folder, projects, folders }, path),
  );
  if (ofOthers.length > 0) return fail(rollbackOfOtherFolder(ofOthers));
  const gone = (answer.deleted ?? []).map((path) => [path, undefined] as const);
  const givenBack = new Set(returned.flatMap(([path, before]) => (before === project ? [] : path)));
  const exclusiveLeft = new Map(
    Array.from(exclusive, ([name, paths]) => [
      name,
      name === project ? paths.filter((path) => !givenBack.has(path)) : paths,
    ]),
  );
  return succeed({
    ...planned.value,
    answer: {
      ...answer,
      unchanged: [...answer.unchanged, ...kept],
      kept: unlessEmpty(kept),
      project: last.deploy.project,
    },
    functions: await continuing(planned.value.functions, catalog.functions, deploy.functions),
    dags: await continuing(planned.value.dags, catalog.dags, deploy.dags),
    triggerIds: new Map(
      deploy.triggers.flatMap(({ name, before }) => (before ? [[name, before.id]] : [])),
    ),
    keys: [],
    undone: last.deploy,
    history: {
      saved: [
        ...entriesOfProjects(deps, projects, [...returned, ...gone]),
        entryOfFolders(deps, folders, [...returnedFolders, ...gone]),
        ...entriesOfExclusive(deps, exclusive, exclusiveLeft),
      ],
      removed: [last.key],
    },
  });
}
