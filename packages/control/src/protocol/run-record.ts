/**
 * A run's record in the history, and its stored form. Values stay JSON text.
 */
import type { HeldBy, OpenWait } from '@stormglass/contract';
import type { Dag, Failure, InvocationId, WorkerId } from '@stormglass/core';
import { migrateRunRecord } from '@stormglass/migrations';
import type { Concern, RelatedRuns, RunMove, Supersession } from './accepted-records.ts';
import { parseProgram, type Program } from './program.ts';

/** The most recent platform fault of an accepted run. */
export interface Retry {
  readonly failure: Failure;
  /** The attempts up to that fault. */
  readonly attempts: number;
  /** The number of validations that the run has lost, once it has sent an unsafe request. */
  readonly lostValidations?: number | undefined;
  /** When the backoff after the fault ends, in milliseconds since 1970. */
  readonly atMs: number;
}

/** The draft that was sent with a request, as JSON text. Both fields are empty in a list. */
export interface RecordedDraft {
  readonly sent: string;
  /** Its DAG and functions as `GET /invocations/{id}/program` shows them. */
  readonly details: string;
}

type DraftedGraph = Pick<Dag, 'version' | 'nodes' | 'edges'>;

/** The DAG that a run's draft had in place of the published one; `undefined` if it had none. */
export function draftedGraphOf({ draft }: RunRecord): DraftedGraph | undefined {
  const { dag }: { dag?: DraftedGraph } = JSON.parse(draft?.details || '{}');
  return dag && { version: dag.version, nodes: dag.nodes, edges: dag.edges };
}

export interface RunRecord {
  readonly id: InvocationId;
  /** Increases with the start time, even across restarts. Used as the page cursor. */
  readonly ordinal: number;
  readonly program: Program;
  /** Masked like the arguments. */
  readonly name?: string | undefined;
  /** The name of the trigger that started the run. */
  readonly trigger?: string | undefined;
  /** The run that called `cloud.start`, or that changed the key of `trigger`. */
  readonly startedBy?: InvocationId | undefined;
  readonly related?: RelatedRuns | undefined;
  readonly moves?: readonly RunMove[] | undefined;
  readonly draft?: RecordedDraft | undefined;
  readonly isDryRun?: boolean | undefined;
  readonly consistency: string;
  readonly status: string;
  /** Milliseconds since 1970. */
  readonly startedAtMs: number;
  /**
   * `cloud.invocation.startedAt`, if that is a schedule's planned time or the start of a retry's first run.
   */
  readonly nominalStartMs?: number | undefined;
  /** The encrypted seed of an ended, traced run that has drawn from it. Only a replay may read it. */
  readonly seed?: string | undefined;
  /** 0 until the run ends. */
  readonly durationUs: number;
  /** The time until a scheduler got an accepted run. */
  readonly queuedMs?: number | undefined;
  /** The part of the duration in which the run was suspended. */
  readonly waitedMs?: number | undefined;
  readonly attempts: number;
  readonly workers: readonly WorkerId[];
  readonly isTraced: boolean;
  /**
   * Whether the run was answered with 202. Its caller depends on the record, so the record outlasts its first
   * block.
   */
  readonly isAccepted: boolean;
  /**
   * For an endpoint's accepted run that has ended: whether its caller was still waiting for the result. If
   * not, the caller got 202. Also `false` for a trigger's run that could not start. Absent if it is unknown.
   */
  readonly wasAwaited?: boolean | undefined;
  /** The block that was open when the run started. Dropping that block drops the run. */
  readonly firstBlock: number;
  /** Empty if they were not recorded. */
  readonly arguments: string;
  /**
   * Whether a value of `arguments` was not kept. Stored for a failed run, and if they contain
   * {@link NOT_KEPT}.
   */
  readonly lacksArguments?: boolean | undefined;
  /** `result`, `results` or `error`; empty where there is none. */
  readonly outputField: string;
  /** With `result`, if the DAG has several sinks: the one that has succeeded. */
  readonly onlySink?: string | undefined;
  /** JSON text in pieces. Large values are pieces of their own, because joining copies them. */
  readonly output: readonly string[];
  /** If `output` is masked and the run was accepted: the whole of it, encrypted for the run's caller. */
  readonly sealedResult?: string | undefined;
  readonly session: string;
  /** These five fields are not stored in the record. */
  readonly concerns?: readonly Concern[] | undefined;
  readonly retriedBy?: InvocationId | undefined;
  readonly superseded?: Supersession | undefined;
  readonly isDismissed?: boolean | undefined;
  readonly isPinned?: boolean | undefined;
  /** Only until the run ends, and so not stored. */
  readonly retry?: Retry | undefined;
  /** Only while a limit holds the run. */
  readonly heldBy?: HeldBy | undefined;
  /** A hold keeps its next segment from beginning. Not stored. */
  readonly isOnHold?: boolean | undefined;
  /** Only while the run is suspended. */
  readonly waits?: readonly OpenWait[] | undefined;
}

/** The ASCII record and unit separators. Neither can appear in JSON text. */
export const RECORD_SEPARATOR = '\u001E';
const UNIT = '\u001F';

const RELATIONS = ['retryOf', 'firstRun', 'handles', 'handledBy'] as const;
const FIRST_RELATION_WORD = 14;
const QUEUED_WORD = FIRST_RELATION_WORD + RELATIONS.length;
const MOVES_WORD = QUEUED_WORD + 2;
const LACKS_WORD = MOVES_WORD + 1;
const NAME_WORD = LACKS_WORD + 1;
const NOMINAL_START_WORD = NAME_WORD + 1;
const KEY_SOURCE_WORD = NOMINAL_START_WORD + 1;
const DELIVERY_KEY_WORD = KEY_SOURCE_WORD + 1;
const AWAITED_WORD = DELIVERY_KEY_WORD + 1;
const API_KEY_WORD = AWAITED_WORD + 1;
const SEED_WORD = API_KEY_WORD + 1;
const SEALED_RESULT_WORD = SEED_WORD + 1;

/** The optional words of the stored form, which most runs omit. */
function optionalText({
  trigger,
  startedBy,
  related,
  queuedMs,
  waitedMs,
  moves,
  lacksArguments: lacks,
  name,
  nominalStartMs,
  wasAwaited,
  seed,
  sealedResult,
}: RunRecord): string {
  const moved = moves && encodeURIComponent(JSON.stringify(moves));
  const tail = [
    moved,
    lacks === undefined ? undefined : Number(lacks),
    name && encodeURIComponent(name),
    nominalStartMs,
    related?.keySource,
    related?.deliveryKey && encodeURIComponent(related.deliveryKey),
    wasAwaited === undefined ? undefined : Number(wasAwaited),
    related?.apiKey && encodeURIComponent(related.apiKey.toWellFormed()),
    seed && encodeURIComponent(seed),
    sealedResult,
  ];
  const last = tail.slice(0, tail.findLastIndex((word) => word !== undefined) + 1);
  const times =
    (queuedMs ?? waitedMs) === undefined && last.length === 0 ? [] : [queuedMs, waitedMs, ...last];
  if (related !== undefined || times.length > 0)
    return [
      '',
      trigger,
      startedBy,
      ...RELATIONS.map((relation) => related?.[relation]),
      ...times,
    ].join(' ');
  if (startedBy !== undefined) return ` ${trigger ?? ''} ${startedBy}`;
  return trigger === undefined ? '' : ` ${trigger}`;
}

const headText = (run: RunRecord): string =>
  `${run.id} ${run.ordinal} ${run.consistency} ${run.status} ${run.startedAtMs} ${run.durationUs} ` +
  `${run.attempts} ${run.workers.join(',')} ${Number(run.isTraced)} ${run.firstBlock} ` +
  `${run.outputField}${run.onlySink === undefined ? '' : `:${run.onlySink}`} ` +
  `${Number(run.isAccepted)}${optionalText(run)}` +
  `${UNIT}${run.program.text}${UNIT}`;

/** `cloud.invocation.startedAt` of a run, in milliseconds since 1970. */
export const nominalStartOf = (run: Pick<RunRecord, 'startedAtMs' | 'nominalStartMs'>): number =>
  run.nominalStartMs ?? run.startedAtMs;

/** The prefix of `cloud.invocation.key` in all runs of this run's family. */
export const keySourceOf = ({ id, related }: Pick<RunRecord, 'id' | 'related'>): string =>
  related?.keySource ?? related?.firstRun ?? id;

export const hasRunEnded = ({ status }: Pick<RunRecord, 'status'>): boolean =>
  status !== 'running' && status !== 'suspended';

export const hasRunFailed = ({ status }: Pick<RunRecord, 'status'>): boolean =>
  status === 'failed' || status === 'cancelled';

/**
 * The JSON text that replaces a value which the history did not keep. A caller may also send this same text.
 */
export const NOT_KEPT = '"[not kept]"';

/** Whether {@link NOT_KEPT} in `arguments` is really a placeholder; `undefined` if they do not contain it. */
export function lacksShownArguments(run: RunRecord): boolean | undefined {
  if (!run.arguments.includes(NOT_KEPT)) return undefined;
  // A retry also shows the arguments of nodes that it did not rerun, and `lacksArguments` does not cover
  // those.
  return run.related?.retryOf !== undefined || run.lacksArguments === true;
}

/** Whether the run was only a draft or a dry run. Such runs do not count as traffic. */
export const isTrial = ({ draft, isDryRun }: Pick<RunRecord, 'draft' | 'isDryRun'>): boolean =>
  draft !== undefined || isDryRun === true;

/** The further units of a draft or a dry run. */
function trialPieces(run: RunRecord): readonly string[] {
  if (!isTrial(run)) return [];
  const { draft, isDryRun = false } = run;
  return [`${UNIT}${Number(isDryRun)}`, ...(draft ? [UNIT, draft.sent, UNIT, draft.details] : [])];
}

/** The stored form, with each field that may be large as a piece of its own. */
export const runPieces = (run: RunRecord): readonly string[] => [
  headText(run),
  run.arguments,
  UNIT,
  ...run.output,
  UNIT,
  run.session,
  ...trialPieces(run),
];

export const runText = (run: RunRecord): string => runPieces(run).join('');

function relatedIn(words: readonly string[]): RelatedRuns | undefined {
  if (words.length <= FIRST_RELATION_WORD) return undefined;
  const entries = [
    ...RELATIONS.map((name, at) => [name, words[FIRST_RELATION_WORD + at]]),
    ['keySource', words[KEY_SOURCE_WORD]],
    ['deliveryKey', decodeURIComponent(words[DELIVERY_KEY_WORD] ?? '')],
    ['apiKey', decodeURIComponent(words[API_KEY_WORD] ?? '')],
  ].filter(([, value]) => value);
  return entries.length === 0 ? undefined : Object.fromEntries(entries);
}

export function parseRuns(text: string): readonly RunRecord[] {
  if (text === '') return [];
  const programs = new Map<string, Program>();
  return text.split(RECORD_SEPARATOR).map((record) => {
    const units = record.split(UNIT);
    const [head = '', programText = '', args = '', output = '', session = ''] = units;
    const [dryRun, sent, details = ''] = units.slice(5);
    const words = head.split(' ');
    const word = (at: number): string => words[at] ?? '';
    const program = programs.get(programText) ?? parseProgram(programText);
    programs.set(programText, program);
    const [outputField = '', onlySink] = word(10).split(':');
    const related = relatedIn(words);
    return migrateRunRecord<RunRecord>({
      id: word(0),
      ordinal: Number(word(1)),
      consistency: word(2),
      status: word(3),
      startedAtMs: Number(word(4)),
      durationUs: Number(word(5)),
      attempts: Number(word(6)),
      workers: word(7) === '' ? [] : word(7).split(','),
      isTraced: word(8) === '1',
      firstBlock: Number(word(9)),
      outputField,
      ...(onlySink !== undefined && { onlySink }),
      isAccepted: word(11) === '1',
      ...(word(12) !== '' && { trigger: word(12) }),
      ...(word(13) !== '' && { startedBy: word(13) }),
      ...(related && { related }),
      ...(word(QUEUED_WORD) !== '' && { queuedMs: Number(word(QUEUED_WORD)) }),
      ...(word(QUEUED_WORD + 1) !== '' && { waitedMs: Number(word(QUEUED_WORD + 1)) }),
      ...(word(MOVES_WORD) !== '' && { moves: JSON.parse(decodeURIComponent(word(MOVES_WORD))) }),
      ...(word(LACKS_WORD) !== '' && { lacksArguments: word(LACKS_WORD) === '1' }),
      ...(word(NAME_WORD) !== '' && { name: decodeURIComponent(word(NAME_WORD)) }),
      ...(word(NOMINAL_START_WORD) !== '' && { nominalStartMs: Number(word(NOMINAL_START_WORD)) }),
      ...(word(AWAITED_WORD) !== '' && { wasAwaited: word(AWAITED_WORD) === '1' }),
      ...(word(SEED_WORD) !== '' && { seed: decodeURIComponent(word(SEED_WORD)) }),
      ...(word(SEALED_RESULT_WORD) !== '' && { sealedResult: word(SEALED_RESULT_WORD) }),
      ...(dryRun === '1' && { isDryRun: true }),
      ...(sent !== undefined && { draft: { sent, details } }),
      program,
      arguments: args,
      output: [output],
      session,
    });
  });
}

/** A list truncates arguments and results with more characters than this. */
export const LISTED_LENGTH_MAX = 2_000;

/**
 * How much of long arguments a list searches for their first fields, which may come after a request's
 * headers.
 */
export const SEARCHED_ARGUMENTS_LENGTH_MAX = 8_000;

/** Truncates a record for a list, so that a page of large runs stays small. */
export const listed = (run: RunRecord): RunRecord => ({
  ...run,
  ...(run.draft && { draft: { sent: '', details: '' } }),
  ...(run.sealedResult !== undefined && { sealedResult: undefined }),
  session: '',
  arguments: beginningOf([run.arguments], SEARCHED_ARGUMENTS_LENGTH_MAX),
  output:
    run.outputField === 'error' ? run.output : [beginningOf(run.output, LISTED_LENGTH_MAX + 1)],
});

/** The first `length` characters of a string in pieces. */
export const beginningOf = (pieces: readonly string[], length: number): string =>
  pieces.reduce((text, piece) => text + piece.slice(0, length - text.length), '');
