/** `/api/v1/class` and `/api/v1/lead`. */
import {
  type ClassDetail,
  classDetail,
  type ClassExport,
  classExport,
  type ClassPoll,
  classPoll,
  type ClassPollBody,
  type LeadPlace,
  type LeadState,
  leadState,
} from '@stormglass/contract';
import { type ApiResult, type Client, ignoredBody, type RequestOptions } from '../http/client.ts';

export const getClass = (
  client: Client,
  options?: RequestOptions,
): Promise<ApiResult<ClassDetail>> =>
  client.request('GET', '/api/v1/class', { ...options, schema: classDetail });

/** Follows the class without a WebSocket. With `after`, the answer waits up to five seconds for a change. */
export const pollClass = (
  client: Client,
  body: ClassPollBody = {},
  options?: RequestOptions,
): Promise<ApiResult<ClassPoll>> =>
  client.request('POST', '/api/v1/class/poll', { ...options, schema: classPoll, body });

export const exportClass = (
  client: Client,
  options?: RequestOptions,
): Promise<ApiResult<ClassExport>> =>
  client.request('GET', '/api/v1/class/export', { ...options, schema: classExport });

/** Deletes people, answers, solutions and every space but `main`. */
export const closeClass = (
  client: Client,
  options?: RequestOptions,
): Promise<ApiResult<undefined>> =>
  client.request('DELETE', '/api/v1/class', { ...options, schema: ignoredBody });

export const getLead = (client: Client, options?: RequestOptions): Promise<ApiResult<LeadState>> =>
  client.request('GET', '/api/v1/lead', { ...options, schema: leadState });

const leadNumber = leadState.pick({ number: true });

export const putLead = (
  client: Client,
  at: LeadPlace,
  options?: RequestOptions,
): Promise<ApiResult<Pick<LeadState, 'number'>>> =>
  client.request('PUT', '/api/v1/lead', { ...options, schema: leadNumber, body: at });

/** Tells the followers that the class is over, and deletes nothing. */
export const endLead = (client: Client, options?: RequestOptions): Promise<ApiResult<undefined>> =>
  client.request('DELETE', '/api/v1/lead', { ...options, schema: ignoredBody });
