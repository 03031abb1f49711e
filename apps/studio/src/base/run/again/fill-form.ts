/** Puts the inputs of a run into its DAG's form. */
import type { InvocationStatus } from '@stormglass/contract';
import { changeForm, openForm, type Texts } from '../../document/run-form-store.ts';
import { isRecord } from '../../document/stored-document.ts';
import { lacksArguments, reusableData, withoutMasks } from '../form/hidden-inputs.ts';
import { typedTexts } from '../form/invocation-form.ts';

/** Node → parameter → value, of a DAG's run. */
export const argumentsByNode = (given: Readonly<Record<string, unknown>>) =>
  Object.fromEntries(
    Object.entries(given).map(([node, args]) => [node, isRecord(args) ? args : {}]),
  );

/** `undefined` if the history has not kept them. */
export const keptArguments = (run: InvocationStatus) =>
  lacksArguments(run) ? undefined : run.arguments;

type Recorded = Pick<InvocationStatus, 'dag' | 'arguments' | 'trigger' | 'startedBy' | 'retryOf'>;

/** The arguments that mean the same if the studio sends them. Only a caller of the API has named keys. */
export function reusableArguments(run: Recorded): Readonly<Record<string, unknown>> {
  const reusable = (run.trigger ?? run.startedBy ?? run.retryOf) ? reusableData : withoutMasks;
  const ofPorts = (ports: Readonly<Record<string, unknown>>) =>
    Object.fromEntries(
      Object.entries(ports)
        .map(([name, value]) => [name, reusable(value)] as const)
        .filter(([, value]) => value !== undefined),
    );
  const given = run.arguments ?? {};
  if (run.dag === undefined) return ofPorts(given);
  const nodes = Object.entries(argumentsByNode(given));
  return Object.fromEntries(nodes.map(([node, ports]) => [node, ofPorts(ports)]));
}

/** The texts of a DAG's form. */
export const exampleTextsOf = (run: InvocationStatus): Texts =>
  typedTexts(argumentsByNode(lacksArguments(run) ? {} : reusableArguments(run)));

/** Empties the fields that the run did not have. False if it is no DAG's, or its inputs are unknown. */
export function fillForm(run: InvocationStatus): boolean {
  const [{ dag }, given] = [run, keptArguments(run)];
  if (dag === undefined || given === undefined) return false;
  openForm(dag);
  changeForm(dag, { texts: exampleTextsOf(run) });
  return true;
}
