/** `/api/v1/spaces`: the directory of spaces, and copies into a space. */
import {
  type CandidateList,
  candidateList,
  type CopyBody,
  type CopyMade,
  copyMade,
  type SpaceBody,
  spaceDetail,
  type SpaceDetail,
  spaceList,
} from '@stormglass/contract';
import {
  type ApiResult,
  type Client,
  ignoredBody,
  type RequestOptions,
  spacePath,
} from '../http/client.ts';

/** The spaces that the caller may read. */
export const listSpaces = (
  client: Client,
  options?: RequestOptions,
): Promise<ApiResult<readonly SpaceDetail[]>> =>
  client.request('GET', '/api/v1/spaces', { ...options, schema: spaceList });

export const getSpace = (
  client: Client,
  space: string,
  options?: RequestOptions,
): Promise<ApiResult<SpaceDetail>> =>
  client.request('GET', spacePath(space), { ...options, schema: spaceDetail });

/** The people whom the caller can add to the space. */
export const listCandidates = (
  client: Client,
  space: string,
  options?: RequestOptions,
): Promise<ApiResult<CandidateList>> =>
  client.request('GET', `${spacePath(space)}/candidates`, { ...options, schema: candidateList });

/** Creates a space, or changes its title or its people. */
export const putSpace = (
  client: Client,
  space: string,
  body: SpaceBody = {},
  options?: RequestOptions,
): Promise<ApiResult<SpaceDetail>> =>
  client.request('PUT', spacePath(space), { ...options, schema: spaceDetail, body });

/** Deletes the space with its functions, DAGs, keys and runs. */
export const deleteSpace = (
  client: Client,
  space: string,
  options?: RequestOptions,
): Promise<ApiResult<undefined>> =>
  client.request('DELETE', spacePath(space), { ...options, schema: ignoredBody });

/** Copies a DAG or a lesson into the space, all or nothing. */
export const takeCopy = (
  client: Client,
  space: string,
  body: CopyBody,
  options?: RequestOptions,
): Promise<ApiResult<CopyMade>> =>
  client.request('POST', `${spacePath(space)}/copies`, { ...options, schema: copyMade, body });

/** The names, and with `data` the keys and bytes, that {@link takeCopy} would give. Changes nothing. */
export const previewCopy = (
  client: Client,
  space: string,
  body: CopyBody,
  options?: RequestOptions,
): Promise<ApiResult<CopyMade>> =>
  client.request('POST', `${spacePath(space)}/copies?dryRun=true`, {
    ...options,
    schema: copyMade,
    body,
  });
