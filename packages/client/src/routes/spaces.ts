/** `/api/v1/spaces`: the directory of spaces, and copies into a space. */
import {
  type CandidateList,
  type CopyBody,
  type CopyMade,
  deleteSpaceRoute,
  getSpaceRoute,
  listCandidatesRoute,
  listSpacesRoute,
  putSpaceRoute,
  type SpaceBody,
  type SpaceDetail,
  takeCopyRoute,
} from '@stormglass/contract';
import { type Call, call, inSpace, send } from '../http/calls.ts';
import type { ApiResult, Client, RequestOptions } from '../http/client.ts';

/** The spaces that the caller may read. */
export const listSpaces: Call<[], readonly SpaceDetail[]> = call(listSpacesRoute);

export const getSpace: Call<[space: string], SpaceDetail> = call(getSpaceRoute);

/** The people whom the caller can add to the space. */
export const listCandidates: Call<[space: string], CandidateList> = call(listCandidatesRoute);

/** Creates a space, or changes its title or its people. */
export const putSpace: Call<[space: string, body?: SpaceBody], SpaceDetail> = call(putSpaceRoute);

/** Deletes the space with its functions, DAGs, keys and runs. */
export const deleteSpace: Call<[space: string], undefined> = call(deleteSpaceRoute);

/** Copies a DAG or a lesson into the space, all or nothing. */
export const takeCopy = (
  client: Client,
  space: string,
  body: CopyBody,
  options?: RequestOptions,
): Promise<ApiResult<CopyMade>> =>
  send(client, inSpace(takeCopyRoute, space), [], { ...options, body });

/** The names, and with `data` the keys and bytes, that {@link takeCopy} would give. Changes nothing. */
export const previewCopy = (
  client: Client,
  space: string,
  body: CopyBody,
  options?: RequestOptions,
): Promise<ApiResult<CopyMade>> =>
  send(client, inSpace(takeCopyRoute, space), [], { ...options, body }, { dryRun: true });
