/**
 * Moving waiting runs to the newest versions (docs/guides/changing-a-service.md).
 */
import * as z from 'zod';
import { route } from './route.ts';

export const moveBody = z
  .strictObject({
    ids: z.array(z.string().max(100)).optional(),
    /** Takes the runs of this DAG that have not ended. */
    dag: z.string().max(100).optional(),
    /** The new path of each node that has another one now, or `null` if it is gone. */
    renamed: z.record(z.string(), z.string().nullable()).optional(),
    dryRun: z.boolean().optional(),
  })
  .refine(
    ({ ids, dag }) => (ids === undefined) !== (dag === undefined),
    'expected either "ids" or "dag"',
  );
export type MoveBody = z.input<typeof moveBody>;

export const movedInvocations = z.object({
  /** These continue with the newest versions, or in a dry run would. */
  moved: z.array(z.string()),
  /** These stay as they are. */
  unfit: z.array(z.object({ id: z.string(), detail: z.string() })),
});
export type MovedInvocations = z.infer<typeof movedInvocations>;

export const moveInvocationsRoute = route('POST', '/invocations/move', movedInvocations, moveBody);
