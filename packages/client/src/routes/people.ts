/** `/api/v1/people`, and the own name. */
import {
  changeMyNameRoute,
  changePersonRoute,
  listPeopleRoute,
  type PersonDetail,
  type PersonPatch,
  type PersonSummary,
  removePersonRoute,
} from '@stormglass/contract';
import { type Call, call, send } from '../http/calls.ts';
import type { ApiResult, Client, RequestOptions } from '../http/client.ts';

export const listPeople: Call<[], readonly PersonSummary[]> = call(listPeopleRoute);

export const changePerson: Call<[id: string, body: PersonPatch], PersonSummary> =
  call(changePersonRoute);

export const removePerson: Call<[id: string], undefined> = call(removePersonRoute);

export const changeMyName = (
  client: Client,
  name: string,
  options?: RequestOptions,
): Promise<ApiResult<PersonDetail>> =>
  send(client, changeMyNameRoute, [], { ...options, body: { name } });
