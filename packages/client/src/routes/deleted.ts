/** `/api/v1/deleted`: the deleted DAGs and functions. */
import { type DeletedList, deletedList } from '@stormglass/contract';
import type { ApiResult, Client, RequestOptions } from '../http/client.ts';
import { type PageQuery, queryText } from '../http/query.ts';

export type OfDeleted = {
  /** An `id` from {@link listDeleted}. Needed only where the name has been taken since. */
  readonly deleted?: string | undefined;
};

/** One page, by name. To restore one, put a version of it as the server answers it. */
export const listDeleted = (
  client: Client,
  page: PageQuery = {},
  options?: RequestOptions,
): Promise<ApiResult<DeletedList>> =>
  client.request('GET', `/api/v1/deleted${queryText(page)}`, { ...options, schema: deletedList });
