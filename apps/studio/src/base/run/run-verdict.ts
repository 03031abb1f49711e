/** The verdict on a run, which the editor and the run's page both render as their headline. Pure. */
import {
  blockCallTest,
  CLAIMING_BLOCKS,
  type InvocationStatus,
  summaryOf,
} from '@stormglass/contract';
import { topNodeOf } from '@stormglass/core';
import stripAnsi from 'strip-ansi';
import type { RunState } from '../backend/run-store.ts';
import { faultOf } from '../blocks/block-fault.ts';
import { boxesOf } from '../blocks/drawn-names.ts';
import { failedBlockOf } from '../blocks/kinds/each/failed-block.ts';
import { partsText } from '../blocks/parts.ts';
import { type Program, sentenceOf, sentenceOfCard } from '../blocks/sentence.ts';
import { failureHeadline, type RunFailure, runFailureOf } from '../text/run-failure.ts';
import { operationsText, type RunOperations } from '../text/run-operations.ts';
import { anomaliesOf } from '../text/run-texts.ts';
import { shortfallOf } from '../text/summary-words.ts';
import { nodesText } from '../text/wait-texts.ts';
import { refusalOf } from './marks/refusal.ts';

export interface JudgedRun extends Pick<RunState, 'summary' | 'outcome' | 'nodes' | 'records'> {
  readonly status: InvocationStatus['status'];
  readonly marks: InvocationStatus['marks'];
  /** Absent for the run of a function. */
  readonly program: Program | undefined;
}

/**
 * The block at which a run has failed. `undefined` if it has failed in a user's code, or for another reason.
 */
function blockOf({ node: path = '', thrown }: RunFailure, { program, nodes }: JudgedRun) {
  const node = program?.nodes.find(({ id }) => id === topNodeOf(path));
  if (program === undefined || node === undefined || thrown === undefined) return undefined;
  const box = boxesOf(program).find((card) => card.nodes.includes(node.id));
  const inner = box?.row.find(({ id }) => id === failedBlockOf(thrown.name)?.node);
  const call = nodes.get(node.id);
  const sentence = inner
    ? sentenceOfCard(inner, program)
    : sentenceOf(node, program, call?.arguments);
  const hasBadInput = sentence && faultOf(sentence, thrown)?.isOfInput === true;
  const isOfBox = box?.entry === node.id;
  return sentence && { card: box?.id ?? node.id, call, sentence, hasBadInput, isOfBox };
}

interface Shortfall {
  /** Such as `1 of 5 items failed`. */
  readonly shortfall: string | undefined;
}

export type RunVerdict =
  /** The run has stopped itself. The long reason stands below the headline. */
  | { readonly kind: 'stopped'; readonly failure: RunFailure; readonly cause: string }
  | {
      readonly kind: 'failed';
      readonly failure: RunFailure;
      readonly cause: string;
      readonly block: ReturnType<typeof blockOf>;
    }
  | ({
      readonly kind: 'anomaly';
      readonly name: string;
      readonly keys: readonly string[];
    } & Shortfall)
  | ({ readonly kind: 'refused' } & NonNullable<ReturnType<typeof refusalOf>> & Shortfall)
  | ({ readonly kind: 'done'; readonly operations: RunOperations } & Shortfall)
  | { readonly kind: 'waiting' | 'running'; readonly nodes: readonly string[] }
  | { readonly kind: 'on-hold' | 'queued' | 'cancelled' };

const STOPS = new Map([
  ['request-held', 'stopped at a request that was not sent.'],
  ['retry-does-not-fit', 'stopped: it does not match what the run did before.'],
]);

function failedVerdict(failure: RunFailure, run: JudgedRun): RunVerdict {
  const { type, thrown, detail } = failure;
  const stop = STOPS.get(type);
  if (stop !== undefined) return { kind: 'stopped', failure, cause: stop };
  const block = blockOf(failure, run);
  // The name of a plain error, or of a block's, would say nothing.
  const isPlain = (thrown?.name === 'Error' || block !== undefined) && Boolean(thrown?.message);
  const cause =
    thrown === undefined ? detail : isPlain ? stripAnsi(thrown.message) : failureHeadline(failure);
  return { kind: 'failed', failure, cause, block };
}

function operationsOf({ nodes, records, outcome }: JudgedRun): RunOperations {
  // The keys of *Only new items* are the box's bookkeeping.
  const isClaim = blockCallTest(records, CLAIMING_BLOCKS);
  const isOwn = ({ node }: { readonly node?: string | undefined }) => !isClaim(node);
  const calls = [...nodes.values()];
  return {
    // A new attempt gets the recorded responses of the one before, and sends those requests no second time.
    requests: records
      .filter((record) => record.kind === 'fetch.finished')
      .filter(
        ({ status, delivery, replayed }) =>
          (status !== undefined || delivery === 'unknown') && !replayed,
      ),
    written: calls
      .flatMap(({ writes, uncommitted }) =>
        writes.filter((write) => uncommitted?.has(write) !== true),
      )
      .filter(isOwn)
      .toSorted((a, b) => a.seq - b.seq),
    read: calls.flatMap(({ reads }) => reads.filter(isOwn)).map(({ key }) => key),
    isDryRun: outcome?.isDryRun === true,
  };
}

/** A failure comes first, then an anomaly, and then a wait's refusal. A duration is never part of it. */
export function runVerdictOf(run: JudgedRun): RunVerdict {
  const { status, summary, outcome, nodes } = run;
  const failure = runFailureOf(summary, outcome, nodes);
  if (failure !== undefined) return failedVerdict(failure, run);
  const [anomaly] = anomaliesOf(run);
  const shortfall = status === 'succeeded' ? shortfallOf(summaryOf(run.records)) : undefined;
  if (anomaly !== undefined && status === 'succeeded') {
    const name = anomaly.mark === 'lost-update' ? 'a lost update' : anomaly.name;
    return { kind: 'anomaly', name, keys: anomaly.keys, shortfall };
  }
  if (status === 'succeeded') {
    const refusal = refusalOf(run.program, nodes);
    if (refusal !== undefined) return { kind: 'refused', ...refusal, shortfall };
    return {
      kind: 'done',
      shortfall,
      operations: operationsOf(run),
    };
  }
  const waits = outcome?.waits?.map(({ node }) => node) ?? summary?.waitsAt ?? [];
  if (outcome?.onHold === true && waits.length === 0) return { kind: 'on-hold' };
  if (status === 'suspended') return { kind: 'waiting', nodes: waits };
  if (status !== 'running') return { kind: 'cancelled' };
  if (outcome?.heldBy !== undefined) return { kind: 'queued' };
  const running = [...nodes.values()].filter((node) => node.status === 'running');
  return { kind: 'running', nodes: running.map(({ node }) => node) };
}

const doneText = ({ shortfall }: Shortfall): string =>
  shortfall ? `Done, but ${shortfall}.` : 'Done.';

/** The verdict as a sentence, with the stored names of nodes. */
export function verdictText(verdict: RunVerdict): string {
  switch (verdict.kind) {
    case 'stopped':
      return `${verdict.failure.node ?? 'The run'} ${verdict.cause}`;
    case 'failed': {
      const { block, failure } = verdict;
      const place = block?.isOfBox
        ? block.card
        : block
          ? partsText(block.sentence.brief)
          : failure.node;
      return `${place ?? 'The run'} failed: ${verdict.cause}`;
    }
    case 'anomaly':
      return `Done, but ${verdict.shortfall ? `${verdict.shortfall}, and ` : ''}with ${verdict.name} on ${nodesText(verdict.keys)}.`;
    case 'refused':
      return `${doneText(verdict)} ${verdict.text}.`;
    case 'done':
      return `${doneText(verdict)} ${operationsText(verdict.operations)}`.trim();
    case 'waiting':
      return `Waiting ${verdict.nodes.length > 0 ? `at ${nodesText(verdict.nodes)}` : 'for its start'}.`;
    case 'running':
      return verdict.nodes.length > 0 ? `Running ${nodesText(verdict.nodes)}.` : 'Running.';
    case 'on-hold':
      return 'On hold.';
    case 'queued':
      return 'Waiting for its turn.';
    case 'cancelled':
      return 'Cancelled.';
  }
}
