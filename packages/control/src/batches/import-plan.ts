/**
 * Compares the definitions of a bundle with those of a space, and decides what becomes of each. It checks
 * DAGs and triggers against the functions as they will be, so that they can change together.
 */
import type { BundleImported, ConflictChoice, DagWarning } from '@stormglass/contract';
import { mapInSlices } from '../service/map-in-slices.ts';
import {
  belongsToLayout,
  checkDagLevel,
  type Dag,
  dagsCalledBy,
  describeDagProblem,
  fail,
  type Failure,
  type FunctionDefinition,
  functionsCalledBy,
  type Result,
  succeed,
  validateDag,
  withSubDags,
} from '@stormglass/core';
import { emptyDag, NOUNS } from '../catalog/catalog.ts';
import { findDagWarnings } from '../catalog/dag-warnings.ts';
import { type DagDraft, type FunctionDraft, withCallees, withHandler } from '../catalog/drafts.ts';
import { handlerInUse, kindOf, checkOnFailure } from '../catalog/handlers.ts';
import { checkRunLimits } from '../catalog/limit-paths.ts';
import { areEqualDags, areEqualFunctions } from '../catalog/equal-versions.ts';
import { invokes, starts } from '../catalog/invoked-names.ts';
import type { NamedBody } from '../triggers/check-trigger.ts';
import { reviewOfTrigger, type SpaceContext } from '../triggers/trigger-warnings.ts';
import { routeOf } from '../triggers/triggers.ts';
import { type BatchDependencies, digestOfTrigger } from './batch-intent.ts';
import type { Batch, Change, Names } from './batch-writer.ts';
import { freeName } from './free-name.ts';
import { settingChangesIn } from './setting-changes.ts';

export interface Drafts {
  readonly functions: readonly FunctionDraft[];
  readonly dags: readonly DagDraft[];
  readonly triggers: readonly NamedBody[];
  /** The names to delete. None of them is among the drafts. */
  readonly removed?: Names | undefined;
  readonly onConflict?: ConflictChoice | undefined;
  readonly enableTriggers?: boolean | undefined;
  /**
   * A deploy refuses new warnings about conditions. An export or a rollback may keep those that its
   * definitions already had.
   */
  readonly isDeploy?: boolean | undefined;
}

interface Named {
  readonly name: string;
}

/** Records what the import does with each entry of one list in a bundle. */
class ListPlan<Draft extends Named, Present extends Named> {
  readonly changes = new Map<string, Change<Draft, Present>>();
  readonly equal: Draft[] = [];
  /** The names whose content differs, and for which the server's version is kept. */
  readonly kept: string[] = [];
  readonly copies = new Map<string, string>();
  readonly list: string;
  readonly #names: ReadonlySet<string>;
  readonly #find: (name: string) => Present | undefined;

  constructor(
    list: string,
    bundled: readonly Named[],
    find: (name: string) => Present | undefined,
  ) {
    this.list = list;
    this.#names = new Set(bundled.map(({ name }) => name));
    this.#find = find;
  }

  /** The name that a reference in the bundle resolves to; `undefined` if the bundle has no such entry. */
  nameOf(name: string): string | undefined {
    return this.copies.get(name) ?? (this.#names.has(name) ? name : undefined);
  }

  update(change: (draft: Draft) => Draft): void {
    for (const [name, planned] of this.changes)
      this.changes.set(name, { ...planned, draft: change(planned.draft) });
  }

  drafts(): ReadonlyMap<string, Draft> {
    return new Map(Array.from(this.changes, ([name, { draft }]) => [name, draft]));
  }

  add(draft: Draft, isEqual: (present: Present) => boolean, choice: ConflictChoice = 'keep'): void {
    const { name } = draft;
    const before = this.#find(name);
    if (before !== undefined && isEqual(before)) this.equal.push(draft);
    else if (before === undefined || choice === 'replace')
      this.changes.set(name, { draft, before });
    else if (choice === 'keep') this.kept.push(name);
    else {
      const free = freeName(
        name,
        (one) => this.#names.has(one) || this.changes.has(one) || this.#find(one) !== undefined,
      );
      this.copies.set(name, free);
      this.changes.set(free, { draft: { ...draft, name: free } });
    }
  }
}

const NAMES_SHOWN_MAX = 5;

function namesTaken(names: readonly string[]): Failure {
  const more = names.length - NAMES_SHOWN_MAX;
  const listed = names.slice(0, NAMES_SHOWN_MAX).join(', ') + (more > 0 ? ` and ${more} more` : '');
  const detail =
    `The server has ${listed} with different content, so nothing was imported. Set ` +
    '--on-conflict ("onConflict" in a bundle) to keep, replace or copy.';
  return { type: 'names-taken', detail, names };
}

export const unlessEmpty = <T>(list: T[]): T[] | undefined => (list.length > 0 ? list : undefined);

/** Such as `functions/charge`. */
export const pathsOf = (names: Partial<Names> = {}): string[] =>
  Object.entries(names).flatMap(([list, ofList]) => ofList.map((name) => `${list}/${name}`));

export class ImportPlan {
  readonly #deps: BatchDependencies;
  readonly #drafts: Drafts;
  readonly #functions;
  readonly #dags;
  readonly #triggers;

  constructor(deps: BatchDependencies, drafts: Drafts) {
    const { catalog, triggers } = deps;
    this.#deps = deps;
    this.#drafts = drafts;
    this.#functions = new ListPlan<FunctionDraft, FunctionDefinition>(
      'functions',
      drafts.functions,
      catalog.functions.named,
    );
    this.#dags = new ListPlan<DagDraft, Dag>('dags', drafts.dags, catalog.dags.named);
    this.#triggers = new ListPlan<NamedBody, NamedBody>('triggers', drafts.triggers, (name) => {
      const trigger = triggers.get(name);
      return trigger && { ...triggers.bodyOf(trigger), name };
    });
  }

  async make(): Promise<Result<Omit<Batch, 'keys'> & { readonly answer: BundleImported }>> {
    const { functions, dags, triggers, onConflict } = this.#drafts;
    const { turns } = this.#deps.cluster.ports;
    await mapInSlices(turns, functions, (bundled) => {
      const draft = withHandler(bundled, this.#rename);
      this.#functions.add(draft, (present) => areEqualFunctions(present, draft), onConflict);
    });
    // Plan sub-DAGs first, because a DAG must refer to the names of their copies.
    const bundled = new Map(dags.map((draft) => [draft.name, draft]));
    const ordered = withSubDags(bundled.keys(), (name) => bundled.get(name));
    await mapInSlices(turns, [...ordered.values()], (draft) => this.#addDag(draft));
    // A handler may have been given a copy's name after the definition that refers to it was planned.
    this.#functions.update((draft) => withHandler(draft, this.#rename));
    this.#dags.update((draft) => withHandler(draft, this.#rename));
    await mapInSlices(turns, triggers, (body) => this.#addTrigger(body));
    const taken = this.#names(({ kept }) => kept);
    if (onConflict === undefined && taken.length > 0) return fail(namesTaken(taken));
    const failure =
      this.#checkRemoved() ??
      (this.#drafts.isDeploy === true ? this.#checkInvoked() : undefined) ??
      (await this.#checkDags()) ??
      this.#checkSettings() ??
      (await this.#checkTriggers());
    if (failure !== undefined) return fail(failure);
    const notes = await this.#triggerNotes();
    return succeed({
      functions: [...this.#functions.changes.values()],
      dags: this.#changedDags(),
      triggers: this.#changedTriggers(),
      removed: this.#removedInOrder(),
      answer: {
        ...this.#answer(),
        ...notes,
        dagWarnings: unlessEmpty(await this.#dagWarnings()),
        settingChanges: unlessEmpty(this.#settingChanges()),
      },
    });
  }

  /** Resolves a function's name. A name that is not in the bundle may be a former name. */
  #functionName(name: string): string {
    return this.#functions.nameOf(name) ?? this.#deps.catalog.functions.find(name)?.name ?? name;
  }

  #dagName(name: string): string {
    return this.#dags.nameOf(name) ?? this.#deps.catalog.dags.find(name)?.name ?? name;
  }

  readonly #rename = {
    function: (name: string) => this.#functionName(name),
    dag: (name: string) => this.#dagName(name),
  };

  readonly #functionAfter = (name: string): FunctionDefinition | undefined => {
    const draft = this.#functions.changes.get(name)?.draft;
    return draft === undefined
      ? this.#deps.catalog.functions.named(name)
      : { ...draft, version: 0 };
  };

  readonly #dagAfter = (name: string): DagDraft | undefined =>
    this.#dags.changes.get(name)?.draft ?? this.#deps.catalog.dags.named(name);

  /** The changed DAGs, each after its sub-DAGs, including those reached through a DAG outside the bundle. */
  #changedDags(): Batch['dags'] {
    const { changes } = this.#dags;
    const ordered = withSubDags(changes.keys(), this.#dagAfter);
    return [...ordered.keys()].flatMap((name) => changes.get(name) ?? []);
  }

  #addDag(bundled: DagDraft): void {
    const nodes = withCallees(bundled.nodes, this.#rename);
    const ids = new Set(nodes.map(({ id }) => id));
    const present = this.#deps.catalog.dags.named(bundled.name)?.layout;
    const layout =
      bundled.layout ??
      (present && new Map([...present].filter(([name]) => belongsToLayout(name, ids))));
    const draft = withHandler({ ...bundled, nodes, ...(layout && { layout }) }, this.#rename);
    this.#dags.add(draft, (before) => areEqualDags(before, draft), this.#drafts.onConflict);
  }

  #addTrigger(bundled: NamedBody): void {
    const { onConflict, enableTriggers = false } = this.#drafts;
    const present = this.#deps.triggers.get(bundled.name);
    // Without `enableTriggers`, only `replace` enables an existing trigger. Otherwise importing a bundle
    // twice would find that its own triggers differ.
    const state =
      onConflict === 'replace' || enableTriggers || bundled.enabled === false
        ? bundled.enabled
        : undefined;
    const body = {
      ...bundled,
      function: bundled.function && this.#functionName(bundled.function),
      dag: bundled.dag && this.#dagName(bundled.dag),
      ...(bundled.failure && {
        failure: {
          ...bundled.failure,
          function: bundled.failure.function && this.#functionName(bundled.failure.function),
          dag: bundled.failure.dag && this.#dagName(bundled.failure.dag),
        },
      }),
      enabled: state ?? present?.enabled,
    };
    const isNew = present === undefined || onConflict === 'copy';
    const enabled = isNew ? enableTriggers && bundled.enabled !== false : body.enabled;
    // An endpoint cannot be copied if the copy would have the same route as the original.
    const hasSameRoute = body.http !== undefined && routeOf(body) === routeOf(present ?? {});
    this.#triggers.add(
      { ...body, enabled },
      (before) => digestOfTrigger(before) === digestOfTrigger(body),
      onConflict === 'copy' && hasSameRoute ? 'keep' : onConflict,
    );
  }

  #changedTriggers(): readonly NamedBody[] {
    return Array.from(this.#triggers.changes.values(), ({ draft }) => draft);
  }

  /** Each DAG before its sub-DAGs. */
  #removedInOrder(): Names | undefined {
    const { removed } = this.#drafts;
    if (removed === undefined) return undefined;
    const ordered = [...withSubDags(removed.dags, this.#deps.catalog.dags.named).keys()];
    return { ...removed, dags: ordered.filter((name) => removed.dags.includes(name)).toReversed() };
  }

  /** Finds a remaining DAG or trigger that runs a definition which would be deleted. */
  #checkRemoved(): Failure | undefined {
    const { removed } = this.#drafts;
    if (removed === undefined) return undefined;
    const { catalog, triggers } = this.#deps;
    const gone = new Set(pathsOf(removed));
    const dags = new Map([
      ...catalog.dags.all().map((one) => [one.name, one] as const),
      ...this.#dags.drafts(),
    ]);
    const bodies = new Map<string, Pick<NamedBody, 'function' | 'dag' | 'failure'>>([
      ...triggers.all().map((one) => [one.name, triggers.bodyOf(one)] as const),
      ...this.#triggers.drafts(),
    ]);
    const uses = [
      ...[...dags].flatMap(([name, { nodes }]) =>
        nodes.map((callee) => ({ user: 'dag' as const, name, callee })),
      ),
      ...[...bodies].flatMap(([name, body]) =>
        [body, body.failure ?? {}].map((callee) => ({ user: 'trigger' as const, name, callee })),
      ),
    ];
    for (const { user, name, callee } of uses) {
      const kind = callee.dag === undefined ? 'function' : 'dag';
      if (gone.has(`${user}s/${name}`) || !gone.has(`${kind}s/${callee[kind]}`)) continue;
      const detail = `The ${NOUNS[kind]} ${callee[kind]} would be deleted, but ${user}s/${name} runs it. Nothing has changed.`;
      return { type: `${kind}-in-use`, detail, [kind]: callee[kind], [user]: name };
    }
    return undefined;
  }

  /** The remaining functions that invoke or start a name which would no longer exist. */
  #lostCalls(): { caller: string; kind: 'function' | 'dag'; name: string; call: string }[] {
    const { removed } = this.#drafts;
    if (removed === undefined) return [];
    const { functions, dags } = removed;
    const staying = new Map<string, FunctionDraft>([
      ...this.#deps.catalog.functions.all().map((one) => [one.name, one] as const),
      ...this.#functions.drafts(),
    ]);
    for (const name of functions) staying.delete(name);
    return [...functions, ...dags].flatMap((name) => {
      if (staying.has(name) || (this.#dagAfter(name) && !dags.includes(name))) return [];
      const kind = functions.includes(name) ? 'function' : 'dag';
      const callers = [...staying.values()].filter(
        (one) => invokes(one, name) || starts(one, name),
      );
      const callOf = (caller: FunctionDraft): string =>
        `cloud.${invokes(caller, name) ? 'invoke' : 'start'}`;
      return callers.map(
        (caller) => ({ caller: caller.name, kind, name, call: callOf(caller) }) as const,
      );
    });
  }

  /**
   * Refuses to prune a definition that is still invoked. A rollback must always be possible, so it only
   * warns.
   */
  #checkInvoked(): Failure | undefined {
    const [lost] = this.#lostCalls();
    if (lost === undefined) return undefined;
    const { caller, kind, name, call } = lost;
    const detail = `The ${NOUNS[kind]} ${name} would be deleted, but functions/${caller} calls it with ${call}. Nothing has changed.`;
    return { type: `${kind}-in-use`, detail, [kind]: name };
  }

  /** Validates the affected DAGs. A DAG that is already broken on the server may be imported unchanged. */
  async #checkDags(): Promise<Failure | undefined> {
    const { changes, equal } = this.#dags;
    const touched = new Set(changes.keys());
    const names = equal.map(({ name }) => name);
    for (const [name, dag] of withSubDags(names, this.#dagAfter)) {
      if (
        functionsCalledBy(dag).some((one) => this.#functions.changes.has(one)) ||
        dagsCalledBy(dag).some((one) => touched.has(one))
      )
        touched.add(name);
    }
    const affected = equal.filter(({ name }) => touched.has(name));
    for (const draft of [...this.#changedDags().map((change) => change.draft), ...affected]) {
      const { turns } = this.#deps.cluster.ports;
      if (turns.isSliceOver()) await turns.nextTurn();
      const dag = [...this.#dags.copies].find(([, to]) => to === draft.name)?.[0] ?? draft.name;
      if (draft.nodes.length === 0) return { ...emptyDag, dag };
      const [problem] = validateDag(draft, this.#functionAfter, this.#dagAfter);
      if (problem !== undefined) return { ...problem, detail: describeDagProblem(problem), dag };
      const unclear = checkDagLevel(draft, { function: this.#functionAfter, dag: this.#dagAfter });
      if (unclear !== undefined) return { ...unclear, dag };
    }
    return undefined;
  }

  /** Finds a failure handler that would be deleted or unable to run, or a run limit whose port is missing. */
  #checkSettings(): Failure | undefined {
    const { catalog } = this.#deps;
    const { removed } = this.#drafts;
    const gone = new Set(pathsOf(removed));
    const brought = [...this.#functions.drafts().values(), ...this.#dags.drafts().values()];
    const pathOf = (one: (typeof brought)[number]): string => `${kindOf(one)}s/${one.name}`;
    const after = new Map(
      [...catalog.functions.all(), ...catalog.dags.all(), ...brought].map((definition) => [
        pathOf(definition),
        definition,
      ]),
    );
    const users = [...after.values()].filter((one) => one.onFailure && !gone.has(pathOf(one)));
    const find = { function: this.#functionAfter, dag: this.#dagAfter };
    const mayBreak = [...this.#functions.equal, ...this.#dags.equal].filter(
      (one) => catalog.checkOnFailure(one) === undefined,
    );
    return [
      ...(removed?.functions ?? []).map((name) => handlerInUse('function', name, users)),
      ...(removed?.dags ?? []).map((name) => handlerInUse('dag', name, users)),
      ...brought.map((one) => catalog.checkNewFields(one)),
      ...[...brought, ...mayBreak].map((one) => checkOnFailure(one, find)),
      ...brought.map((one) => checkRunLimits(one, find)),
    ].find((failure) => failure !== undefined);
  }

  /** Includes the unchanged DAGs, because a warning applies until its cause is gone. */
  #dagWarnings(): Promise<DagWarning[]> {
    const { catalog, cluster } = this.#deps;
    const removed = new Set(this.#drafts.removed?.dags);
    return findDagWarnings(cluster.ports.turns, {
      saved: [...this.#dags.drafts().values(), ...this.#dags.equal],
      present: catalog.dags.all().filter(({ name }) => !removed.has(name)),
      functionOf: this.#functionAfter,
    });
  }

  /** The space as the bundle leaves it. */
  #spaceContext(): SpaceContext {
    const { catalog } = this.#deps;
    const { removed } = this.#drafts;
    const namesIn = (list: 'functions' | 'dags', changed: Iterable<string>): string[] =>
      [...new Set([...catalog[list].all().map(({ name }) => name), ...changed])].filter(
        (name) => removed?.[list].includes(name) !== true,
      );
    return {
      function: this.#functionAfter,
      dag: (name) => {
        const dag = this.#dagAfter(name);
        return dag && { version: 0, ...dag };
      },
      all: () => [
        ...namesIn('functions', this.#functions.changes.keys()).flatMap(
          (name) => this.#functionAfter(name) ?? [],
        ),
        ...namesIn('dags', this.#dags.changes.keys()).flatMap((name) => this.#dagAfter(name) ?? []),
      ],
    };
  }

  /** Reviews the unchanged triggers too, because their targets may have changed. */
  async #triggerNotes(): Promise<Pick<BundleImported, 'triggerWarnings' | 'closedPorts'>> {
    const space = this.#spaceContext();
    const reviews = await mapInSlices(
      this.#deps.cluster.ports.turns,
      [...this.#changedTriggers(), ...this.#triggers.equal],
      (body) => ({ trigger: body.name, ...reviewOfTrigger(body, space) }),
    );
    const closed = reviews.flatMap((review) =>
      review.closed.length > 0 ? [[review.trigger, review.closed] as const] : [],
    );
    return {
      triggerWarnings: unlessEmpty(
        reviews.flatMap(({ trigger, warnings }) =>
          warnings.map((warning) => ({ trigger, ...warning })),
        ),
      ),
      closedPorts: closed.length > 0 ? Object.fromEntries(closed) : undefined,
    };
  }

  #settingChanges() {
    return settingChangesIn({
      functions: this.#functions.changes.values(),
      dags: this.#dags.changes.values(),
      triggers: this.#triggers.changes.values(),
    });
  }

  #checkTriggers(): Promise<Failure | undefined> {
    const changes = { function: this.#functions.changes, dag: this.#dags.changes };
    const affected = this.#triggers.equal.filter(({ function: name = '', dag }) =>
      dag === undefined ? changes.function.has(name) : changes.dag.has(dag),
    );
    return this.#deps.triggers.check(
      [...affected, ...this.#changedTriggers()],
      {
        function: (name) => changes.function.get(name)?.draft,
        dag: (name) => changes.dag.get(name)?.draft,
      },
      this.#drafts.removed?.triggers,
    );
  }

  #names(select: (plan: ListPlan<Named, Named>) => readonly string[]): string[] {
    return this.#lists().flatMap((plan) => select(plan).map((name) => `${plan.list}/${name}`));
  }

  #lists(): readonly ListPlan<Named, Named>[] {
    return [this.#functions, this.#dags, this.#triggers];
  }

  #answer(): BundleImported {
    const changed = (isNew: boolean): string[] =>
      this.#names(({ changes }) =>
        [...changes].flatMap(([name, { before }]) =>
          (before === undefined) === isNew ? name : [],
        ),
      );
    const copies = this.#lists().flatMap(({ list, copies: made }) =>
      Array.from(made, ([from, to]) => [`${list}/${from}`, `${list}/${to}`] as const),
    );
    const { removed } = this.#drafts;
    const broken = this.#deps.catalog
      .brokenBy({ functions: this.#functions.drafts(), dags: this.#dags.drafts() })
      .filter(
        (name) => this.#dags.nameOf(name) === undefined && removed?.dags.includes(name) !== true,
      );
    return {
      created: changed(true),
      updated: changed(false),
      unchanged: this.#names(({ equal, kept }) => [...equal.map(({ name }) => name), ...kept]),
      kept: unlessEmpty(this.#names(({ kept }) => kept)),
      copies: copies.length > 0 ? Object.fromEntries(copies) : undefined,
      deleted: unlessEmpty(pathsOf(removed)),
      breaks: unlessEmpty(broken),
      warnings: unlessEmpty(
        this.#lostCalls().map(({ caller, kind, name, call }) => ({
          function: caller,
          detail: `It calls the ${NOUNS[kind]} ${name} with ${call}, which is being deleted.`,
        })),
      ),
    };
  }
}
