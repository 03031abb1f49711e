/** `/api/v1/examples`: the DAGs that ship with the server. */
import {
  type Example,
  type ExampleInstalled,
  installExampleRoute,
  listExamplesRoute,
} from '@stormglass/contract';
import { type Call, call, callForField } from '../http/calls.ts';

export const listExamples: Call<[], readonly Example[]> = callForField(
  listExamplesRoute,
  'examples',
);

/** Registers the example's functions, DAG and data. `restoreKeys` also overwrites changed keys. */
export const installExample: Call<
  [id: string, body?: { readonly restoreKeys?: boolean }],
  ExampleInstalled
> = call(installExampleRoute);
