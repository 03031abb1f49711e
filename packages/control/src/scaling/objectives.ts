/**
 * Lists the latency objectives, and evaluates each against the measured latencies.
 */
import type { Objective, ObjectiveStatus } from '@stormglass/contract';
import type { ObjectiveState, RegistryView } from '@stormglass/runtime';
import { type CallTimes, CLUSTER } from '../protocol/scaling-topics.ts';

export interface Subject {
  readonly of: string;
  /** The same after a rename. */
  readonly id: string;
  /** Its name in a sentence. */
  readonly title: string;
  readonly objective: Objective;
}

export function subjectsOf(registry: RegistryView, ofCluster: Objective | undefined): Subject[] {
  const kinds = [
    ['dags', 'the DAG', registry.dags()],
    ['functions', 'the function', registry.functions()],
  ] as const;
  const defined = kinds.flatMap(([kind, noun, definitions]) =>
    definitions.flatMap(({ name, id = name, objective }) =>
      objective === undefined
        ? []
        : { of: `${kind}/${name}`, id: `${kind}/${id}`, title: `${noun} ${name}`, objective },
    ),
  );
  const own = ofCluster && { of: CLUSTER, id: CLUSTER, title: 'the cluster', objective: ofCluster };
  return [...(own ? [own] : []), ...defined.toSorted((a, b) => (a.of < b.of ? -1 : 1))];
}

export const percentileOf = ({ p95Ms }: Objective): number => (p95Ms === undefined ? 99 : 95);
const limitOf = ({ p95Ms, p99Ms = 0 }: Objective): number => p95Ms ?? p99Ms;

export const areEqualObjectives = (a: Objective, b: Objective | undefined): boolean =>
  a.p95Ms === b?.p95Ms && a.p99Ms === b?.p99Ms && a.rate === b?.rate;

export const msOf = (us: number): number => Math.round(us) / 1_000;

const figure = (us: number): number => Number((us / 1_000).toFixed(us < 10_000 ? 1 : 0));

export interface ObjectiveContext {
  /**
   * Whether reads and saves are queuing, in which case more machines or the end of a move would speed them
   * up.
   */
  readonly isCrowded: boolean;
  /** The median duration of a database save; absent on a single server. */
  readonly saveMs: number | undefined;
}

/** The part of a call's time that more machines cannot reduce, and a description of its largest component. */
function floorOf(call: CallTimes, { isCrowded, saveMs = 0 }: ObjectiveContext) {
  const share = (us: number): string => `${figure(us)} of the ${figure(call.elapsedUs)} ms`;
  const { computingUs, outsideUs, heaviest, heaviestUs } = call;
  const saveUs = saveMs * 1_000;
  const readingUs = isCrowded ? 0 : call.readingUs;
  const storingUs = isCrowded ? Math.min(call.storingUs, saveUs) : call.storingUs;
  const computes =
    heaviestUs * 2 > computingUs
      ? `\`${heaviest}\` computes for ${share(heaviestUs)}`
      : `its functions compute for ${share(computingUs)}, \`${heaviest}\` longest`;
  const stores =
    saveUs * 2 > storingUs
      ? `the database takes ${figure(saveUs)} ms for a save`
      : `storing its writes takes ${share(storingUs)}`;
  const parts = [
    { us: computingUs, cause: computes },
    { us: readingUs, cause: `reading keys that are not in the cache takes ${share(readingUs)}` },
    { us: storingUs, cause: stores },
    {
      us: outsideUs,
      cause: `it sleeps, or waits for responses or messages, for ${share(outsideUs)}`,
    },
  ];
  const floorUs = parts.reduce((sum, { us }) => sum + us, 0);
  const { cause } = parts.reduce((most, part) => (part.us > most.us ? part : most));
  return { floorMs: msOf(Math.min(floorUs, call.elapsedUs)), floorCause: cause };
}

export interface Judgement {
  readonly status: Omit<ObjectiveStatus, 'budgetLeft'>;
  /** For the policy; absent without calls. */
  readonly state: ObjectiveState | undefined;
}

/** @param call the call at the objective's percentile */
export function judge(
  { of, title, objective }: Subject,
  call: CallTimes | undefined,
  context: ObjectiveContext,
): Judgement {
  const terms = { percentile: percentileOf(objective), limitMs: limitOf(objective) };
  const nowMs = msOf(call?.elapsedUs ?? 0);
  const isMet = nowMs <= terms.limitMs;
  const status = { of, ...terms, rate: objective.rate, nowMs, isMet };
  if (call === undefined) return { status, state: undefined };
  const { elapsedUs, computingUs, readingUs, storingUs } = call;
  const floor = floorOf(call, context);
  const time = {
    waitingMs: msOf(Math.max(0, elapsedUs - computingUs - readingUs - storingUs)),
    computingMs: msOf(computingUs),
    readingMs: msOf(readingUs),
    storingMs: msOf(storingUs),
  };
  const cause = isMet || floor.floorMs < terms.limitMs ? undefined : floor.floorCause;
  return {
    status: { ...status, time, cause },
    state: { subject: title, ...terms, nowMs, ...floor },
  };
}
