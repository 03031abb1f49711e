/**
 * A run as the API shows it. Values are spliced in as the JSON text they came as.
 */
import {
  draftIdOf,
  type EventKind,
  missingEvents,
  type InvocationStatus,
  VALUE_PREVIEW_LENGTH_MAX,
  type InputField,
  inputFieldsOf,
  parseBeginning,
} from '@stormglass/contract';
import {
  beginningOf,
  type Catalog,
  groupIdOf,
  hasRunEnded,
  hasRunFailed,
  lacksShownArguments,
  memberOfConcern,
  parseProgram,
  partsOf,
  type Program,
  resultsBeside,
  type RunRecord,
  SEARCHED_ARGUMENTS_LENGTH_MAX,
} from '@stormglass/control';
import { totalLength } from '@stormglass/core';
import { problemOf } from '../../http/problem-document.ts';

/** The field `dag` or `function`, with the current name. */
export const targetField = (
  catalog: Catalog,
  program: Program,
): { readonly dag?: string; readonly function?: string } => ({
  [program.kind]: (catalog.of(program.kind).newest(program) ?? program).name,
});

function shownMove({
  atMs,
  segment,
  from,
  actor,
}: NonNullable<RunRecord['moves']>[number]): object {
  const { version: dagVersion, functions } = parseProgram(from);
  const at = new Date(atMs).toISOString();
  return { at, segment, dagVersion, functionVersions: versionsOf(functions), actor };
}

/** The fields that status and trace begin with. */
export function headOf(catalog: Catalog, run: RunRecord): object {
  const { id, program, trigger, startedBy, related, status, consistency, retry } = run;
  const [apiKey, ...name] = related?.apiKey?.split(' ') ?? [];
  return {
    invocation: id,
    name: run.name,
    ...targetField(catalog, program),
    trigger,
    apiKey: apiKey && { id: apiKey, name: name.join(' ') },
    startedBy,
    retryOf: related?.retryOf,
    retriedBy: run.retriedBy,
    supersededBy: run.superseded?.by,
    mayBeSuperseded: (hasRunFailed(run) && related?.deliveryKey !== undefined) || undefined,
    handledBy: related?.handledBy,
    handles: related?.handles,
    isDraft: run.draft && true,
    isDryRun: run.isDryRun,
    status,
    waits: run.waits,
    heldBy: run.heldBy,
    onHold: run.isOnHold,
    moves: run.moves?.map(shownMove),
    retry: retry && { at: new Date(retry.atMs).toISOString(), error: problemOf(retry.failure) },
    consistency,
    dagVersion: program.kind === 'dag' ? program.version : undefined,
    functionVersions: versionsOf(program.functions),
    subDagVersions: program.subDags.length > 0 ? versionsOf(program.subDags) : undefined,
  };
}

const versionsOf = (references: Program['functions']): Record<string, number> =>
  Object.fromEntries(references.map(({ name, version }) => [name, version]));

async function sinceThen(catalog: Catalog, { program, draft }: RunRecord): Promise<object> {
  if (draft !== undefined && program.version === 0) return {};
  const newest = catalog.of(program.kind).newest(program);
  if (newest === undefined) return { behind: 0, deleted: true };
  let behind = await catalog.changesSince(program.kind, program);
  for (const kind of ['function', 'dag'] as const)
    for (const part of partsOf(program, kind))
      if (part.isInvoked && part.version > 0) behind += await catalog.changesSince(kind, part);
  return {
    behind,
    ranAs: newest.name === program.name ? undefined : program.name,
  };
}

/** A run that was not accepted has a caller who waits, unless its record says that it had none. */
function wasAwaited(run: RunRecord): boolean | undefined {
  if (run.trigger === undefined || run.related?.retryOf !== undefined || !hasRunEnded(run))
    return undefined;
  return run.wasAwaited ?? (run.isAccepted ? undefined : true);
}

const INPUT_FIELDS_MAX = 8;

/** A long value is left out and not cut, since the role `read` must not get a part of a resume link. */
const firstFieldsOf = ({ arguments: json, program }: RunRecord): readonly InputField[] =>
  inputFieldsOf(parseBeginning(json.slice(0, SEARCHED_ARGUMENTS_LENGTH_MAX)), program.kind)
    .filter(([, value]) => typeof value !== 'object')
    .filter((field) => field.join('').length <= VALUE_PREVIEW_LENGTH_MAX)
    .slice(0, INPUT_FIELDS_MAX);

/**
 * A run's status as JSON text in pieces.
 * @param lengthMax arguments and results with more characters are shown as a preview
 */
export async function statusText(
  catalog: Catalog,
  run: RunRecord,
  lengthMax = Infinity,
  more?: Pick<InvocationStatus, 'marks' | 'summary' | 'actor' | 'actions'>,
): Promise<readonly string[]> {
  const hasEnded = hasRunEnded(run);
  const head = JSON.stringify({
    ...headOf(catalog, run),
    ...(await sinceThen(catalog, run)),
    startedAt: new Date(run.startedAtMs).toISOString(),
    durationMs: hasEnded ? run.durationUs / 1_000 : undefined,
    isAccepted:
      (run.isAccepted && run.program.kind === 'function' && hasRunFailed(run)) || undefined,
    wasAwaited: wasAwaited(run),
    queuedMs: run.queuedMs,
    waitedMs: run.waitedMs,
    attempts: run.attempts,
    workers: hasEnded ? run.workers : undefined,
    pinned: run.isPinned === true,
    needsPerson: run.concerns?.map((concern) => {
      const { type, message, node, host, isDismissed } = concern;
      const group = memberOfConcern(run, concern).group.id;
      return { type, message, node, host, group, dismissed: isDismissed === true || undefined };
    }),
    dismissed: run.isDismissed,
    group: groupIdOf(run),
    lacksArguments: run.arguments.length > lengthMax ? undefined : lacksShownArguments(run),
    inputFields: run.arguments.length > lengthMax ? firstFieldsOf(run) : undefined,
    ...more,
    session: run.session === '' ? undefined : run.session,
  });
  const field = (name: string, previewName: string, pieces: readonly string[]): string[] => {
    const length = totalLength(pieces);
    if (length === 0) return [];
    if (length <= lengthMax || name === 'error') return [`,"${name}":`, ...pieces];
    const preview = beginningOf(pieces, VALUE_PREVIEW_LENGTH_MAX).toWellFormed();
    return [`,"${previewName}":${JSON.stringify(preview)}`];
  };
  const input = field('arguments', 'argumentsPreview', [run.arguments]);
  const output = field(run.outputField, 'resultPreview', run.output);
  const results = totalLength(run.output) <= lengthMax ? resultsBeside(run) : [];
  const draft =
    run.draft && lengthMax === Infinity
      ? [`,"draftId":"${draftIdOf(run.draft.sent)}","draft":`, run.draft.sent]
      : [];
  return [head.slice(0, -1), ...draft, ...input, ...output, ...results, '}'];
}

export interface TraceFacts {
  /** The kinds of the available events, in order. */
  readonly kinds: readonly EventKind[];
  readonly nodes: number;
  readonly isOfThisStart: boolean;
}

/** Explains an incomplete trace: an empty one must not look like a run in which nothing happened. */
export function missingOfTrace(
  run: RunRecord,
  { kinds, nodes, isOfThisStart }: TraceFacts,
): string | undefined {
  const { isTraced, status, attempts } = run;
  if (!isTraced) return missingEvents.untraced;
  if (attempts === 0) return missingEvents.nothingRan;
  if (kinds.length === 0)
    return status === 'running' || (status === 'suspended' && run.waits?.length === 0)
      ? undefined
      : missingEvents.noneLeft;
  if (kinds[0] !== 'invocation.started') return missingEvents.firstGone;
  if (hasRunEnded(run) && !kinds.includes('invocation.finished'))
    return isOfThisStart ? missingEvents.onTheirWay : missingEvents.cutOff;
  const ends = kinds.filter(
    (kind) => kind === 'function.finished' || kind === 'function.skipped',
  ).length;
  return status === 'succeeded' && ends < nodes ? missingEvents.leftOut : undefined;
}
