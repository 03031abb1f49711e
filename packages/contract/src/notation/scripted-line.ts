/**
 * The notation of scripted schedules: operations on named caches,
 * one step per line. Steps happen in the order written, across all runs:
 *
 *     init k=1              a client writes k before anything else
 *     warm A:k,l            the cache A reads k and l, at level lww
 *     d.f@A get k           the function f of the run d, on A, reads k
 *     d.g@B all k           … reads all siblings of k
 *     d.g@B put k=2         … writes k; `k=l+1` adds 1 to what this run last read of l
 *     d.g@B put k=2 if l=1  … only if the run last read 1 of l; `l=nothing` for an absent key
 *     d.g@B flush           … commits what the run has written so far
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
 *     replicate k           from here on k is on s1, its owner, s2 and s3, whenever it has a value.
 *                           The first worker writes to s1, the second to s2, and so on in turn
 *     gossip k from s2 to s1    delivers the held gossip about k
 *     hold s>A  lose s>A  heal s>A     links: machines by name, `store` for every storage node,
 *                           `store(k)` for the one that owns k
 *     keep storage.merge to s2   messages of this type to this machine wait, and nothing else does
 *     pass storage.merge to s2   … and go on their way
 *     late A                A does not hear of the runs that finish from here on
 *     clock A +60min        the wall clock of A is wrong by so much, from the start
 *     evict A:k
 *     crash A               the worker or storage node dies, and is replaced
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
import type { Key, NodeId, StorageId, WorkerId } from '@stormglass/core';
import type { CommonLine } from './grammar.ts';

export type RunName = string;
export type Literal = string | number;

export type Operation =
  | { readonly kind: 'get' | 'all' | 'delete' | 'argument'; readonly key: Key }
  | {
      readonly kind: 'put';
      readonly key: Key;
      /** Data, or what the run last read of a key plus a number. */
      readonly value: Literal | { readonly key: Key; readonly plus: number };
      /** `null` stands for an absent key. */
      readonly onlyIf: { readonly key: Key; readonly value: Literal | null } | undefined;
    }
  | { readonly kind: 'count'; readonly key: Key; readonly add: number }
  | { readonly kind: 'fail' | 'flush' };

export interface RunStep {
  readonly kind: 'run';
  readonly run: RunName;
  readonly node: NodeId;
  readonly worker: WorkerId;
  readonly operation: Operation;
  /** Whether the next step waits for this one. */
  readonly isAwaited: boolean;
}

export type StageStep =
  | CommonLine
  | { readonly kind: 'init' | 'write'; readonly key: Key; readonly value: Literal }
  | { readonly kind: 'warm'; readonly worker: WorkerId; readonly keys: readonly Key[] }
  /** No keys means every key, and no worker every worker. */
  | { readonly kind: 'push'; readonly keys: readonly Key[]; readonly worker: WorkerId | undefined }
  | { readonly kind: 'replicate'; readonly key: Key }
  | { readonly kind: 'late'; readonly worker: WorkerId }
  | { readonly kind: 'clock'; readonly worker: WorkerId; readonly skewMinutes: number }
  | { readonly kind: 'hold' | 'lose' | 'heal'; readonly from: string; readonly to: string }
  | { readonly kind: 'keep' | 'pass'; readonly type: string; readonly machine: string }
  | { readonly kind: 'backup' | 'restore'; readonly machine: string }
  | { readonly kind: 'wait'; readonly durationMs: number }
  | { readonly kind: 'mark'; readonly mark: string };

/** A line that holds for the whole schedule, wherever it stands. */
type Declaration =
  | { readonly kind: 'continues'; readonly run: RunName; readonly earlier: RunName }
  | {
      readonly kind: 'shape';
      readonly run: RunName;
      readonly edges: readonly (readonly [NodeId, NodeId])[];
    }
  | { readonly kind: 'owner'; readonly storage: StorageId; readonly keys: readonly Key[] };

export type ScriptedLine = RunStep | StageStep | Declaration;
