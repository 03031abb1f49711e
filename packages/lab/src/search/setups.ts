/**
 * The setups that a search tries (docs/studio/lab.md#what-a-search-varies). Keys may be computed, and may be
 * read only in some interleavings, so what matters is learnt from the interleavings tried so far.
 */
import { type Experiment, type LabSetup, MAIN_RUN } from '@stormglass/contract/lab';
import { compareTexts, type Key, must, topNodeOf, type WorkerId } from '@stormglass/core';
import type { Random } from '@stormglass/runtime';
import { isRead } from '../play/gated-call.ts';
import type { Hints } from './experiment-walk.ts';

export const PLAIN_SETUP: LabSetup = {
  caches: {},
  placements: {},
  hasLateNotices: false,
  splitsUpdates: false,
};

/** The share of drawn setups that keep the plain placement, whose finds are the easiest to follow. */
const PLAIN_PLACEMENT_SHARE = 0.25;

type Placements = LabSetup['placements'];
type Copy = readonly [WorkerId, Key];

/** A node of a run, as `run.node`. */
type NodeName = string;

interface OpenNode {
  readonly run: string;
  readonly node: string;
  readonly keys: Set<Key>;
  /** Where it runs in the plain setup. */
  readonly plainWorker: WorkerId;
}

const groupedBy = <Item, Value>(
  items: readonly Item[],
  nameOf: (item: Item) => string,
  valueOf: (group: Item[]) => Value,
): Record<string, Value> =>
  Object.fromEntries(
    [...Map.groupBy(items, nameOf)].map(([name, group]) => [name, valueOf(group)]),
  );

export const copiesOf = ({ caches }: LabSetup): Copy[] =>
  Object.entries(caches).flatMap(([worker, keys]) => keys.map((key) => [worker, key] as const));

export const cachesOf = (copies: readonly Copy[]): LabSetup['caches'] =>
  groupedBy(
    copies,
    ([worker]) => worker,
    (group) => group.map(([, key]) => key).toSorted(compareTexts),
  );

const placementsOf = (nodes: readonly OpenNode[], workers: readonly WorkerId[]): Placements =>
  groupedBy(
    nodes.map((node, index) => ({ ...node, worker: must(workers[index], 'a worker') })),
    ({ run }) => run,
    (group) => Object.fromEntries(group.map(({ node, worker }) => [node, worker])),
  );

export class Setups {
  readonly #experiment: Experiment;
  readonly #areCachesOpen: boolean;
  /** The workers that nothing in the experiment tells apart. */
  readonly #alike: readonly WorkerId[];
  readonly #fixedNodes: ReadonlySet<NodeName>;
  readonly #openNodes = new Map<NodeName, OpenNode>();
  readonly #users = new Map<Key, Set<NodeName>>();
  readonly #writtenKeys = new Set<Key>();
  /** The keys that change although no node writes them. */
  readonly #outsideKeys = new Set<Key>();
  /** The keys that some interleaving used after they had changed, so that a cache could have been stale. */
  readonly #warmKeys = new Set<Key>();
  #hasLateNotices = false;

  constructor(experiment: Experiment) {
    const { caches, placement, retryPlacements = [], runs, workers, writes } = experiment;
    const fixed = [{ name: MAIN_RUN, placement }, ...runs].flatMap((run) =>
      Object.entries(run.placement ?? {}).map(([node, worker]) => ({ run, node, worker })),
    );
    const named = new Set([
      ...fixed.map(({ worker }) => worker),
      ...retryPlacements.flatMap((retry) => Object.values(retry)),
      ...Object.keys(caches).filter((worker) => caches[worker]?.length !== 0),
      // Each worker writes to a replica of its own.
      ...((experiment.replicas ?? []).length > 0 ? workers : []),
      // After a crash, nodes move to the first live worker.
      ...(experiment.mayCrash === true && workers.length > 2 ? workers.slice(0, 2) : []),
    ]);
    this.#experiment = experiment;
    this.#areCachesOpen = Object.keys(caches).length === 0;
    this.#alike = workers.filter((worker) => !named.has(worker));
    this.#fixedNodes = new Set(fixed.map(({ run, node }) => `${run.name}.${node}`));
    for (const entry of [...writes, ...Object.values(caches).flat()])
      if (typeof entry !== 'string') this.#outsideKeys.add(entry.key);
    if (experiment.store !== undefined) this.#outsideKeys.add(experiment.store);
  }

  /**
   * Must be called for every interleaving, and first for one from the plain setup.
   * @returns whether the interleaving shows that {@link widest} allows more than its setup did
   */
  learn(setup: LabSetup, { start, accesses, coldKeys, hasUsedNotice }: Hints): boolean {
    for (const { name: run, placement } of start.runs) {
      for (const [node, plainWorker] of Object.entries(placement)) {
        const name = `${run}.${node}`;
        if (!this.#fixedNodes.has(name) && !this.#openNodes.has(name))
          this.#openNodes.set(name, { run, node, keys: new Set(), plainWorker });
      }
    }
    for (const { run, node, key, operation } of accesses) {
      const name = `${run}.${topNodeOf(node)}`;
      this.#openNodes.get(name)?.keys.add(key);
      this.#users.set(key, (this.#users.get(key) ?? new Set()).add(name));
      if (!isRead(operation)) this.#writtenKeys.add(key);
    }
    const warmable = this.#areCachesOpen ? [...coldKeys] : [];
    for (const key of warmable) this.#warmKeys.add(key);
    this.#hasLateNotices ||= hasUsedNotice;
    return warmable.length > 0 || (hasUsedNotice && !setup.hasLateNotices);
  }

  /**
   * The setup whose interleavings include those of all others with this placement: a late notice may still
   * come immediately, and a warm cache that has had all updates of a key reads what a cold one would fetch.
   */
  widest(placements: Placements): LabSetup {
    return {
      caches: cachesOf(this.#warmCopies()),
      placements,
      hasLateNotices: this.#hasLateNotices,
      splitsUpdates: this.#warmKeys.size > 1,
    };
  }

  /** Every placement that can matter, the plain one first. The list begins again if more nodes matter. */
  *placements(): Generator<Placements> {
    yield {};
    for (let count = 0; count < this.#movableNodes().length;) {
      const nodes = this.#movableNodes();
      count = nodes.length;
      const plain = this.#canonical(nodes.map(({ plainWorker }) => plainWorker));
      for (const workers of this.#assignments(count, [])) {
        if (this.#canonical(workers) !== plain) yield placementsOf(nodes, workers);
        if (this.#movableNodes().length > count) break;
      }
    }
  }

  /** Most drawn setups have cold keys, since those are fresh without a lucky order of updates. */
  draw(random: Random): LabSetup {
    const { workers } = this.#experiment;
    const nodes = random.next() < PLAIN_PLACEMENT_SHARE ? [] : this.#movableNodes();
    const pick = () => must(workers[Math.floor(random.next() * workers.length)], 'a worker');
    const widest = this.widest(placementsOf(nodes, nodes.map(pick)));
    if (random.next() < 0.25) return widest;
    return {
      ...widest,
      caches: cachesOf(this.#warmCopies().filter(() => random.next() < 0.5)),
      hasLateNotices: this.#hasLateNotices && random.next() < 0.5,
    };
  }

  #warmCopies(): Copy[] {
    const keys = [...this.#warmKeys];
    return this.#experiment.workers.flatMap((worker) => keys.map((key) => [worker, key] as const));
  }

  #isContended(key: Key): boolean {
    const users = this.#users.get(key)?.size ?? 0;
    return this.#outsideKeys.has(key) || (this.#writtenKeys.has(key) && users > 1);
  }

  /** The place of any other node changes nothing that a function can read. */
  #movableNodes(): OpenNode[] {
    return [...this.#openNodes.values()].filter(
      ({ keys }) =>
        this.#experiment.mayCrash === true || keys.values().some((key) => this.#isContended(key)),
    );
  }

  /** The same text for placements that only swap workers that are alike. */
  #canonical(workers: readonly WorkerId[]): string {
    const used = [...new Set(workers.filter((worker) => this.#alike.includes(worker)))];
    return workers.map((worker) => this.#alike[used.indexOf(worker)] ?? worker).join(' ');
  }

  /** All lists of so many workers that begin with `start`, but only one of those that are alike. */
  *#assignments(count: number, start: readonly WorkerId[]): Generator<readonly WorkerId[]> {
    if (start.length === count) {
      yield start;
      return;
    }
    const spare = this.#alike.filter((worker) => !start.includes(worker)).slice(1);
    for (const worker of this.#experiment.workers)
      if (!spare.includes(worker)) yield* this.#assignments(count, [...start, worker]);
  }
}
