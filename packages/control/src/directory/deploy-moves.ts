/**
 * Moves the waiting runs of a deploy to the new versions (docs/internals/runs.md#moves). From the deploy's
 * first write, a resume for a run of its DAGs waits until that run has been moved, so that it never runs the
 * old versions.
 */
import type { BundleImported } from '@stormglass/contract';
import { backOffMs, type Failure, type InvocationId } from '@stormglass/core';
import { type Codec, ignoreRefusal, type StoreEntry } from '@stormglass/runtime';
import type { Catalog } from '../catalog/catalog.ts';
import { idOf } from '../catalog/definitions.ts';
import type { ControlCluster } from '../ports/cluster.ts';
import { within } from '../ports/within.ts';
import type { DeployMove } from '../protocol/accepted-records.ts';
import type { InvocationService } from '../runs/invocation-service.ts';
import { isAtRest } from '../runs/run.ts';
import { randomHex } from '../service/random-ids.ts';
import { repeat } from '../service/repeat.ts';
import { RECORDS } from '../tables/all-tables.ts';
import type { Moves } from './moves.ts';
import type { NodeTree } from '../runs/renamed-nodes.ts';
import type { RunDirectory } from './run-directory.ts';
import { checkUnmatchedRenames } from './unmatched-renames.ts';

interface DeployMovesDependencies {
  readonly cluster: ControlCluster;
  readonly catalog: Catalog;
  readonly invocations: InvocationService;
  readonly runs: RunDirectory;
  readonly moves: Moves;
}

type MovesOfDags = NonNullable<BundleImported['moves']>;

/** The moves of one deploy. */
export interface ExpectedMoves {
  /** Saved with the deploy's last write, so that the next controller finishes the moves. */
  readonly entry: StoreEntry;
  /** Call once the deploy has taken effect. Resolves when the moves are durable. */
  readonly finish: () => Promise<MovesOfDags>;
  /** Unblocks resumes. Always call this, even if the deploy has failed. */
  readonly release: () => void;
}

interface Pending {
  readonly move: DeployMove;
  /**
   * Resolves with the deadline for waiting on runs that are executing, or `undefined` if the deploy has
   * failed.
   */
  readonly deployed: Promise<number | undefined>;
  /** The moves that have started, by run. Each resolves like `Moves.moveOne`. */
  readonly begun: Map<InvocationId, Promise<string | undefined>>;
}

const { prefix: PREFIX, schema } = RECORDS.deployMoves;
/**
 * How long to wait for a run that is executing during a rename, and would suspend under the old node name.
 */
const RUNNING_AWAITED_MS_MAX = 3_000;

const pauseMsAfter = (failures: number): number => backOffMs(failures, 500, 60_000);

export class DeployMoves {
  readonly #deps: DeployMovesDependencies;
  readonly #codec: Codec<DeployMove>;
  readonly #pending = new Set<Pending>();

  constructor(deps: DeployMovesDependencies) {
    this.#deps = deps;
    this.#codec = deps.cluster.ports.codecOf((value) => schema.parse(value));
    deps.invocations.waits.beforeResume = (id) =>
      this.#pending.size === 0 ? undefined : this.#moveFirst(id);
  }

  /** Call before the deploy's first write. */
  expect(move: DeployMove): ExpectedMoves {
    const key = PREFIX + randomHex(this.#deps.cluster.ports.random, 8);
    const expected = this.#expect(move, key);
    const finish = () =>
      expected.finish().catch((error: unknown) => {
        this.#finishInBackground(move, key);
        throw error;
      });
    return { ...expected, finish };
  }

  /**
   * Refuses a deploy whose move renames a node that no waiting run has.
   * @param dagOf finds the DAGs as they are after the deploy
   */
  async refusalOf(
    { dags, renamed }: DeployMove,
    dagOf: NodeTree['dagOf'],
  ): Promise<Failure | undefined> {
    const { catalog, runs } = this.#deps;
    if (renamed.length === 0) return undefined;
    const ids = dags.flatMap((name) => [catalog.dags.named(name) ?? []].flat().map(idOf));
    const found = await runs.inProgress([{ kind: 'dag', ids }]);
    const waiting: NodeTree[] = [];
    for (const { id } of new Map(found.map((run) => [run.program.text, run])).values()) {
      const all = (await runs.dagsOf(id)) ?? [];
      const [dag] = all;
      if (dag) waiting.push({ dag, dagOf: (name) => all.find((one) => one.name === name) });
    }
    const deployed = catalog.dags.all().map((dag) => ({ dag, dagOf: catalog.dags.named }));
    const names = new Set(found.map(({ program }) => catalog.dags.newest(program)?.name ?? ''));
    const next = [...names].flatMap((name) => dagOf(name) ?? []).map((dag) => ({ dag, dagOf }));
    return checkUnmatchedRenames(renamed, { waiting, deployed, next });
  }

  /** Resumes interrupted moves in the background. Call on the controller, before it accepts any resume. */
  async finishInterrupted(): Promise<void> {
    const range = { prefix: PREFIX, limit: Number.MAX_SAFE_INTEGER };
    for (const { key, bytes } of await this.#deps.cluster.ownStore.scan(range))
      this.#finishInBackground(this.#codec.decode(bytes), key);
  }

  #finishInBackground(move: DeployMove, key: string): void {
    const { cluster, invocations } = this.#deps;
    const attempt = () => {
      const { finish, release } = this.#expect(move, key);
      return finish().finally(release).catch(ignoreRefusal);
    };
    repeat(invocations.scope, attempt, pauseMsAfter).catch(cluster.ports.onBug);
  }

  #expect(move: DeployMove, key: string): ExpectedMoves {
    const { ownStore, ports } = this.#deps.cluster;
    const { promise: deployed, resolve } = Promise.withResolvers<number | undefined>();
    const pending: Pending = { move, deployed, begun: new Map() };
    this.#pending.add(pending);
    return {
      entry: { key, bytes: this.#codec.encode(move) },
      finish: async () => {
        const untilMs = ports.nowMs() + (move.renamed.length > 0 ? RUNNING_AWAITED_MS_MAX : 0);
        resolve(untilMs);
        const all = await this.#moveAll(pending, untilMs);
        await ownStore.remove([key]);
        return all;
      },
      release: () => {
        this.#pending.delete(pending);
        resolve(undefined);
      },
    };
  }

  async #moveAll(pending: Pending, untilMs: number): Promise<MovesOfDags> {
    const { catalog, runs, moves } = this.#deps;
    const all: MovesOfDags = [];
    for (const name of pending.move.dags) {
      const dag = catalog.dags.named(name);
      if (dag === undefined) continue;
      const found = await runs.inProgress([{ kind: 'dag', ids: [idOf(dag)] }]);
      const outcomes = await moves.moveEach(
        found.map(({ id }) => id),
        (id) => this.#moveOnce(pending, id, untilMs),
      );
      if (found.length > 0) all.push({ dag: name, ...outcomes });
    }
    return all;
  }

  /** Moves the run right away, if a pending deploy is going to move it. */
  async #moveFirst(id: InvocationId): Promise<void> {
    const { catalog, invocations } = this.#deps;
    const program = await invocations.accepted.table.withRun(id, async (run) => run?.program);
    const dag = program?.kind === 'dag' ? catalog.dags.newest(program) : undefined;
    if (dag === undefined) return;
    for (const pending of Array.from(this.#pending)) {
      const untilMs = pending.move.dags.includes(dag.name) ? await pending.deployed : undefined;
      if (untilMs !== undefined) await this.#moveOnce(pending, id, untilMs);
    }
  }

  #moveOnce({ move, begun }: Pending, id: InvocationId, untilMs: number) {
    const { cluster, invocations, moves } = this.#deps;
    const { table } = invocations.accepted;
    const moveAtRest = async (): Promise<string | undefined> => {
      const [run, leftMs] = [table.get(id), untilMs - cluster.ports.nowMs()];
      const settled = run && !isAtRest(run) && leftMs > 0 ? table.whenSettled(id) : undefined;
      if (settled !== undefined) await within(invocations.scope.timers, leftMs, settled);
      const renamed = Object.fromEntries(move.renamed);
      return moves.moveOne(id, { renamed, isForMany: true, actor: move.actor });
    };
    const moved = begun.get(id) ?? moveAtRest();
    begun.set(id, moved);
    return moved;
  }
}
