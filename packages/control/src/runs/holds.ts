/**
 * The functions and DAGs of a space that are on hold (docs/internals/runs.md#holds). On a cluster's other
 * machines this is a copy, which they use to refuse synchronous calls.
 */
import { fail, type Failure, type Result, succeed } from '@stormglass/core';
import { type Catalog, notFound, NOUNS } from '../catalog/catalog.ts';
import { idOf } from '../catalog/definitions.ts';
import type { ControlCluster } from '../ports/cluster.ts';
import type { Definition, DefinitionKind } from '../protocol/program.ts';
import { TABLES } from '../tables/all-tables.ts';
import type { Hold } from '../tables/records.ts';
import { Table } from '../tables/table.ts';

/** The key of the hold on the whole space. */
export const ALL = 'all';

/** A function or DAG as a request names it, or the whole space. */
export type HoldScope =
  | {
      readonly kind: DefinitionKind;
      readonly name: string;
      /**
       * The request includes the DAG only because it has the function's name, so it does not change a hold
       * that was made for the DAG itself.
       */
      readonly isWithFunction?: boolean | undefined;
    }
  | typeof ALL;

const isWithFunction = (scope: HoldScope): boolean =>
  scope !== ALL && scope.isWithFunction === true;

type Target = NonNullable<Hold['target']>;

export class Holds {
  readonly #cluster: ControlCluster;
  readonly #catalog: Catalog;
  readonly #table: Table<Hold>;

  constructor(cluster: ControlCluster, catalog: Catalog) {
    this.#cluster = cluster;
    this.#catalog = catalog;
    this.#table = new Table(cluster, TABLES.holds);
  }

  follow(signal: AbortSignal): void {
    this.#table.follow(signal);
  }

  lead(term: AbortSignal): Promise<void> {
    return this.#table.lead(term);
  }

  get isCurrent(): boolean {
    return this.#table.isCurrent;
  }

  /** Resolves when this machine has received the holds; `undefined` if it already has them. */
  whenKnown(): Promise<Failure | undefined> | undefined {
    return this.isCurrent ? undefined : this.#table.whenCurrent();
  }

  onChange(listener: () => void): () => void {
    return this.#table.onChange(listener);
  }

  /** The hold of the whole space comes first. */
  all(): readonly Hold[] {
    return this.#table.sorted().map(([, hold]) => hold);
  }

  /**
   * The current definition for a hold or a run. It is found by id, which follows renames, or else by name.
   */
  definitionOf(target: Target): Definition | undefined {
    const definitions = this.#catalog.of(target.kind);
    return definitions.newest(target) ?? definitions.named(target.name);
  }

  /** Whether the hold stops the runs of the function or DAG with this id. */
  stops({ target }: Hold, id: string): boolean {
    if (target === undefined || target.id === id) return true;
    const definition = this.definitionOf(target);
    return definition !== undefined && idOf(definition) === id;
  }

  /** Whether any hold stops the runs of the function or DAG with this id. */
  readonly has = (id: string): boolean =>
    this.#table.size > 0 && this.all().some((hold) => this.stops(hold, id));

  /** Like {@link has}. Runs of a deleted definition count as runs of the definition that now has its name. */
  isOn(target: Target): boolean {
    if (this.#table.size === 0) return false;
    const definition = this.definitionOf(target);
    return this.has(target.id) || (definition !== undefined && this.has(idOf(definition)));
  }

  /**
   * The refusal of a synchronous call, if its target is on hold.
   * @param targetOf called only if there is a hold
   */
  refusalOf(targetOf: () => Target): Failure | undefined {
    const target = this.#table.size === 0 ? undefined : targetOf();
    if (target === undefined || !this.isOn(target)) return undefined;
    const what = this.#table.get(ALL) ? 'Everything' : `The ${NOUNS[target.kind]} ${target.name}`;
    const detail = `${what} is on hold, and nothing has run. Try again when the hold has ended.`;
    return { type: 'on-hold', detail };
  }

  /** Resolves when no machine will start another run. An existing hold keeps its start time. */
  async put(scope: HoldScope): Promise<Result<Hold>> {
    const target = scope === ALL ? undefined : this.#targetOf(scope);
    if (scope !== ALL && target === undefined) return fail(notFound(scope.kind, scope.name));
    let hold: Hold = { target, sinceMs: Math.floor(this.#cluster.ports.nowMs()) };
    const saved = await this.#table.change(() => {
      const own = target === undefined ? ALL : `${target.kind}/${target.id}`;
      const [[key, known] = [own]] = this.#entriesOf(scope);
      const wasWithFunction = known === undefined || known.isWithFunction === true;
      hold = {
        ...(known ?? hold),
        isWithFunction: (wasWithFunction && isWithFunction(scope)) || undefined,
      };
      const isSame = known !== undefined && known.isWithFunction === hold.isWithFunction;
      return succeed(isSame ? [] : [[key, hold] as const]);
    });
    return saved.ok ? succeed(hold) : saved;
  }

  /** Removes a hold. Idempotent; fails only for a name that has neither a hold nor a definition. */
  async remove(scope: HoldScope): Promise<Result<undefined>> {
    if (this.#entriesOf(scope).length > 0)
      return this.#table.change(() =>
        succeed(
          this.#entriesOf(scope)
            .filter(([, hold]) => !isWithFunction(scope) || hold.isWithFunction === true)
            .map(([key]) => [key, undefined] as const),
        ),
      );
    return scope === ALL || this.#targetOf(scope) !== undefined
      ? succeed(undefined)
      : fail(notFound(scope.kind, scope.name));
  }

  #targetOf({ kind, name }: Exclude<HoldScope, typeof ALL>): Target | undefined {
    const found = this.#catalog.of(kind).find(name);
    return found && { kind, id: idOf(found), name: found.name };
  }

  #entriesOf(scope: HoldScope): readonly (readonly [string, Hold])[] {
    if (scope === ALL) return this.#table.entries().filter(([key]) => key === ALL);
    const { name } = this.#targetOf(scope) ?? scope;
    return this.#table
      .entries()
      .filter(
        ([, { target }]) =>
          target?.kind === scope.kind && (this.definitionOf(target) ?? target).name === name,
      );
  }
}
