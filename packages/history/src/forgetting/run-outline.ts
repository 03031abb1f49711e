/**
 * The outline of a run: its record without the values that it was given, has returned or has thrown. It stays
 * when the run's entry in *To do* outlasts `HISTORY_DAYS`.
 */
import { isRecord, NOT_KEPT, type RunRecord } from '@stormglass/control';

const STAND_IN: unknown = JSON.parse(NOT_KEPT);
const DETAIL = 'The details were forgotten, because the run is older than HISTORY_DAYS.';

/** The stand-ins make a retry ask for the arguments, where it would otherwise run without them. */
const withStandIns = (value: unknown, depth: number): unknown =>
  depth > 0 && isRecord(value)
    ? Object.fromEntries(
        Object.entries(value).map(([name, inner]) => [name, withStandIns(inner, depth - 1)]),
      )
    : STAND_IN;

function errorWithoutDetails(output: RunRecord['output']): string {
  const { type, title, status, node, hasCommitted }: Record<string, unknown> = JSON.parse(
    output.join(''),
  );
  return JSON.stringify({ type, title, status, detail: DETAIL, node, hasCommitted });
}

/** The outline of an outline is the same. */
export function outlineOf(run: RunRecord): RunRecord {
  const depth = run.program.kind === 'dag' ? 2 : 1;
  const args = JSON.stringify(withStandIns(JSON.parse(run.arguments || '{}'), depth));
  const hasError = run.outputField === 'error';
  return {
    ...run,
    arguments: args,
    lacksArguments: args.includes(NOT_KEPT),
    name: undefined,
    seed: undefined,
    related: run.related && { ...run.related, deliveryKey: undefined },
    outputField: hasError ? 'error' : '',
    onlySink: undefined,
    output: [hasError ? errorWithoutDetails(run.output) : ''],
    session: '',
  };
}
