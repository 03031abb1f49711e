/** `/api/v1/triggers`: HTTP endpoints and schedules. */
import {
  type TriggerBody,
  type TriggerDetail,
  triggerDetail,
  triggerList,
} from '@stormglass/contract';
import {
  deleteRoute,
  type GetRoute,
  getRoute,
  type ListRoute,
  listRoute,
  type PutRoute,
  putRoute,
} from './definition-routes.ts';

/** By name. */
export const listTriggers: ListRoute<TriggerDetail> = /* @__PURE__ */ listRoute(
  'triggers',
  triggerList,
);

export const getTrigger: GetRoute<TriggerDetail> = /* @__PURE__ */ getRoute(
  'triggers',
  triggerDetail,
);

/** Creates or replaces a trigger. Its function or DAG must exist. */
export const putTrigger: PutRoute<TriggerBody, TriggerDetail> = /* @__PURE__ */ putRoute(
  'triggers',
  triggerDetail,
);

export const deleteTrigger = /* @__PURE__ */ deleteRoute('triggers');
