/** `/api/v1/people`, and the own name. */
import {
  type PersonDetail,
  personDetail,
  personList,
  type PersonPatch,
  type PersonSummary,
  personSummary,
} from '@stormglass/contract';
import {
  type ApiResult,
  type Client,
  ignoredBody,
  type RequestOptions,
  segmentOf,
} from '../http/client.ts';

const path = (id: string) => `/api/v1/people/${segmentOf(id)}`;

export const listPeople = (
  client: Client,
  options?: RequestOptions,
): Promise<ApiResult<readonly PersonSummary[]>> =>
  client.request('GET', '/api/v1/people', { ...options, schema: personList });

export const changePerson = (
  client: Client,
  id: string,
  body: PersonPatch,
  options?: RequestOptions,
): Promise<ApiResult<PersonSummary>> =>
  client.request('PATCH', path(id), { ...options, schema: personSummary, body });

export const removePerson = (
  client: Client,
  id: string,
  options?: RequestOptions,
): Promise<ApiResult<undefined>> =>
  client.request('DELETE', path(id), { ...options, schema: ignoredBody });

export const changeMyName = (
  client: Client,
  name: string,
  options?: RequestOptions,
): Promise<ApiResult<PersonDetail>> =>
  client.request('PATCH', '/api/v1/me', { ...options, schema: personDetail, body: { name } });
