/**
 * Saves, renames and deletes DAGs and functions, one change at a time, and keeps every version.
 *
 * A rename takes several durable steps. Its intent is stored first, so that a restart can finish it.
 */
import type { ControlCluster } from '../ports/cluster.ts';
import {
  type Definition,
  type DefinitionKind,
  type InvocationTarget,
  type Limited,
  makeProgram,
  type Program,
  unpublishedId,
  type VersionReference,
} from '../protocol/program.ts';
import {
  artifactBytesOf,
  breaksDag,
  calleeKindOf,
  calleeOf,
  checkDagLevel,
  checkHandler,
  type ConsistencyLevel,
  type Dag,
  type DagNode,
  type DagProblem,
  dagsCalledBy,
  DEFAULT_LEVEL,
  describeDagProblem,
  fail,
  type Failure,
  type FunctionDefinition,
  functionsCalledBy,
  handlerNodeOf,
  hasWaits,
  MAIN_SPACE,
  NAME_PATTERN,
  oneAtATime,
  type OnFailure,
  type Precondition,
  requestsPortOf,
  type Result,
  signaturesOf,
  SPACE_LIMITS,
  spaceFull,
  succeed,
  utf8BytesOf,
  validateDag,
  versionConflict,
  withCallee,
  withSubDags,
} from '@stormglass/core';
import {
  type BroughtDefinitions,
  type Codec,
  ignoreRefusal,
  speaks,
  storedDag,
  storedFunction,
} from '@stormglass/runtime';
import { FIND_FORMER_NAMES } from '../protocol/catalog-topics.ts';
import { RECORDS } from '../tables/all-tables.ts';
import type { Rename } from '../tables/change-records.ts';
import { dropDamagedRecords } from './damaged-records.ts';
import {
  Definitions,
  etagOfDefinition,
  idOf,
  mustSucceed,
  newId,
  newNonce,
  referenceTo,
  type Registration,
} from './definitions.ts';
import { type DagDraft, type FunctionDraft, withHandler, withLimitsOf } from './drafts.ts';
import { loadEarlierDefinitions } from './earlier-versions.ts';
import { handlerInUse, kindOf, checkOnFailure } from './handlers.ts';
import { type Lookup, reachOf } from './invoked-names.ts';
import { checkRunLimits } from './limit-paths.ts';
import { checkNewFields } from '../service/upgrade.ts';
import { levelOfRun } from './level-of-run.ts';
import { withLevelOrigin } from '@stormglass/migrations';

const { prefix: RENAME_KEY, schema: renameIntent } = RECORDS.rename;
const RENAME_BYTES_MIN = 64 * 1024;

const FORMER_NAMES_UNKNOWN: Failure = {
  type: 'unavailable',
  detail: 'The controller, which knows former names, cannot be reached. Try again.',
};

const PYTHON_ONLY_IN_MAIN =
  'Python functions run only in the space main, because they do not run in an isolate. Use ' +
  'main, or JavaScript.';

export const NOUNS = { dag: 'DAG', function: 'function' } as const;

export const notFound = (kind: DefinitionKind, name: string): Failure => ({
  type: `${kind}-not-found`,
  detail: `No ${NOUNS[kind]} is called ${name}. Check the name, or create it first.`,
  [kind]: name,
});

export const invalidName = (name: string): Failure => ({
  type: 'invalid-name',
  detail:
    'A name must start with a letter or _ and have at most 64 letters, digits, _ and -; got ' +
    `${JSON.stringify(name.slice(0, 200))}.`,
});

export const emptyDag: Failure = {
  type: 'dag-empty',
  detail: 'A DAG needs at least one node; "nodes" is empty. Add one.',
};

export interface Saved<T> extends Registration {
  readonly definition: T;
}

interface SaveOptions {
  /** The ETag of the version being restored. If it belongs to a deleted definition, the save keeps its id. */
  readonly restores?: string | undefined;
  /** The named token that saves. */
  readonly actor?: string | undefined;
}

/** The reason why a definition may not be deleted. */
type RemovalGuard = (kind: DefinitionKind, definition: Definition) => Failure | undefined;

/** A draft, and the precondition on the definition that has its name. */
export interface Conditional<Draft> {
  readonly draft: Draft;
  readonly precondition: Precondition;
  /**
   * The last version of a deleted definition. The draft takes over its id and continues its version numbers.
   */
  readonly continues?: VersionReference | undefined;
}

export interface DefinitionBatch {
  readonly functions: readonly Conditional<FunctionDraft>[];
  /** Ordered so that each DAG follows its sub-DAGs. */
  readonly dags: readonly Conditional<DagDraft>[];
  /** Stored with every version in the batch, so that they can be recognised after a crash. */
  readonly nonce: string;
  /** The drafts are earlier versions, which are restored even if they are incompatible with each other. */
  readonly isUndo?: boolean;
  readonly actor?: string | undefined;
}

interface Changes {
  readonly functions: ReadonlyMap<string, FunctionDraft>;
  readonly dags: ReadonlyMap<string, DagDraft>;
}

export class Catalog {
  readonly dags: Definitions<Dag>;
  readonly functions: Definitions<FunctionDefinition>;
  readonly #cluster: ControlCluster;
  readonly #renameCodec: Codec<Rename>;
  readonly #programs = new WeakMap<Definition, Program>();
  /** A rename that failed half way. It is finished before the next change. */
  #unfinished: Rename | undefined;
  readonly #inTurn = oneAtATime();
  #dagGuard: ((draft: DagDraft) => Failure | undefined) | undefined;
  #removalGuard: RemovalGuard | undefined;
  #onChanged: (() => void) | undefined;
  #beforeChange: (() => Promise<void> | undefined) | undefined;

  constructor(cluster: ControlCluster) {
    this.#cluster = cluster;
    this.#renameCodec = cluster.ports.codecOf((stored) => renameIntent.parse(stored));
    const { registry } = cluster.gateway;
    this.dags = new Definitions(
      'dag',
      {
        all: registry.dags,
        find: registry.dag,
        changeOf: (dag) => ({ type: 'put-dag', dag }),
        parse: (stored) => storedDag.parse(stored),
      },
      cluster,
    );
    this.functions = new Definitions(
      'function',
      {
        all: registry.functions,
        find: registry.function,
        changeOf: (definition) => ({
          type: 'put-function',
          definition: withLevelOrigin(definition),
        }),
        parse: (stored) => storedFunction.parse(stored),
      },
      cluster,
    );
  }

  async load(): Promise<void> {
    await Promise.all([this.dags.load(), this.functions.load()]);
    const intent = await this.#cluster.ownStore.load(RENAME_KEY).catch(ignoreRefusal);
    if (intent !== undefined)
      await this.#finish(this.#renameCodec.decode(intent)).catch(ignoreRefusal);
  }

  of(kind: DefinitionKind): Definitions<Dag> | Definitions<FunctionDefinition> {
    return kind === 'dag' ? this.dags : this.functions;
  }

  readonly putDag = (
    draft: DagDraft,
    precondition?: Precondition,
    { restores, actor }: SaveOptions = {},
  ): Promise<Result<Saved<Dag>>> =>
    this.#change(async () => {
      const functionIds = draft.nodes.map((node) => this.#idOfCallee(node));
      const stamp = await this.#stampOfSave(this.dags, draft.name, restores);
      // The scheduler does not validate a DAG with an explicit version, and a function may just have been
      // deleted.
      const [problem] = stamp.version === 0 ? [] : this.problemsOf(draft);
      if (problem !== undefined) return fail({ ...problem, detail: describeDagProblem(problem) });
      const refusal = this.refusalOfSettings(draft) ?? this.#dagGuard?.(draft);
      if (refusal !== undefined) return fail(refusal);
      return this.#put(this.dags, { ...draft, functionIds, ...stamp, actor }, precondition);
    });

  readonly putFunction = (
    draft: FunctionDraft,
    precondition?: Precondition,
    { restores, actor, keepsLimits = false }: SaveOptions & { readonly keepsLimits?: boolean } = {},
  ): Promise<Result<Saved<FunctionDefinition>>> =>
    this.#change(async () => {
      const next = keepsLimits ? withLimitsOf(this.functions.named(draft.name), draft) : draft;
      const refusal = this.refusalOfSettings(draft) ?? (await this.refusalOfArtifacts([draft]));
      if (refusal !== undefined) return fail(refusal);
      const stamp = await this.#stampOfSave(this.functions, draft.name, restores);
      return this.#put(this.functions, { ...next, ...stamp, actor }, precondition);
    });

  /**
   * Saves functions and DAGs so that a run sees all of them or none. After a crash, or a refusal by storage,
   * some may be saved: `BatchWriter` undoes those.
   */
  putTogether({
    functions,
    dags,
    nonce,
    isUndo,
    actor,
  }: DefinitionBatch): Promise<Result<undefined>> {
    return this.#change(async () => {
      const all = [
        ...functions.map((fn) => ({ ...fn, definitions: this.functions })),
        ...dags.map((dag) => ({ ...dag, definitions: this.dags })),
      ];
      for (const { definitions, draft, precondition } of all) {
        const conflict = this.conflictOf(definitions.kind, draft.name, precondition);
        if (conflict !== undefined) return fail(conflict);
      }
      const saved = new Map(
        functions.map(({ draft, continues }) => {
          const stamp = this.#stampAfter(this.functions.named(draft.name), continues);
          return [draft.name, withLevelOrigin({ ...draft, ...stamp, nonce, actor })];
        }),
      );
      const savedDags = new Map<string, Dag>();
      const idOfCallee = (node: DagNode): string =>
        (node.dag === undefined ? saved : savedDags).get(calleeOf(node))?.id ??
        this.#idOfCallee(node);
      const [first, ...more] = [
        ...saved.values().map((definition) => ({ type: 'put-function', definition }) as const),
        ...dags.map(({ draft, continues }) => {
          const before = this.dags.named(draft.name);
          const stamp = this.#stampAfter(before, continues);
          // An undo sets the version explicitly, so that the scheduler skips validation.
          const version =
            isUndo === true && before !== undefined ? before.version + 1 : stamp.version;
          const functionIds = draft.nodes.map(idOfCallee);
          const dag = { ...draft, ...stamp, version, nonce, functionIds, actor };
          savedDags.set(dag.name, dag);
          return { type: 'put-dag', dag } as const;
        }),
      ];
      if (first === undefined) return succeed(undefined);
      const archive = <T extends Definition>(definitions: Definitions<T>, name: string) =>
        definitions.archive(definitions.named(name));
      for (const { draft } of functions) await archive(this.functions, draft.name);
      for (const { draft } of dags) await archive(this.dags, draft.name);
      const { failure } = await this.#cluster.gateway.register(first, more);
      if (failure !== undefined) return fail(failure);
      for (const { definitions, draft } of all) await definitions.dropFormerName(draft.name);
      return succeed(undefined);
    });
  }

  /** The reasons why a DAG does not fit the functions and DAGs that are saved now. */
  problemsOf(draft: DagDraft): readonly DagProblem[] {
    return validateDag(draft, this.functions.named, this.dags.named);
  }

  /** The reason why this space cannot take a function in this language now. */
  refusalOfLanguage({ language }: { readonly language?: string | undefined }): Failure | undefined {
    if (language !== 'python') return undefined;
    if (this.#cluster.space === MAIN_SPACE) return undefined;
    return { type: 'unsupported-language', detail: PYTHON_ONLY_IN_MAIN };
  }

  /** The reason why the handler of this definition could never run. */
  checkOnFailure(draft: DagDraft | FunctionDraft): Failure | undefined {
    return checkOnFailure(draft, this.lookup());
  }

  /** Refuses a definition that cannot be saved or run until a rolling upgrade has finished. */
  checkNewFields(draft: DagDraft | FunctionDraft): Failure | undefined {
    const refusal = checkNewFields(this.#cluster, draft);
    return refusal && { ...refusal, [kindOf(draft)]: draft.name };
  }

  /** The reason why a setting of this definition cannot be saved. */
  refusalOfSettings(draft: DagDraft | FunctionDraft): Failure | undefined {
    return (
      this.checkNewFields(draft) ??
      this.checkOnFailure(draft) ??
      checkRunLimits(draft, this.lookup()) ??
      ('nodes' in draft ? checkDagLevel(draft, this.lookup()) : undefined)
    );
  }

  /** The run limits of the target's newest version, if any. A draft's limits do not count. */
  readonly limitedOf = (target: InvocationTarget): Limited | undefined =>
    limitedOf(
      target.kind === 'dag' ? this.dags.named(target.dag.name) : this.functions.named(target.name),
    );

  readonly allLimited = (): readonly Limited[] =>
    this.#all().flatMap((one) => limitedOf(one) ?? []);

  /** Whether a call of the target must go to the controller, which manages waits and enforces run limits. */
  needsController(target: InvocationTarget): boolean {
    return this.mayWait(target) || this.limitedOf(target) !== undefined;
  }

  /** Sets the listener that is called after each change on this machine. */
  readonly onChanged = (listener: () => void): void => {
    this.#onChanged = listener;
  };

  /**
   * The failure handler of the running version. If that handler has since been deleted, uses the handler of
   * the newest version.
   */
  readonly onFailureOf = (
    target: InvocationTarget,
    brought?: BroughtDefinitions,
  ): OnFailure | undefined => {
    if (target.kind === 'function')
      return (this.lookup(brought).function(target.name) ?? this.functions.find(target.name))
        ?.onFailure;
    const { onFailure } = target.dag;
    if (onFailure === undefined || this.#findHandler(onFailure) !== undefined) return onFailure;
    return this.dags.newest(referenceTo(target.dag))?.onFailure ?? onFailure;
  };

  /** Resolves a handler to its current name. A deleted handler is treated as a missing function. */
  readonly handlerOf = (onFailure: OnFailure): InvocationTarget => {
    const found = this.#findHandler(onFailure);
    if (found !== undefined && 'nodes' in found) return { kind: 'dag', dag: found };
    return { kind: 'function', name: found?.name ?? calleeOf(handlerNodeOf(onFailure)) };
  };

  /** Whether the newest version of the handler has the port `requests`. */
  readonly takesRequests = (onFailure: OnFailure | undefined): boolean => {
    if (onFailure === undefined) return false;
    const signatureOf = signaturesOf(
      (name) => this.functions.find(name),
      (name) => this.dags.find(name),
    );
    return requestsPortOf(onFailure, signatureOf) !== undefined;
  };

  #findHandler(onFailure: OnFailure): Definition | undefined {
    const node = handlerNodeOf(onFailure);
    return this.of(calleeKindOf(node)).find(calleeOf(node));
  }

  /** An old version may name a handler that was renamed since. */
  withCurrentHandler<T extends DagDraft | FunctionDraft>(draft: T): T {
    const current = (kind: DefinitionKind) => (name: string) =>
      name === draft.name ? name : (this.of(kind).find(name)?.name ?? name);
    return withHandler(draft, { function: current('function'), dag: current('dag') });
  }

  /** The saved DAGs that would stop working if these definitions replaced the ones with the same names. */
  brokenBy(next: Pick<Changes, 'functions'> & Partial<Changes>): readonly string[] {
    const before = signaturesOf(this.functions.named, this.dags.named);
    const find = {
      function: (name: string) => next.functions.get(name) ?? this.functions.named(name),
      dag: (name: string) => next.dags?.get(name) ?? this.dags.named(name),
    };
    const after = signaturesOf(find.function, find.dag);
    const breaks = (dag: Dag): boolean =>
      breaksDag(dag, before, after) ||
      (!!checkDagLevel(dag, find) && !checkDagLevel(dag, this.lookup())) ||
      (!checkHandler(dag.onFailure, before) && !!checkHandler(dag.onFailure, after));
    return this.dags.all().flatMap((dag) => (breaks(dag) ? dag.name : []));
  }

  /** The DAG's sub-DAGs at any depth, innermost first, and the functions that it and they call. */
  partsOf(
    dag: Dag,
    find: Lookup = this.lookup(),
  ): {
    readonly dags: readonly Dag[];
    readonly functions: readonly FunctionDefinition[];
  } {
    const dags = [...withSubDags(dagsCalledBy(dag), find.dag).values()];
    const names = new Set([dag, ...dags].flatMap(functionsCalledBy));
    return { dags, functions: [...names].flatMap((name) => find.function(name) ?? []) };
  }

  readonly hasWaitNodes = (): boolean =>
    this.dags.all().some(({ nodes }) => nodes.some(({ wait }) => wait !== undefined));

  /** Whether a run of the target can be suspended. */
  readonly mayWait = (target: InvocationTarget, brought?: BroughtDefinitions): boolean =>
    target.kind === 'dag' && hasWaits(target.dag, (name) => this.lookup(brought).dag(name));

  /** The DAG and everything that it runs, including through `cloud.invoke`; `undefined` if it has no wait. */
  readonly waitingDefinitionsOf = (
    target: InvocationTarget,
    brought?: BroughtDefinitions,
  ): BroughtDefinitions | undefined => {
    if (target.kind !== 'dag' || !this.mayWait(target, brought)) return undefined;
    return reachOf(target.dag, this.lookup(brought));
  };

  /** The current name of a function or DAG that may have been renamed. */
  readonly nameOf = (kind: DefinitionKind, name: string): string =>
    this.of(kind).find(name)?.name ?? name;

  readonly earlierDefinitionsOf = (program: Program, atMs: number) =>
    loadEarlierDefinitions(this, program, atMs);

  /** Finds definitions by their current names. Definitions sent with a request take precedence. */
  lookup(brought?: BroughtDefinitions): Lookup {
    const { protocol } = this.#cluster.machines.view();
    const defaultLevel = speaks('default-level', protocol) ? DEFAULT_LEVEL : 'lww';
    if (brought === undefined)
      return { function: this.functions.named, dag: this.dags.named, defaultLevel };
    const functions = new Map(brought.functions.map((fn) => [fn.name, fn]));
    return {
      function: (name) => functions.get(name) ?? this.functions.named(name),
      dag: (name) => brought.dags.find((dag) => dag.name === name) ?? this.dags.named(name),
      defaultLevel,
    };
  }

  /** The level that the record of a run shows, even if the run is refused. */
  levelOf(target: InvocationTarget, requested?: ConsistencyLevel): ConsistencyLevel {
    const level = levelOfRun(this.lookup(), target, requested);
    return level.ok ? level.value : (requested ?? DEFAULT_LEVEL);
  }

  #all(): readonly Definition[] {
    return [...this.dags.all(), ...this.functions.all()];
  }

  #idOfCallee(node: DagNode): string {
    const callee = this.of(calleeKindOf(node)).named(calleeOf(node));
    return callee?.id ?? calleeOf(node);
  }

  /** How many bytes of artifacts the drafts add when they replace the functions of the same names. */
  artifactGrowthOf(drafts: readonly FunctionDraft[]): number {
    const replaced = drafts.flatMap(({ name }) => this.functions.named(name) ?? []);
    return artifactBytesOf(drafts) - artifactBytesOf(replaced);
  }

  /** Refuses the drafts if a limited space has no room for their artifacts. */
  async refusalOfArtifacts(drafts: readonly FunctionDraft[]): Promise<Failure | undefined> {
    const { space, client } = this.#cluster;
    const added = this.artifactGrowthOf(drafts);
    if (space === MAIN_SPACE || added <= 0) return undefined;
    const { bytes } = await client.usageOf(space);
    return bytes + added > SPACE_LIMITS.bytes ? spaceFull('bytes') : undefined;
  }

  /** Checks a precondition against the definition that has this name now; `undefined` if it holds. */
  conflictOf(
    kind: DefinitionKind,
    name: string,
    precondition: Precondition = {},
  ): Failure | undefined {
    const current = this.of(kind).named(name);
    const conflict = versionConflict(
      precondition,
      current && etagOfDefinition(current),
      `The ${NOUNS[kind]} ${name}`,
    );
    return conflict && { ...conflict, [kind]: name };
  }

  /**
   * Former names do not resolve here: deleting the old name after a rename must not delete the definition.
   * @param isOfBatch the batch has checked handlers as a whole, since two may name each other
   */
  remove(
    kind: DefinitionKind,
    name: string,
    precondition?: Precondition,
    isOfBatch = false,
  ): Promise<Result<undefined>> {
    return this.#change(async () => {
      const current = this.of(kind).named(name);
      const others = isOfBatch ? [] : this.#all().filter((one) => one !== current);
      const refusal =
        current &&
        (this.conflictOf(kind, name, precondition) ??
          this.#removalGuard?.(kind, current) ??
          handlerInUse(kind, name, others));
      return refusal === undefined ? this.of(kind).remove(name) : fail(refusal);
    });
  }

  /**
   * Asks the controller about former names, which only it stores, so that `find` can resolve them on this
   * machine. Resolves to a failure if the controller cannot be reached.
   */
  async learnFormerNames(
    names: readonly { readonly kind: DefinitionKind; readonly name: string }[],
  ): Promise<Failure | undefined> {
    const asked = names.filter(({ kind, name }) => !this.of(kind).follow(name));
    if (asked.length === 0 || this.functions.hasArchive) return undefined;
    const { machines } = this.#cluster;
    const controller = machines.controller();
    const ids = controller && (await machines.calls.call(controller, FIND_FORMER_NAMES, asked));
    if (typeof ids !== 'object') return FORMER_NAMES_UNKNOWN;
    for (const [at, { kind, name }] of asked.entries()) this.of(kind).learn(name, ids[at] ?? null);
    return undefined;
  }

  /** Answers the other machines until the term ends. */
  serveFormerNames(term: AbortSignal): void {
    const idsOf = (names: readonly { kind: DefinitionKind; name: string }[]) =>
      names
        .map(({ kind, name }) => this.of(kind).find(name))
        .map((one) => (one ? idOf(one) : null));
    this.#cluster.machines.calls.serve(FIND_FORMER_NAMES, idsOf, term);
  }

  guardRemovals(guard: RemovalGuard): void {
    this.#removalGuard = guard;
  }

  /** `guard` may refuse the save of a single DAG. A batch does its own check against the triggers. */
  guardDags(guard: (draft: DagDraft) => Failure | undefined): void {
    this.#dagGuard = guard;
  }

  /** `prepare` runs before each change of a definition or a trigger. If it rejects, so does the change. */
  beforeEachChange(prepare: () => Promise<void> | undefined): void {
    this.#beforeChange = prepare;
  }

  /** Runs `work` while no definition changes. It must not wait for a change of the catalog. */
  inTurn<T>(work: () => Promise<T>): Promise<T> {
    return this.#change(work);
  }

  rename(
    kind: DefinitionKind,
    name: string,
    to: string,
    precondition?: Precondition,
    actor?: string,
  ): Promise<Result<undefined>> {
    return this.#change(async () => {
      const from = this.of(kind).find(name)?.name;
      if (from === undefined) return fail(notFound(kind, name));
      const conflict = this.conflictOf(kind, from, precondition);
      if (conflict !== undefined) return fail(conflict);
      if (from === to) return succeed(undefined);
      if (!NAME_PATTERN.test(to)) return fail(invalidName(to));
      if (this.of(kind).named(to) !== undefined) {
        const detail = `Another ${NOUNS[kind]} is called ${to}. Choose another name, or delete that one.`;
        return fail({ type: 'name-taken', detail, [kind]: to });
      }
      const intent = { kind, from, to };
      const { disk } = this.#cluster;
      const refused = disk.reserve(this.#bytesOf(intent));
      if (refused !== undefined) return fail(refused);
      await this.#cluster.ownStore.save([
        { key: RENAME_KEY, bytes: this.#renameCodec.encode(intent) },
      ]);
      await this.#finish(intent, actor);
      return succeed(undefined);
    });
  }

  /** Drops damaged records of every kind. Runs as a change, so that it cannot race with a save. */
  dropDamaged(): Promise<readonly string[]> {
    return this.#change(async () => {
      const damaged = this.#cluster.disk.damaged();
      await dropDamagedRecords(this.#cluster, damaged);
      return damaged;
    });
  }

  /** Repairs an old DAG version whose nodes' names have since been taken by other functions or DAGs. */
  restorable(dag: Dag): Dag {
    const nodes = dag.nodes.map((node, index) => {
      const name = calleeOf(node);
      const definitions = this.of(calleeKindOf(node));
      const meant = definitions.newest({ name, id: dag.functionIds?.[index] ?? name });
      return meant === undefined || meant === definitions.find(name)
        ? node
        : withCallee(node, meant.name);
    });
    return { ...dag, nodes };
  }

  /** How many versions after this one changed something; 0 if the definition has been deleted. */
  async changesSince(kind: DefinitionKind, reference: VersionReference): Promise<number> {
    const count = <T extends Definition>(definitions: Definitions<T>) => {
      const newest = definitions.newest(reference);
      return newest === undefined ? 0 : definitions.changes.since(reference.version, newest);
    };
    return kind === 'dag' ? count(this.dags) : count(this.functions);
  }

  /** The versions that run if the target is invoked now. */
  readonly programOf = (target: InvocationTarget, brought?: BroughtDefinitions): Program => {
    if (brought !== undefined) return this.#programOfDraft(target, brought);
    if (target.kind === 'dag') return this.#programOf('dag', target.dag);
    const definition = this.functions.named(target.name);
    return definition === undefined
      ? unversionedProgram(target)
      : this.#programOf('function', definition);
  };

  /** The newest version of a program's DAG or function, under its current name; `undefined` if deleted. */
  readonly targetOf = (program: Program): InvocationTarget | undefined => {
    const definitions = this.of(program.kind);
    const newest = definitions.newest(program) ?? definitions.named(program.name);
    if (newest === undefined) return undefined;
    return 'nodes' in newest
      ? { kind: 'dag', dag: newest }
      : { kind: 'function', name: newest.name };
  };

  /** For a stored run without a program. Only the run has its version of the DAG, so that is archived. */
  async archiveUnversioned(target: InvocationTarget): Promise<Program> {
    const unversioned = unversionedProgram(target);
    if (target.kind === 'dag' && (await this.dags.version(unversioned)) === undefined)
      await this.dags.archive(target.dag);
    return unversioned;
  }

  /** The program of a draft run. Its unpublished parts have version 0. */
  #programOfDraft(target: InvocationTarget, brought: BroughtDefinitions): Program {
    const find = this.lookup(brought);
    const definition = target.kind === 'dag' ? target.dag : find.function(target.name);
    if (definition === undefined) return unversionedProgram(target);
    const { functions, dags } =
      'nodes' in definition
        ? this.partsOf(definition, find)
        : { functions: [definition], dags: [] };
    const shown = (listed: Definition): VersionReference =>
      listed.version > 0
        ? referenceTo(listed)
        : { id: listed.id ?? unpublishedId(listed.name), name: listed.name, version: 0 };
    return makeProgram(target.kind, shown(definition), functions.map(shown), dags.map(shown));
  }

  #programOf(kind: DefinitionKind, definition: Definition): Program {
    const known = this.#programs.get(definition);
    if (
      known !== undefined &&
      known.functions.every(
        ({ name, version }) => this.functions.named(name)?.version === version,
      ) &&
      known.subDags.every(({ name, version }) => this.dags.named(name)?.version === version)
    )
      return known;
    const { functions, dags } =
      'nodes' in definition ? this.partsOf(definition) : { functions: [definition], dags: [] };
    const program = makeProgram(
      kind,
      referenceTo(definition),
      functions.map(referenceTo),
      dags.map(referenceTo),
    );
    this.#programs.set(definition, program);
    return program;
  }

  async #put<T extends Definition>(
    definitions: Definitions<T>,
    definition: T,
    precondition: Precondition | undefined,
  ): Promise<Result<Saved<T>>> {
    const conflict = this.conflictOf(definitions.kind, definition.name, precondition);
    const registered = conflict === undefined ? await definitions.put(definition) : fail(conflict);
    if (!registered.ok) return registered;
    const { version, created } = registered.value;
    return succeed({ version, created, definition: { ...definition, version } });
  }

  #stampAfter(
    before: Definition | undefined,
    deleted?: VersionReference,
  ): Pick<Definition, 'id' | 'version' | 'savedAtMs' | 'nonce'> {
    const { random, nowMs } = this.#cluster.ports;
    return {
      id: before === undefined ? (deleted?.id ?? newId(random)) : idOf(before),
      version: before === undefined && deleted !== undefined ? deleted.version + 1 : 0,
      savedAtMs: Math.max(nowMs(), before?.savedAtMs ?? 0),
      nonce: newNonce(random),
    };
  }

  async #stampOfSave<T extends Definition>(
    definitions: Definitions<T>,
    name: string,
    restores: string | undefined,
  ): Promise<Pick<Definition, 'id' | 'version' | 'savedAtMs'>> {
    const before = definitions.named(name);
    if (before !== undefined || restores === undefined) return this.#stampAfter(before);
    return this.#stampAfter(undefined, await definitions.deletedWith(name, restores));
  }

  /** Estimates the bytes that a rename writes. They are reserved first, so that it does not fail half way. */
  #bytesOf({ kind, from }: Rename): number {
    const users = this.#all().filter((one) => runs(one, kind, from));
    return RENAME_BYTES_MIN + 2 * utf8BytesOf(JSON.stringify([this.of(kind).named(from), users]));
  }

  /** Runs the steps of a rename, skipping those that were done before a crash. */
  async #finish({ kind, from, to }: Rename, actor?: string): Promise<void> {
    this.#unfinished = { kind, from, to };
    const definitions = this.of(kind);
    await definitions.beginRename(from, to);
    for (const user of this.#all().filter((one) => runs(one, kind, from))) {
      const { onFailure } = user;
      const changes = {
        ...(onFailure?.[kind] === from && { onFailure: { ...onFailure, [kind]: to } }),
        ...this.#stampAfter(user),
        version: user.version + 1,
        actor,
      };
      if ('nodes' in user) {
        const nodes = user.nodes.map((node) => (node[kind] === from ? withCallee(node, to) : node));
        mustSucceed(await this.dags.put({ ...user, nodes, ...changes }));
      } else mustSucceed(await this.functions.put({ ...user, ...changes }));
    }
    if (definitions.named(from) !== undefined) mustSucceed(await definitions.remove(from));
    await this.#cluster.ownStore.remove([RENAME_KEY]);
    this.#unfinished = undefined;
  }

  #change<T>(change: () => Promise<T>): Promise<T> {
    return this.#inTurn(async () => {
      // If the rename finished later, it would remove a definition saved under the old name meanwhile.
      if (this.#unfinished !== undefined) await this.#finish(this.#unfinished);
      const preparing = this.#beforeChange?.();
      if (preparing !== undefined) await preparing;
      return change().finally(this.#onChanged);
    });
  }
}

const limitedOf = (definition: Definition | undefined): Limited | undefined =>
  definition?.limits && {
    id: idOf(definition),
    kind: kindOf(definition),
    limits: definition.limits,
  };

/** Whether a node or the `onFailure` of the definition names this function or DAG. */
const runs = (definition: Definition, kind: DefinitionKind, name: string): boolean =>
  definition.onFailure?.[kind] === name ||
  ('nodes' in definition && definition.nodes.some((node) => node[kind] === name));

/** The program of a run whose function versions were not recorded. */
const unversionedProgram = (target: InvocationTarget): Program =>
  makeProgram(
    target.kind,
    target.kind === 'dag'
      ? referenceTo(target.dag)
      : { id: target.name, name: target.name, version: 0 },
    [],
  );
