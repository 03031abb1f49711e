/** `/api/v1/projects`. */
import { listProjectsRoute, type ProjectDetail } from '@stormglass/contract';
import { type Call, call } from '../http/calls.ts';

/** The projects that have deployed the functions, DAGs and triggers of the space. */
export const listProjects: Call<[], { readonly projects: readonly ProjectDetail[] }> =
  call(listProjectsRoute);
