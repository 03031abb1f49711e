/** `/api/v1/projects`. */
import { type ProjectDetail, projectList } from '@stormglass/contract';
import type { ApiResult, Client, RequestOptions } from '../http/client.ts';

/** The projects that have deployed the functions, DAGs and triggers of the space. */
export const listProjects = (
  client: Client,
  options?: RequestOptions,
): Promise<ApiResult<{ readonly projects: readonly ProjectDetail[] }>> =>
  client.request('GET', '/api/v1/projects', { ...options, schema: projectList });
