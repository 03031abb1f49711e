/**
 * Imports a bundle into a space. Everything is checked and built before the first write.
 */
import type { bundleBody, BundleImported, FunctionBody, ProjectDetail } from '@stormglass/contract';
import type { Endpoints } from '../ports/endpoints.ts';
import { parseTime } from '../service/calendar.ts';
import { shown } from '../service/json-values.ts';
import { boundReached, boundsOf } from '../service/space-bounds.ts';
import {
  fail,
  fewAtATime,
  type Failure,
  type FunctionDefinition,
  MAIN_SPACE,
  NAME_PATTERN,
  type Result,
  SPACE_LIMITS,
  spaceFull,
  succeed,
  utf8BytesOf,
} from '@stormglass/core';
import type * as z from 'zod';
import { invalidName } from '../catalog/catalog.ts';
import { draftOf, type FunctionDraft } from '../catalog/drafts.ts';
import { areEqualFunctions } from '../catalog/equal-versions.ts';
import type {
  DraftOptions,
  FunctionDrafter,
  FunctionLoader,
  FunctionWarmer,
} from '../catalog/function-ports.ts';
import type { DeployMoves, ExpectedMoves } from '../directory/deploy-moves.ts';
import type { SuspendedStore } from '../runs/suspended-store.ts';
import { type BatchDependencies, digestOf, NO_HISTORY_CHANGE } from './batch-intent.ts';
import type { Batch, BatchWriter, Change, WriteOptions } from './batch-writer.ts';
import { buildIndexes, planIndexes, planIndexesBack, withIndexes } from './bundled-indexes.ts';
import { formChangesOf, loweredIn, packagesOf, withinLimits } from './deploy-notes.ts';
import { exclusiveIn, foldersIn, projectDetailsIn, projectsIn } from './deploy-history.ts';
import {
  type Deployer,
  historyOfDeploy,
  namesBeyond,
  pathsDeployedFrom,
  planRollback,
  checkOtherFolder,
  checkTakeOver,
  sparedBy,
  takenOverBy,
} from './deploys.ts';
import { type Drafts, ImportPlan, pathsOf, unlessEmpty } from './import-plan.ts';
import { warningsOfIndex } from './index-warnings.ts';
import { refusalOfDeclarations } from './ineffective-refusal.ts';
import { IF_ABSENT, inParts, type KeyValue, keyValueOf, normalized } from './key-values.ts';
import { planMoves } from './planned-moves.ts';
import { planRestore } from './restore-publish.ts';
import { secretsNamedBy } from './secret-names.ts';
import { countWaitingRuns, lookupAfter } from './waiting-runs.ts';

/** The values of `data` are JSON text. */
type Body = z.output<typeof bundleBody>;

interface ImporterDependencies extends BatchDependencies {
  readonly batches: BatchWriter;
  readonly draftFunction: FunctionDrafter;
  readonly loadFunctions: FunctionLoader;
  readonly warmFunctions?: FunctionWarmer;
  readonly endpoints: Endpoints;
  readonly suspended: SuspendedStore;
  readonly deployMoves: Pick<DeployMoves, 'expect' | 'refusalOf'>;
  readonly hasSecret: (name: string) => boolean;
}

interface ImportOptions extends DraftOptions, WriteOptions {
  readonly isDryRun: boolean;
}

type Planned = Batch & { readonly answer: BundleImported };
type Built = readonly [draft: FunctionDraft, digestOfBody: string];

/**
 * Enough concurrent builds to keep the builder busy, without making other requests wait behind a whole
 * bundle.
 */
const DRAFTS_AT_ONCE = 8;

const EXPECTED = {
  register: 'a value',
  counter: 'a number for a counter',
  max: 'a number for a max',
  set: 'an array for a set',
  map: 'an object for a map',
};

const invalid = (what: string, fields: Partial<Failure>): Failure => ({
  type: 'invalid-request',
  detail: `${what}. Correct it and send the bundle again.`,
  ...fields,
});

const dagsOf = ({ dag, dags = [] }: Body) => (dag === undefined ? dags : [dag, ...dags]);

export class BundleImporter {
  readonly #deps: ImporterDependencies;
  /**
   * The digest of the body from which each version was built, so that a deploy rebuilds only edited
   * functions.
   */
  readonly #builtFrom = new WeakMap<FunctionDefinition, string>();

  constructor(deps: ImporterDependencies) {
    this.#deps = deps;
  }

  async take(body: Body, options: ImportOptions): Promise<Result<BundleImported>> {
    const { cluster } = this.#deps;
    const { indexes = [] } = body;
    const refusal = this.#checkLists(body);
    if (refusal !== undefined) return fail(refusal);
    if (indexes.length === 0) return this.#write(body, options);
    const plan = await planIndexes(cluster, indexes, body.onConflict);
    if (!plan.ok) return plan;
    const indexWarnings = [];
    for (const index of plan.value.wanted) {
      const stored = plan.value.present.find(({ name }) => name === index.name);
      for (const warning of await warningsOfIndex(cluster, index, stored))
        indexWarnings.push({ index: index.name, ...warning });
    }
    if (!options.isDryRun) {
      // Do a dry run first, so that a refused bundle leaves no index behind.
      const trial =
        plan.value.added.length > 0 && (await this.#write(body, { ...options, isDryRun: true }));
      if (trial !== false && !trial.ok) return trial;
      const built = await buildIndexes(cluster, plan.value);
      if (!built.ok) return built;
    }
    const taken = await this.#write(body, options);
    return taken.ok
      ? succeed({
          ...withIndexes(taken.value, plan.value),
          indexWarnings: unlessEmpty(indexWarnings),
        })
      : taken;
  }

  async #write(body: Body, options: ImportOptions): Promise<Result<BundleImported>> {
    const { catalog, batches } = this.#deps;
    const built: Built[] = [];
    const plan = () => this.#plan(body, { isDeploy: body.deploy, ...options }, built);
    const taken = await (body.move === undefined
      ? batches.write(plan, options)
      : this.#writeAndMove(plan, body.move, options));
    for (const [draft, digest] of built) {
      const saved = catalog.functions.named(draft.name);
      if (saved !== undefined && areEqualFunctions(saved, draft))
        this.#builtFrom.set(saved, digest);
    }
    return body.deploy === true ? this.#warmed(taken, options) : taken;
  }

  async #writeAndMove(
    plan: () => Promise<Result<Planned>>,
    move: NonNullable<Body['move']>,
    options: ImportOptions,
  ): Promise<Result<BundleImported>> {
    const { catalog, batches, deployMoves } = this.#deps;
    let expected: ExpectedMoves | undefined;
    const planWithMoves = async (): Promise<Result<Planned>> => {
      const planned = await plan();
      if (!planned.ok) return planned;
      const moves = planMoves(catalog, planned.value, move);
      if (!moves.ok) return moves;
      const unmatched = await deployMoves.refusalOf(
        moves.value,
        lookupAfter(catalog, planned.value).dag,
      );
      if (unmatched !== undefined) return fail(unmatched);
      if (options.isDryRun) return planned;
      expected = deployMoves.expect({ ...moves.value, actor: options.actor });
      const { history } = planned.value;
      const saved = [...(history?.saved ?? []), expected.entry];
      return succeed({ ...planned.value, history: history && { ...history, saved } });
    };
    try {
      const taken = await batches.write(planWithMoves, options);
      if (!taken.ok || expected === undefined) return taken;
      return succeed({ ...taken.value, moves: await expected.finish() });
    } finally {
      expected?.release();
    }
  }

  projects(): Promise<ProjectDetail[]> {
    return projectDetailsIn(this.#deps);
  }

  /**
   * Undoes the project's last deploy. If `project` is empty, undoes the last deploy that named no project.
   */
  async rollBack(
    options: Pick<ImportOptions, 'isDryRun' | 'actor'>,
    project?: string,
    folder?: string,
  ): Promise<Result<BundleImported>> {
    const { cluster } = this.#deps;
    // Build the indexes before restoring the functions that query them, but only if the rollback is valid.
    const trial = await planRollback(this.#deps, project, folder);
    const plan = trial.ok ? await planIndexesBack(cluster, trial.value.undone) : undefined;
    if (plan?.ok === false) return plan;
    if (plan !== undefined && plan.value.added.length > 0 && !options.isDryRun) {
      const built = await buildIndexes(cluster, plan.value);
      if (!built.ok) return built;
    }
    const undone = await this.#deps.batches.write(async () => {
      const planned = await planRollback(this.#deps, project, folder);
      if (!planned.ok) return planned;
      const waitingRuns = await countWaitingRuns(this.#deps, planned.value);
      return succeed({ ...planned.value, answer: { ...planned.value.answer, waitingRuns } });
    }, options);
    const changed = plan && { ...plan.value, wanted: plan.value.added };
    return this.#warmed(
      undone.ok && changed ? succeed(withIndexes(undone.value, changed)) : undone,
      options,
    );
  }

  /**
   * Brings back a DAG, its functions and its triggers as one of its publishes has left them.
   * @param newest the id that the newest publish must have
   */
  async restore(
    dag: string,
    id: string,
    newest: string | undefined,
    options: Pick<ImportOptions, 'isDryRun' | 'actor'>,
  ): Promise<Result<BundleImported>> {
    const plan = () => planRestore(this.#deps, dag, id, newest);
    return this.#warmed(await this.#deps.batches.write(plan, options), options);
  }

  /** Resolves when the Python functions that have changed are warm. JavaScript starts in milliseconds. */
  async #warmed(
    taken: Result<BundleImported>,
    { isDryRun }: Pick<ImportOptions, 'isDryRun'>,
  ): Promise<Result<BundleImported>> {
    const { catalog, warmFunctions } = this.#deps;
    if (!taken.ok || isDryRun || warmFunctions === undefined) return taken;
    const { created, updated, warnings = [] } = taken.value;
    const names = [...created, ...updated]
      .flatMap((path) => /^functions\/(.+)/u.exec(path)?.[1] ?? [])
      .filter((name) => catalog.functions.named(name)?.language === 'python');
    const failed = names.length === 0 ? [] : await warmFunctions(names);
    return failed.length === 0
      ? taken
      : succeed({ ...taken.value, warnings: [...warnings, ...failed] });
  }

  /** Checks and builds functions as an import does, and saves nothing. */
  async draftFunctions(
    functions: NonNullable<Body['functions']>,
    options: DraftOptions,
  ): Promise<Result<readonly FunctionDraft[]>> {
    const body: Body = { stormglass: 2, functions };
    const refusal = this.#checkLists(body);
    if (refusal !== undefined) return fail(refusal);
    const drafts: FunctionDraft[] = [];
    for (const draft of await this.#draftsOf(body, options)) {
      if (!draft.ok) return draft;
      drafts.push(draft.value[0]);
    }
    return succeed(drafts);
  }

  /**
   * Checks `ifMatch`. `BatchWriter` later saves each definition only if it has not changed since the plan.
   */
  #conflictOf({ ifMatch = {} }: Body): Failure | undefined {
    for (const [path, etag] of Object.entries(ifMatch)) {
      const [, kind, name] = /^(function|dag|trigger)s\/(.+)$/u.exec(path) ?? [];
      if (name === undefined)
        return invalid(
          `ifMatch takes functions/NAME, dags/NAME and triggers/NAME, not ${shown(path)}`,
          {},
        );
      const precondition = etag === null ? IF_ABSENT : { ifMatch: [etag] };
      const conflict =
        kind === 'trigger'
          ? this.#deps.triggers.conflictOf(name, precondition)
          : this.#deps.catalog.conflictOf(kind === 'dag' ? 'dag' : 'function', name, precondition);
      if (conflict === undefined) continue;
      const what = etag === null ? 'exists already' : 'has changed since you read it';
      return { ...conflict, detail: `${shown(path)} ${what}, so nothing was imported.` };
    }
    return undefined;
  }

  #checkLists(body: Body): Failure | undefined {
    const { cluster } = this.#deps;
    const { functions = [], triggers = [], data = [] } = body;
    if (body.prune === true && body.deploy !== true) return invalid('`prune` needs `deploy`', {});
    if (body.project !== undefined && body.deploy !== true)
      return invalid('`project` needs `deploy`', {});
    if (body.move !== undefined && body.deploy !== true)
      return invalid('`move` needs `deploy`', {});
    if (body.exclusive === true && body.project === undefined)
      return invalid('`exclusive` needs `project`', {});
    if (body.deploy === true && body.onConflict !== 'replace')
      return invalid('`deploy` needs `"onConflict": "replace"`', {});
    if (body.deleteTriggers !== undefined && body.deploy === true)
      return invalid('A deploy deletes with `prune`, and takes no `deleteTriggers`', {});
    const both = triggers.find(({ name }) => body.deleteTriggers?.includes(name));
    if (both !== undefined)
      return invalid(`The bundle both has and deletes triggers/${both.name}`, {});
    const dags = dagsOf(body);
    const lengths = { functions: functions.length, dags: dags.length, keys: data.length };
    for (const limit of ['functions', 'dags', 'keys'] as const)
      if (cluster.space !== MAIN_SPACE && lengths[limit] > SPACE_LIMITS[limit])
        return spaceFull(limit);
    const indexNames = (body.indexes ?? []).map(({ name }) => name);
    for (const [at, name] of indexNames.entries()) {
      if (!NAME_PATTERN.test(name)) return invalidName(name);
      if (indexNames.indexOf(name) < at) return invalid(`The bundle has indexes/${name} twice`, {});
    }
    const bytesMax = boundsOf(cluster)?.bodyBytes;
    for (const [kind, list] of Object.entries({
      function: functions,
      dag: dags,
      trigger: triggers,
    })) {
      const seen = new Set<string>();
      for (const item of list) {
        const { name } = item;
        const where = { [kind]: name.slice(0, 200) };
        if (!NAME_PATTERN.test(name)) return { ...invalidName(name), ...where };
        if (seen.has(name)) return invalid(`The bundle has ${kind}s/${name} twice`, where);
        if (bytesMax !== undefined && utf8BytesOf(JSON.stringify(item)) > bytesMax)
          return { ...boundReached('body'), ...where };
        seen.add(name);
      }
    }
    return undefined;
  }

  async #plan(body: Body, options: ImportOptions, built: Built[]): Promise<Result<Planned>> {
    const { triggers = [], secrets = [], data, onConflict, enableTriggers } = body;
    const entries = await this.#entriesOf(data ?? []);
    if (!entries.ok) return entries;
    for (const draft of await this.#draftsOf(body, options)) {
      if (!draft.ok) return draft;
      built.push(draft.value);
    }
    const functions = built.map(([draft]) => draft);
    const { isDeploy } = options;
    const dags = dagsOf(body).map((dag) =>
      withinLimits(this.#deps.cluster.space, draftOf(dag.name, dag)),
    );
    const drafts = { functions, dags, triggers, onConflict, enableTriggers };
    const projects = await projectsIn(this.#deps);
    const deployer = {
      project: body.project,
      folder: body.folder,
      projects,
      folders:
        isDeploy === true ? await foldersIn(this.#deps, projects) : new Map<string, string>(),
      exclusive: await exclusiveIn(this.#deps),
      isExclusive: body.exclusive,
      takesOver: body.takeOver,
      ofFolder:
        isDeploy === true && body.project === undefined
          ? await pathsDeployedFrom(this.#deps, body.folder)
          : undefined,
    };
    const gone = [...new Set(body.deleteTriggers)].filter(
      (name) => this.#deps.triggers.get(name) !== undefined,
    );
    const named = gone.length === 0 ? undefined : { functions: [], dags: [], triggers: gone };
    const removed = body.prune === true ? namesBeyond(this.#deps, drafts, deployer) : named;
    const pruned = checkOtherFolder(pathsOf(removed), deployer);
    if (pruned !== undefined) return fail(pruned);
    const planned = await new ImportPlan(this.#deps, { ...drafts, removed, isDeploy }).make();
    // Check after planning, so that no save can slip in between, and before reporting the plan's errors,
    // which a conflict may have caused.
    const conflict = this.#conflictOf(body);
    if (conflict !== undefined) return fail(conflict);
    if (!planned.ok) return planned;
    // A deploy also answers for the definitions that it leaves unchanged.
    const withUnchanged = <One extends { readonly name: string }>(
      bundled: readonly One[],
      changed: readonly One[],
    ): One[] => [
      ...new Map(
        [...(isDeploy === true ? bundled : []), ...changed].map((one) => [one.name, one]),
      ).values(),
    ];
    const refusal = await refusalOfDeclarations(this.#deps.cluster.ports.turns, this.#deps, {
      functions: withUnchanged(
        functions,
        planned.value.functions.map(({ draft }) => draft),
      ),
      dags: withUnchanged(
        dags,
        planned.value.dags.map(({ draft }) => draft),
      ),
      triggers: withUnchanged(triggers, planned.value.triggers),
      indexes: body.indexes ?? [],
      removed,
    });
    if (refusal !== undefined) return fail(refusal);
    const taken =
      body.deploy === true &&
      (checkTakeOver(planned.value.answer, deployer) ??
        checkOtherFolder(planned.value.answer.updated, deployer));
    if (taken) return fail(taken);
    const { changes, kept } = await this.#compareKeys(entries.value, onConflict === 'replace');
    if (!options.isDryRun && planned.value.triggers.some(({ http }) => http !== undefined)) {
      const opened = await this.#deps.endpoints.open();
      if (!opened.ok) return opened;
    }
    const written = changes.length;
    const replaced = changes.filter(({ before }) => before !== undefined).length;
    const needed = new Set([...secrets, ...secretsNamedBy(functions)]);
    const answer = {
      ...planned.value.answer,
      formChanges: formChangesOf(planned.value.functions),
      keys: written + kept > 0 ? { written, replaced, kept } : undefined,
      warnings: unlessEmpty([
        ...functions.flatMap(({ name, warnings = [] }) =>
          warnings.map((warning) => ({ function: name, ...warning })),
        ),
        ...(planned.value.answer.warnings ?? []),
      ]),
      missingSecrets: unlessEmpty([...needed].filter((name) => !this.#deps.hasSecret(name))),
    };
    const batch = {
      ...planned.value,
      keys: changes,
      runsKeyTriggers: body.runKeyTriggers,
      answer,
      history: named && NO_HISTORY_CHANGE,
    };
    return body.deploy === true ? this.#asDeploy(body, drafts, batch, deployer) : succeed(batch);
  }

  /** Resolves to the changed functions that loaded only in part. */
  async #load({ functions }: Batch): Promise<Result<readonly string[]>> {
    if (functions.length === 0) return succeed([]);
    const { loadFunctions, hasSecret } = this.#deps;
    const definitions = functions.map(({ draft, before }) => ({
      ...draft,
      version: (before?.version ?? 0) + 1,
    }));
    const loaded = await loadFunctions(definitions);
    if (loaded.ok) return loaded;
    const { failure } = loaded;
    const causes = secretsNamedBy(definitions.filter(({ name }) => name === failure.function))
      .filter((name) => !hasSecret(name))
      .map((name) => ` The secret ${name} is not set, which may be the cause.`);
    return fail({ ...failure, detail: failure.detail + causes.join('') });
  }

  async #asDeploy(
    body: Body,
    drafts: Drafts,
    batch: Planned,
    deployer: Deployer,
  ): Promise<Result<Planned>> {
    const { cluster } = this.#deps;
    const loaded = await this.#load(batch);
    if (!loaded.ok) return loaded;
    const dags = dagsOf(body).map((dag) => draftOf(dag.name, dag));
    const answer = {
      ...batch.answer,
      stale:
        body.prune === true
          ? undefined
          : unlessEmpty(pathsOf(namesBeyond(this.#deps, drafts, deployer))),
      spared: body.prune === true ? sparedBy(this.#deps, drafts, deployer) : undefined,
      takenOver: takenOverBy(batch.answer, deployer),
      waitingRuns: await countWaitingRuns(this.#deps, batch),
      lowered: unlessEmpty(loweredIn(cluster.space, { functions: body.functions ?? [], dags })),
      packages: packagesOf(drafts.functions),
      partlyLoaded: unlessEmpty([...loaded.value]),
    };
    const history = await historyOfDeploy(this.#deps, drafts, batch, deployer, body.indexes ?? []);
    return succeed({ ...batch, answer, history });
  }

  /**
   * Builds the edited functions concurrently, wherever they are in the list. No build starts after a failure.
   */
  #draftsOf({ functions = [] }: Body, options: DraftOptions): Promise<Result<Built>[]> {
    const inTurn = fewAtATime(DRAFTS_AT_ONCE);
    let failed: Result<Built> | undefined;
    return Promise.all(
      functions.map((bundled) =>
        inTurn(async () => {
          const drafted = failed ?? (await this.#draftOf(bundled, options));
          if (!drafted.ok) failed = drafted;
          return drafted;
        }),
      ),
    );
  }

  async #draftOf(
    body: FunctionBody & { readonly name: string },
    options: DraftOptions,
  ): Promise<Result<Built>> {
    const { turns } = this.#deps.cluster.ports;
    if (turns.isSliceOver()) await turns.nextTurn();
    const digest = digestOf(JSON.stringify(body));
    const present = this.#deps.catalog.functions.named(body.name);
    if (present !== undefined && this.#builtFrom.get(present) === digest)
      return succeed([present, digest]);
    const draft = await this.#deps.draftFunction(body.name, body, options);
    return draft.ok ? succeed([draft.value, digest]) : draft;
  }

  /** Leaves out the keys that have expired since the export. */
  async #entriesOf(data: NonNullable<Body['data']>): Promise<Result<readonly KeyValue[]>> {
    const { turns, nowMs: readMs } = this.#deps.cluster.ports;
    const entries = new Map<string, KeyValue>();
    for (const { key, kind = 'register', value, expiresAt } of data) {
      if (turns.isSliceOver()) await turns.nextTurn();
      const expiresAtMs = expiresAt === undefined ? undefined : parseTime(expiresAt);
      const entry = typeof value === 'string' && normalized({ key, kind, value, expiresAtMs });
      if (!entry) return fail(invalid(`The key ${shown(key)} needs ${EXPECTED[kind]}`, { key }));
      if (entry.expiresAtMs !== expiresAtMs)
        return fail(invalid(`The key ${shown(key)} is a ${kind}, which cannot expire`, { key }));
      if (entries.has(key)) return fail(invalid(`The bundle has ${shown(key)} twice`, { key }));
      entries.set(key, entry);
    }
    const nowMs = readMs();
    return succeed(
      [...entries.values()].filter(({ expiresAtMs = Infinity }) => expiresAtMs > nowMs),
    );
  }

  async #compareKeys(entries: readonly KeyValue[], overwrites: boolean) {
    const { gateway, ports } = this.#deps.cluster;
    const changes: Change<KeyValue>[] = [];
    let kept = 0;
    for (const part of inParts(entries)) {
      await ports.turns.nextTurn();
      const held = await Promise.all(part.map(({ key }) => gateway.get(key)));
      for (const [at, draft] of part.entries()) {
        const before = keyValueOf(draft.key, held[at]);
        const fields = ['kind', 'value', 'expiresAtMs'] as const;
        if (before !== undefined && fields.every((field) => before[field] === draft[field]))
          continue;
        if (before === undefined || overwrites) changes.push({ draft, before });
        else kept += 1;
      }
    }
    return { changes, kept };
  }
}
