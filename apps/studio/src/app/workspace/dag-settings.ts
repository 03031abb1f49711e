/** The form of a DAG's settings: its texts from the document, and the command that sets them. Pure. */
import { dagBody } from '@stormglass/contract';
import { type ConsistencyLevel, DEFAULT_LEVEL } from '@stormglass/core';
import type { Configure } from '../../base/document/commands/configure.ts';
import type { DagDocument } from '../../base/document/document.ts';
import {
  type HandlerForm,
  handlerFormOf,
  onFailureOf,
} from '../../author/objective/handler-form.ts';
import { type LimitsForm, limitsFormOf, limitsOf } from '../../author/objective/limits-form.ts';
import {
  type ObjectiveForm,
  objectiveFormOf,
  objectiveOf,
} from '../../author/objective/objective-form.ts';
import { checkRunName } from '../../author/objective/run-name-form.ts';

export interface DagForm extends ObjectiveForm, HandlerForm, LimitsForm {
  readonly level: ConsistencyLevel;
  readonly timeout: string;
  readonly runName: string;
}

export const dagFormOf = ({
  consistency,
  timeoutMs,
  objective,
  onFailure,
  limits,
  runName = '',
}: DagDocument): DagForm => ({
  runName,
  ...objectiveFormOf(objective),
  ...handlerFormOf(onFailure),
  ...limitsFormOf(limits),
  level: consistency ?? DEFAULT_LEVEL,
  timeout: String(timeoutMs ?? ''),
});

/** The command, or a sentence that says what to correct. */
export function configureOf(form: DagForm, document: DagDocument): Configure | string {
  const timeoutMs = form.timeout.trim() === '' ? null : Number(form.timeout);
  if (!dagBody.shape.timeoutMs.safeParse(timeoutMs ?? undefined).success)
    return 'Give the timeout as a whole number of milliseconds, up to ten minutes.';
  const wrongName = checkRunName(form.runName);
  if (wrongName !== undefined) return wrongName;
  const onFailure = onFailureOf(form);
  if (typeof onFailure === 'string') return onFailure;
  const limits = limitsOf(form);
  if (typeof limits === 'string') return limits;
  const objective = objectiveOf(form);
  if (typeof objective === 'string') return objective;
  // A DAG that names no level has the default, and stays as it is.
  const isLevelChanged = form.level !== dagFormOf(document).level;
  return {
    type: 'configure',
    timeoutMs,
    objective,
    onFailure,
    limits,
    runName: form.runName.trim() || null,
    ...(isLevelChanged && { consistency: form.level }),
  };
}
