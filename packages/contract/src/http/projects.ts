/**
 * The body of `GET /api/v1/projects` (docs/guides/deploying.md#projects).
 */
import * as z from 'zod';
import { route } from './route.ts';

const names = z.array(z.string());

/** The names that a project has deployed last. An exclusive one also has those that it shares. */
const projectDetail = z.object({
  name: z.string(),
  exclusive: z.boolean(),
  functions: names,
  dags: names,
  triggers: names,
});
export type ProjectDetail = z.infer<typeof projectDetail>;

const projectList = z.object({ projects: z.array(projectDetail) });

export const listProjectsRoute = route('GET', '/projects', projectList);
