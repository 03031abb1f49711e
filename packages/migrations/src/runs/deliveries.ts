/**
 * Supplies the `delivery` of a function's request. Before format 18 only the last hop was recorded. Up to
 * format 19 and protocol 29, a mock and some errors lack the field too.
 */
import { deliveryOfLastHop } from '@stormglass/core';
import { type Fields, hasFields } from '../fields.ts';

export const withDelivery = (record: Fields, status: unknown, code: unknown): Fields => ({
  ...record,
  delivery: deliveryOfLastHop({
    status: typeof status === 'number' ? status : undefined,
    code: typeof code === 'string' ? code : undefined,
  }),
});

/** Migrates a response or an error, as it is saved for a later attempt or held for a dry run. */
export const migrateFetchOutcome = (outcome: unknown): unknown =>
  hasFields(outcome) && outcome['delivery'] === undefined
    ? withDelivery(outcome, outcome['status'], outcome['code'])
    : outcome;

/** Migrates an entry of a run's log of requests. Its `outcome` is a status or the code of an error. */
export const migrateLoggedRequest = (request: unknown): unknown =>
  hasFields(request) && request['delivery'] === undefined
    ? withDelivery(request, request['outcome'], request['outcome'])
    : request;
