/** The form of a function's settings: its texts from the function, and back. Pure. */
import {
  type FunctionBody,
  functionBody,
  type FunctionSummary,
  JAVASCRIPT_MEMORY_MB_MAX,
  PYTHON_MEMORY_MB_MAX,
} from '@stormglass/contract';
import { type HandlerForm, handlerFormOf, onFailureOf } from '../objective/handler-form.ts';
import { type LimitsForm, limitsFormOf, limitsOf } from '../objective/limits-form.ts';
import { type ObjectiveForm, objectiveFormOf, objectiveOf } from '../objective/objective-form.ts';
import { checkRunName } from '../objective/run-name-form.ts';

type Settings = Pick<
  FunctionBody,
  | 'timeoutMs'
  | 'memoryMb'
  | 'consistency'
  | 'objective'
  | 'onFailure'
  | 'limits'
  | 'runName'
  | 'needs'
  | 'streamFetch'
  | 'idempotencyKeys'
  | 'export'
  | 'form'
>;

/** The choice that names no form, so that the server finds it in the source. */
export const FOUND_FORM = 'found';

export interface FunctionForm extends ObjectiveForm, HandlerForm, LimitsForm {
  readonly timeout: string;
  readonly memory: string;
  readonly consistency: NonNullable<Settings['consistency']> | 'default';
  readonly runName: string;
  readonly needs: string;
  readonly streamFetch: boolean;
  readonly idempotencyKeys: NonNullable<Settings['idempotencyKeys']>;
  readonly export: string;
  readonly callForm: NonNullable<Settings['form']> | typeof FOUND_FORM;
}

export const functionFormOf = (saved: Pick<FunctionSummary, keyof Settings>): FunctionForm => ({
  ...objectiveFormOf(saved.objective),
  ...handlerFormOf(saved.onFailure),
  ...limitsFormOf(saved.limits),
  timeout: String(saved.timeoutMs),
  memory: String(saved.memoryMb),
  consistency: saved.consistency ?? 'default',
  runName: saved.runName ?? '',
  needs: saved.needs?.join(', ') ?? '',
  streamFetch: saved.streamFetch === true,
  idempotencyKeys: saved.idempotencyKeys ?? 'own',
  export: saved.export ?? '',
  callForm: saved.form ?? FOUND_FORM,
});

const numberOf = (text: string) => (text.trim() === '' ? undefined : Number(text));

/** The settings, or a sentence that says what to correct. An empty field takes the default. */
export function settingsOf(
  form: FunctionForm,
  language: FunctionBody['language'] = 'javascript',
): Settings | string {
  const [timeoutMs, memoryMb] = [numberOf(form.timeout), numberOf(form.memory)];
  if (!functionBody.shape.timeoutMs.safeParse(timeoutMs).success)
    return 'Give the timeout as a whole number of milliseconds, up to five minutes.';
  const memoryMbMax = language === 'python' ? PYTHON_MEMORY_MB_MAX : JAVASCRIPT_MEMORY_MB_MAX;
  if (!functionBody.shape.memoryMb.safeParse(memoryMb).success || (memoryMb ?? 0) > memoryMbMax)
    return `Give the memory as a whole number of MB, from 8 to ${memoryMbMax.toLocaleString('en')}.`;
  const wrongName = checkRunName(form.runName);
  if (wrongName !== undefined) return wrongName;
  const onFailure = onFailureOf(form);
  if (typeof onFailure === 'string') return onFailure;
  const limits = limitsOf(form);
  if (typeof limits === 'string') return limits;
  const objective = objectiveOf(form);
  if (typeof objective === 'string') return objective;
  const needs = form.needs.match(/[^\s,]+/gu) ?? [];
  return {
    timeoutMs,
    memoryMb,
    consistency: form.consistency === 'default' ? undefined : form.consistency,
    objective: objective ?? undefined,
    onFailure: onFailure ?? undefined,
    limits: limits ?? undefined,
    runName: form.runName.trim() || undefined,
    needs,
    streamFetch: form.streamFetch || undefined,
    idempotencyKeys: form.idempotencyKeys === 'own' ? undefined : form.idempotencyKeys,
    export: form.export.trim() || undefined,
    form: form.callForm === FOUND_FORM ? undefined : form.callForm,
  };
}
