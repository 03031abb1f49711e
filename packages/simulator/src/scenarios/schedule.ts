/**
 * The notation of scripted schedules: operations on named caches,
 * one step per line. Steps happen in the order written, across all runs:
 *
 *     init k=1              a client writes k before anything else
 *     warm A:k,l            the cache A reads k and l, at level lww
 *     d.f@A get k           the function f of the run d, on A, reads k
 *     d.g@B all k           … reads all siblings of k
 *     d.g@B put k=2         … writes k; `k=l+1` adds 1 to what this run last read of l
 *     d.g@B count k 1       … adds 1 to the counter k
 *     d.g@B delete k
 *     d.g@B fail            … throws
 *     d.g@B argument k      … gets k as an argument; with only such steps it has no `cloud`
 *     d.g@B get k &         … and the next line does not wait for it
 *     d2 continues d        the run d2 continues the session of d
 *     shape d: f>h g>h      edges; without this line a run is a chain in order of appearance
 *     write k=1             a client writes k, as init does, at its place in the order
 *     erase k               a client deletes k
 *     push k to A           delivers the held updates of k to A; also `push k`, `push`
 *     hold s>A  lose s>A  heal s>A     links: machines by name, `store` for every storage node,
 *                           `store(k)` for the one that owns k
 *     keep storage.merge to s2   messages of this type to this machine wait, and nothing else does
 *     pass storage.merge to s2   … and go on their way
 *     evict A:k
 *     crash A               the worker or storage node dies, and is replaced
 *     settle A              the worker that replaced it may be named again from here on
 *     backup store(k)       copies the node's disk
 *     restore store(k)      crashes the node and restarts it from that copy
 *     wait 100              milliseconds
 *     mark a                notes what caches hold and who has been answered by now, under this name
 *     owner s2:k,l          the storage node that owns these keys, where it matters
 *
 * No update reaches a cache before its `push`. The functions of a run are one per name and cache; a
 * run begins with its first line and is answered after its last.
 *
 * The Lab uses this notation for real functions: see `packages/contract/src/lab/move.ts`.
 */
import type { ConsistencyLevel, Key, NodeId, StorageId, WorkerId } from '@stormglass/core';

export type RunName = string;

export type Operation =
  | { readonly kind: 'get' | 'all' | 'delete' | 'argument'; readonly key: Key }
  | { readonly kind: 'put'; readonly key: Key; readonly value: WrittenValue }
  | { readonly kind: 'count'; readonly key: Key; readonly add: number }
  | { readonly kind: 'fail' };

/** Data, or what the run last read of a key plus a number. */
export type WrittenValue =
  | { readonly literal: unknown }
  | { readonly key: Key; readonly plus: number };

export interface RunStep {
  readonly kind: 'run';
  readonly run: RunName;
  readonly node: NodeId;
  readonly cache: WorkerId;
  readonly operation: Operation;
  /** Whether the next step waits for this one. */
  readonly isAwaited: boolean;
}

export type StageStep =
  | { readonly kind: 'init' | 'write'; readonly key: Key; readonly value: unknown }
  | { readonly kind: 'erase'; readonly key: Key }
  | {
      readonly kind: 'warm' | 'evict';
      readonly cache: WorkerId;
      readonly keys: readonly Key[];
    }
  | {
      readonly kind: 'push';
      readonly key: Key | undefined;
      readonly cache: WorkerId | undefined;
    }
  | {
      readonly kind: 'hold' | 'lose' | 'heal';
      readonly from: string;
      readonly to: string;
    }
  | { readonly kind: 'keep' | 'pass'; readonly type: string; readonly machine: string }
  | { readonly kind: 'crash' | 'settle' | 'backup' | 'restore'; readonly machine: string }
  | { readonly kind: 'wait'; readonly durationMs: number }
  | { readonly kind: 'mark'; readonly mark: string };

export type Step = RunStep | StageStep;

export interface ScriptedSchedule {
  readonly steps: readonly Step[];
  readonly edges: ReadonlyMap<RunName, readonly (readonly [NodeId, NodeId])[]>;
  /** Run → the run whose session it continues. */
  readonly continues: ReadonlyMap<RunName, RunName>;
  readonly owners: ReadonlyMap<Key, StorageId>;
}

/** Run → a level that overrides the schedule's. */
export type RunLevels = Readonly<Record<RunName, ConsistencyLevel>>;
