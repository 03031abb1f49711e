/**
 * The triggers of a space. They are saved under the catalog's lock, so a target cannot be deleted between a
 * trigger's validation and its save. On a cluster's other machines, this is a read-only copy.
 */
import type { HttpTrigger, ScheduleTrigger, TriggerDetail } from '@stormglass/contract';
import type { ControlCluster } from '../ports/cluster.ts';
import type { Endpoints } from '../ports/endpoints.ts';
import type { Definition, DefinitionKind } from '../protocol/program.ts';
import type { BoundRequest } from '../runs/bound-request.ts';
import { base64UrlOf, sha256Of } from '../service/digests.ts';
import { isRecord } from '../service/json-values.ts';
import { boundReached, boundsOf } from '../service/space-bounds.ts';
import { TABLES } from '../tables/all-tables.ts';
import { Table } from '../tables/table.ts';
import type { TargetReference, Trigger } from '../tables/trigger-record.ts';
import {
  canonicalJson,
  fail,
  type Failure,
  must,
  type Precondition,
  type Result,
  succeed,
  triggerSettingsOf,
  versionConflict,
  withTriggerDefaults,
} from '@stormglass/core';
import { type Catalog, notFound, NOUNS } from '../catalog/catalog.ts';
import { idOf, newId, newNonce } from '../catalog/definitions.ts';
import { checkTrigger, type NamedBody, type Targets } from './check-trigger.ts';
import { KeyWatches } from './key-watches.ts';
import { parsePath, shapeOf } from './path-pattern.ts';
import { fillPorts, type OpenPorts, type PortValues } from './open-ports.ts';
import { checkStream } from './streamed-dags.ts';
import { archiveTriggers } from './trigger-archive.ts';
import { type FixedArguments, fixedArgumentsOf, portsOfTrigger } from './trigger-ports.ts';
import { reviewOfTrigger } from './trigger-warnings.ts';
import { checkNewFields } from '../service/upgrade.ts';
import { checkTriggerLevel } from '../catalog/level-of-run.ts';

interface TriggersDependencies {
  readonly cluster: ControlCluster;
  readonly catalog: Catalog;
  readonly endpoints: Endpoints;
}

/** The queries that only the service that fires schedules can answer. */
export interface ScheduleHooks {
  readonly check: (schedule: ScheduleTrigger) => Promise<Failure | undefined>;
  /** ISO 8601; `undefined` if no due time is left. Asked only of enabled schedules. */
  readonly nextRunAt: (trigger: Trigger) => string | undefined;
}

/** By name; `undefined` deletes. */
type Changes = readonly (readonly [string, Trigger | undefined])[];

interface PutOptions {
  /** The triggers that are deleted in the same write. */
  readonly removed?: readonly string[] | undefined;
  /** By name, the ids of deleted triggers that are being restored. API keys refer to a trigger by its id. */
  readonly ids?: ReadonlyMap<string, string> | undefined;
  /** Those of the batch that saves them. */
  readonly nonce?: string | undefined;
  readonly actor?: string | undefined;
}

/** The body of a PUT that would make the trigger as it is. */
type SavedBody = Omit<
  TriggerDetail,
  'name' | 'etag' | 'url' | 'nextRunAt' | 'warning' | 'warnings' | 'closed'
>;

export const triggerNotFound = (name: string): Failure => ({
  type: 'trigger-not-found',
  detail: `No trigger is called ${name}. GET /api/v1/triggers lists them.`,
  trigger: name,
});

const USERS_NAMED_MAX = 5;

function argumentsOf({ arguments: text }: Trigger): Readonly<Record<string, unknown>> | undefined {
  const parsed: unknown = text === undefined ? undefined : JSON.parse(text);
  return isRecord(parsed) ? parsed : undefined;
}

type StoredHttp = NonNullable<Trigger['http']>;

const storedHttpOf = ({
  rollbackOn5xx = true,
  rollbackOn4xx,
  ...http
}: HttpTrigger): StoredHttp => ({
  ...http,
  rollbackOn5xx,
  rollbackOn4xx: rollbackOn4xx ?? true,
  ...(rollbackOn4xx === undefined && { failsOn4xx: true }),
});

const statedHttpOf = ({ failsOn4xx, rollbackOn4xx, ...http }: StoredHttp): HttpTrigger =>
  failsOn4xx ? http : { ...http, rollbackOn4xx };

export function routeOf({ http }: Pick<NamedBody, 'http'>): string | undefined {
  const parsed = http && parsePath(http.path);
  return parsed?.ok === true ? `${http?.method} ${shapeOf(parsed.segments)}` : undefined;
}

export class Triggers {
  readonly watches: KeyWatches;
  readonly #deps: TriggersDependencies;
  readonly #table: Table<Trigger>;
  /** The last known name of each renamed target, which saves a search by its id. */
  readonly #targetNames = new WeakMap<Trigger, string>();
  readonly #fixed = new WeakMap<Trigger, FixedArguments>();
  #all: readonly Trigger[] = [];
  #schedules: ScheduleHooks | undefined;

  constructor(deps: TriggersDependencies) {
    this.#deps = deps;
    this.#table = new Table(deps.cluster, TABLES.triggers);
    this.#table.onChange(() => {
      this.#all = this.#table.sorted().map(([, trigger]) => trigger);
    });
    this.watches = new KeyWatches({
      cluster: deps.cluster,
      inTurn: (work) => deps.catalog.inTurn(work),
      saved: () => this.#all,
    });
    deps.catalog.guardDags((draft) =>
      this.#refusalOfStreams((name) =>
        name === draft.name ? draft : deps.catalog.dags.find(name),
      ),
    );
    deps.catalog.guardRemovals((kind, definition) => this.#useOf(kind, definition));
  }

  follow(signal: AbortSignal): void {
    this.#table.follow(signal);
  }

  async lead(term: AbortSignal): Promise<void> {
    await this.#table.lead(term);
    if (this.#all.some(({ http }) => http !== undefined)) await this.#deps.endpoints.reopen();
  }

  /** False until this copy has received the controller's triggers. */
  get isCurrent(): boolean {
    return this.#table.isCurrent;
  }

  useSchedules(hooks: ScheduleHooks): void {
    this.#schedules = hooks;
  }

  /** By name. The same array until a trigger changes. */
  all(): readonly Trigger[] {
    return this.#all;
  }

  get(name: string): Trigger | undefined {
    return this.#table.get(name);
  }

  /** Calls back after the triggers have loaded or changed, until the returned function is called. */
  onChange(listener: () => void): () => void {
    return this.#table.onChange(listener);
  }

  /** The trigger with the name that its target has now. */
  withTargetName(trigger: Trigger): Trigger {
    const { name } = this.#targetOf(trigger) ?? trigger.target;
    const { failure } = trigger;
    const of = failure?.of;
    const watched = of && { ...of, name: (this.#deps.catalog.of(of.kind).newest(of) ?? of).name };
    return {
      ...trigger,
      target: { ...trigger.target, name },
      ...(failure && watched && { failure: { ...failure, of: watched } }),
    };
  }

  bodyOf(trigger: Trigger): SavedBody {
    return this.savedBodyOf(this.withTargetName(trigger));
  }

  /** The trigger's body, with the target's name as stored in the record. */
  savedBodyOf(trigger: Trigger): SavedBody {
    const { target, http, schedule, key, failure, consistency, enabled } = trigger;
    return {
      [target.kind]: target.name,
      http: http && statedHttpOf(http),
      schedule,
      key,
      failure: failure && {
        ...(failure.of && { [failure.of.kind]: failure.of.name }),
        ...(failure.status === 'failed' && { status: failure.status }),
      },
      arguments: argumentsOf(trigger),
      consistency,
      ...triggerSettingsOf(trigger),
      enabled,
    };
  }

  /** @param urlOf gives the address under which the caller reaches the space's endpoints */
  detailOf(trigger: Trigger, urlOf: () => string): TriggerDetail {
    const { name, http, schedule, enabled } = trigger;
    const { catalog } = this.#deps;
    const body = this.bodyOf(trigger);
    const { warnings, closed } = reviewOfTrigger(body, {
      ...catalog.lookup(),
      all: () => [...catalog.functions.all(), ...catalog.dags.all()],
    });
    return {
      name,
      etag: this.#etagOf(trigger),
      ...body,
      url: http && urlOf() + http.path,
      nextRunAt: schedule && enabled ? this.#schedules?.nextRunAt(trigger) : undefined,
      ...(warnings.length > 0 && {
        warning: warnings.map(({ detail }) => detail).join('\n'),
        warnings,
      }),
      ...(closed.length > 0 && { closed }),
    };
  }

  portsOf(trigger: Trigger): Result<OpenPorts> {
    const definition = this.#targetOf(trigger);
    if (definition === undefined) return fail(notFound(trigger.target.kind, trigger.target.name));
    const fixed =
      this.#fixed.get(trigger) ?? fixedArgumentsOf(trigger.target.kind, argumentsOf(trigger));
    this.#fixed.set(trigger, fixed);
    return portsOfTrigger(trigger, definition, fixed, this.#deps.catalog.lookup());
  }

  /** The request for a run of the trigger, to be passed to `InvocationService.submit`. */
  bind(trigger: Trigger, valueOf: PortValues): Result<BoundRequest> {
    const open = this.portsOf(trigger);
    const options = { consistency: trigger.consistency, trigger: trigger.name };
    return open.ok ? fillPorts(open.value, valueOf, options) : open;
  }

  /**
   * Why these triggers could not be saved together; a failure names its `trigger`.
   * @param given finds functions and DAGs that are not saved yet, before the catalog is asked
   * @param removed the triggers that go at the same time
   */
  async check(
    bodies: readonly NamedBody[],
    given?: Targets,
    removed: readonly string[] = [],
  ): Promise<Failure | undefined> {
    const targets = this.#targetsWith(given);
    for (const body of bodies) {
      const checked = checkTrigger(body, targets);
      const failure = checked.ok
        ? (checkNewFields(this.#deps.cluster, body) ??
          checkTriggerLevel(body, targets) ??
          (body.schedule && (await this.#schedules?.check(body.schedule))))
        : checked.failure;
      if (failure !== undefined) return { ...failure, trigger: body.name };
    }
    const replaced = [...bodies.map(({ name }) => name), ...removed];
    const broken = given && this.#refusalOfStreams(targets.dag, replaced);
    if (broken !== undefined || bodies.length === 0) return broken;
    return this.#setFailure(bodies, removed);
  }

  put(
    body: NamedBody,
    precondition?: Precondition,
  ): Promise<Result<{ readonly trigger: Trigger; readonly created: boolean }>> {
    const { name } = body;
    return this.#deps.catalog.inTurn(async () => {
      const created = this.get(name) === undefined;
      const conflict = this.conflictOf(name, precondition);
      const saved = conflict === undefined ? await this.putAll([body]) : fail(conflict);
      return saved.ok
        ? succeed({ trigger: must(this.get(name), 'it was saved in this turn'), created })
        : saved;
    });
  }

  /** Checks the triggers, and saves all or none. The caller must hold the catalog's lock. */
  putAll(
    bodies: readonly NamedBody[],
    { removed = [], ids, ...stamp }: PutOptions = {},
  ): Promise<Result<undefined>> {
    return this.#table.change(async () => {
      const failure = await this.check(bodies, undefined, removed);
      if (failure !== undefined) return fail(failure);
      if (bodies.some(({ http }) => http !== undefined)) {
        const opened = await this.#deps.endpoints.open();
        if (!opened.ok) return opened;
      }
      const changes = [
        ...bodies.map((body) => [body.name, this.#recordOf(body, ids?.get(body.name))] as const),
        ...removed.map((name) => [name, undefined] as const),
      ];
      return this.#watched(await this.#archived(changes, stamp));
    });
  }

  /**
   * Restores records without validating them; `undefined` deletes. The caller must hold the catalog's lock.
   */
  restore(records: Changes): Promise<Result<undefined>> {
    return this.#table.change(() => this.#watched(records));
  }

  remove(name: string, precondition?: Precondition): Promise<Result<undefined>> {
    return this.#deps.catalog.inTurn(() =>
      this.#table.change(async () => {
        const failure =
          this.get(name) === undefined
            ? triggerNotFound(name)
            : this.conflictOf(name, precondition);
        return failure === undefined
          ? succeed(await this.#archived([[name, undefined]]))
          : fail(failure);
      }),
    );
  }

  /** Returns the changes once the archive has what they replace. */
  async #archived(
    changes: Changes,
    stamp: Pick<PutOptions, 'nonce' | 'actor'> = {},
  ): Promise<Changes> {
    const replaced = changes.map(([name, after]) => ({ name, before: this.get(name), after }));
    await archiveTriggers(this.#deps.cluster, replaced, stamp);
    return changes;
  }

  /** Returns the changes once storage is watching the keys of their triggers. */
  async #watched(changes: Changes): Promise<Result<Changes>> {
    const failure = await this.watches.add(changes.flatMap(([, trigger]) => trigger ?? []));
    return failure === undefined ? succeed(changes) : fail(failure);
  }

  /** `undefined` if the fields name nothing that exists. */
  #referenceTo({
    dag,
    function: name,
  }: Pick<NamedBody, 'dag' | 'function'>): TargetReference | undefined {
    const kind = dag === undefined ? 'function' : 'dag';
    const found = this.#deps.catalog.of(kind).find(dag ?? name ?? '');
    return found && { kind, id: idOf(found), name: found.name };
  }

  #recordOf(body: NamedBody, formerId?: string): Trigger {
    const { nowMs, random } = this.#deps.cluster.ports;
    const { name, http, schedule, key, failure, consistency, enabled = true } = body;
    const before = this.get(name);
    const continues =
      before?.enabled === true &&
      canonicalJson(before.schedule ?? null) === canonicalJson(schedule ?? null);
    return {
      name,
      id: before?.id ?? formerId ?? newId(random),
      nonce: newNonce(random),
      savedAtMs: nowMs(),
      dueAfterMs: schedule && (continues ? before.dueAfterMs : nowMs()),
      target: must(this.#referenceTo(body), 'it was checked'),
      http: http && storedHttpOf(http),
      schedule,
      key,
      ...(failure && {
        failure: { of: this.#referenceTo(failure), status: failure.status ?? 'any' },
      }),
      arguments: body.arguments && JSON.stringify(body.arguments),
      consistency,
      ...triggerSettingsOf(withTriggerDefaults(body)),
      enabled,
    };
  }

  /** Why a saved endpoint with `stream` could not run its DAG any more, with the DAGs that `find` gives. */
  #refusalOfStreams(find: Targets['dag'], replaced: readonly string[] = []): Failure | undefined {
    return this.#all
      .filter((one) => one.http?.stream === true && one.target.kind === 'dag')
      .filter(({ name }) => !replaced.includes(name))
      .map((one) => checkStream(one.name, this.withTargetName(one).target.name, find))
      .find((failure) => failure !== undefined);
  }

  #targetsWith(given: Targets | undefined): Targets {
    const { functions, dags } = this.#deps.catalog;
    return {
      function: (name) => given?.function(name) ?? functions.find(name),
      dag: (name) => given?.dag(name) ?? dags.find(name),
    };
  }

  /** Checks the set of triggers as it will be after the save, so that two triggers can swap routes. */
  #setFailure(bodies: readonly NamedBody[], removed: readonly string[]): Failure | undefined {
    const names = new Set(bodies.map(({ name }) => name));
    const kept = this.#all.filter(({ name }) => !names.has(name) && !removed.includes(name));
    if (kept.length + names.size > (boundsOf(this.#deps.cluster)?.triggers ?? Infinity))
      return boundReached('triggers');
    const holders = new Map(kept.map((one) => [routeOf(one), one.name]));
    for (const body of bodies) {
      const route = routeOf(body);
      const holder = route && holders.get(route);
      if (holder !== undefined) {
        const detail =
          `The trigger ${holder} already uses ${body.http?.method} ${body.http?.path}. ` +
          'Choose another method or path, or delete that trigger.';
        return { type: 'route-taken', detail, trigger: body.name };
      }
      holders.set(route, body.name);
    }
    return undefined;
  }

  /** Checks a precondition against the trigger that has this name now; `undefined` if it holds. */
  conflictOf(name: string, precondition: Precondition = {}): Failure | undefined {
    const current = this.get(name);
    const etag = current && this.#etagOf(current);
    const conflict = versionConflict(precondition, etag, `The trigger ${name}`);
    return conflict && { ...conflict, trigger: name };
  }

  /** Includes the target's name, because renaming the target changes the response. */
  #etagOf(trigger: Trigger): string {
    const digest = sha256Of(canonicalJson(this.#targetOf(trigger)?.name ?? ''));
    return `${trigger.nonce}-${base64UrlOf(digest).slice(0, 6)}`;
  }

  /** `undefined` if the target's record is damaged. */
  #targetOf(trigger: Trigger): Definition | undefined {
    const { kind, id } = trigger.target;
    const name = this.#targetNames.get(trigger) ?? trigger.target.name;
    const definition = this.#deps.catalog.of(kind).newest({ id, name });
    if (definition !== undefined && definition.name !== name)
      this.#targetNames.set(trigger, definition.name);
    return definition;
  }

  #useOf(kind: DefinitionKind, definition: Definition): Failure | undefined {
    const isIt = (target: TargetReference | undefined): boolean =>
      target?.kind === kind && target.id === idOf(definition);
    const running = this.#all.filter(({ target }) => isIt(target));
    const watching = this.#all.filter(({ failure }) => isIt(failure?.of));
    const names = (running.length > 0 ? running : watching).map(({ name }) => name);
    if (names.length === 0) return undefined;
    const listed = names.slice(0, USERS_NAMED_MAX).join(', ');
    const users =
      names.length === 1
        ? `the trigger ${listed}. Delete that`
        : `the triggers ${listed}${names.length > USERS_NAMED_MAX ? ' and more' : ''}. Delete those`;
    const detail = `The ${NOUNS[kind]} ${definition.name} is ${running.length > 0 ? 'run' : 'watched'} by ${users} first.`;
    return { type: `${kind}-in-use`, detail, [kind]: definition.name, trigger: names[0] };
  }
}
