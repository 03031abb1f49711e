/** `/api/v1/deleted`: the deleted DAGs and functions. */
import { type DeletedList, listDeletedRoute } from '@stormglass/contract';
import { type Call, callWithQuery } from '../http/calls.ts';
import type { PageQuery } from '../http/query.ts';

export type OfDeleted = {
  /** An `id` from {@link listDeleted}. Needed only where the name has been taken since. */
  readonly deleted?: string | undefined;
};

/** One page, by name. To restore one, put a version of it as the server answers it. */
export const listDeleted: Call<[page?: PageQuery], DeletedList> = callWithQuery(listDeletedRoute);
