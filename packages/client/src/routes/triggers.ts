/** `/api/v1/triggers`: HTTP endpoints and schedules. */
import {
  deleteTriggerRoute,
  getTriggerRoute,
  listTriggersRoute,
  putTriggerRoute,
  type TriggerBody,
  type TriggerDetail,
} from '@stormglass/contract';
import { type Call, call, callForField } from '../http/calls.ts';
import type { WriteOptions } from '../http/client.ts';

/** By name. */
export const listTriggers: Call<[], readonly TriggerDetail[]> = callForField(
  listTriggersRoute,
  'triggers',
);

export const getTrigger: Call<[name: string], TriggerDetail> = call(getTriggerRoute);

/** Creates or replaces a trigger. Its function or DAG must exist. */
export const putTrigger: Call<[name: string, body: TriggerBody], TriggerDetail, WriteOptions> =
  call(putTriggerRoute);

export const deleteTrigger: Call<[name: string], undefined, WriteOptions> =
  call(deleteTriggerRoute);
