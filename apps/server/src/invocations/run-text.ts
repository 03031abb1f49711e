/**
 * A run as the API shows it. Values are spliced in as the JSON text they came as.
 */
import { VALUE_PREVIEW_LENGTH_MAX } from '@stormglass/contract';
import type { Catalog } from '../catalog/catalog.ts';
import type { Program } from '../catalog/program.ts';
import type { RunRecord } from '../history/run-record.ts';

/** `dag` or `function`, with the name of now. */
export const targetField = (
  catalog: Catalog,
  program: Program,
): { readonly dag?: string; readonly function?: string } => ({
  [program.kind]: (catalog.of(program.kind).newest(program) ?? program).name,
});

/** The fields that status and trace begin with. */
export function headOf(catalog: Catalog, { id, program, status, consistency }: RunRecord): object {
  return {
    invocation: id,
    ...targetField(catalog, program),
    status,
    consistency,
    dagVersion: program.kind === 'dag' ? program.version : undefined,
    functionVersions: Object.fromEntries(
      program.functions.map(({ name, version }) => [name, version]),
    ),
  };
}

function sinceThen(catalog: Catalog, program: Program): object {
  const newest = catalog.of(program.kind).newest(program);
  if (newest === undefined) return { behind: 0, deleted: true };
  return {
    behind: program.version === 0 ? 0 : Math.max(0, newest.version - program.version),
    ranAs: newest.name === program.name ? undefined : program.name,
  };
}

/** @param lengthMax characters; of longer arguments and results only the beginning is shown */
export function statusText(catalog: Catalog, run: RunRecord, lengthMax = Infinity): string {
  const hasEnded = run.status !== 'running';
  const head = JSON.stringify({
    ...headOf(catalog, run),
    ...sinceThen(catalog, run.program),
    startedAt: new Date(run.startedAtMs).toISOString(),
    durationMs: hasEnded ? run.durationUs / 1_000 : undefined,
    attempts: run.attempts,
    workers: hasEnded ? run.workers : undefined,
    pinned: run.isPinned === true,
    session: run.session === '' ? undefined : run.session,
  });
  const field = (name: string, previewName: string, text: string): string => {
    if (text === '') return '';
    if (text.length <= lengthMax || name === 'error') return `,"${name}":${text}`;
    return `,"${previewName}":${JSON.stringify(text.slice(0, VALUE_PREVIEW_LENGTH_MAX).toWellFormed())}`;
  };
  const input = field('arguments', 'argumentsPreview', run.arguments);
  const output = field(run.outputField, 'resultPreview', run.output);
  return `${head.slice(0, -1)}${input}${output}}`;
}
