/** Puts the inputs of a run into its DAG's form. */
import type { InvocationStatus } from '@stormglass/contract';
import { changeForm, openForm } from '../../document/run-form-store.ts';
import { isRecord } from '../../document/stored-document.ts';
import { lacksArguments } from '../form/hidden-inputs.ts';
import { typedTexts } from '../form/invocation-form.ts';

/** Node → parameter → value, of a DAG's run. */
export const argumentsByNode = (given: Readonly<Record<string, unknown>>) =>
  Object.fromEntries(
    Object.entries(given).map(([node, args]) => [node, isRecord(args) ? args : {}]),
  );

/** `undefined` if the history has not kept them. */
export const keptArguments = (run: InvocationStatus) =>
  lacksArguments(run) ? undefined : run.arguments;

/** Empties the fields that the run did not have. False if it is no DAG's, or its inputs are unknown. */
export function fillForm(run: InvocationStatus): boolean {
  const [{ dag }, given] = [run, keptArguments(run)];
  if (dag === undefined || given === undefined) return false;
  openForm(dag);
  changeForm(dag, { texts: typedTexts(argumentsByNode(given)) });
  return true;
}
