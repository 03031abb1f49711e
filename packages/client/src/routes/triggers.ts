/** `/api/v1/triggers`: HTTP endpoints and schedules. */
import {
  type TriggerBody,
  type TriggerDetail,
  triggerDetail,
  triggerList,
} from '@stormglass/contract';
import { deleteRoute, getRoute, listRoute, putRoute } from './definition-routes.ts';

/** By name. */
export const listTriggers = /* @__PURE__ */ listRoute<'triggers', TriggerDetail>(
  'triggers',
  triggerList,
);

export const getTrigger = /* @__PURE__ */ getRoute<TriggerDetail>('triggers', triggerDetail);

/** Creates or replaces a trigger. Its function or DAG must exist. */
export const putTrigger = /* @__PURE__ */ putRoute<TriggerBody, TriggerDetail>(
  'triggers',
  triggerDetail,
);

export const deleteTrigger = /* @__PURE__ */ deleteRoute('triggers');
