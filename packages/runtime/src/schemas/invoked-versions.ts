/**
 * The functions and DAGs that a run has reached through `cloud.invoke`, in messages and stored records.
 */
import * as z from 'zod';

const invokedVersion = z.object({
  kind: z.enum(['function', 'dag']),
  id: z.string(),
  name: z.string(),
  /** 0 for a part of a draft. */
  version: z.number(),
});
export type InvokedVersion = z.infer<typeof invokedVersion>;

export const invokedVersions = z.array(invokedVersion).readonly();

/** If two versions have one name, the later one stays. */
export function joinInvoked(
  earlier: readonly InvokedVersion[] | undefined,
  later: readonly InvokedVersion[] | undefined,
): readonly InvokedVersion[] | undefined {
  if (earlier === undefined || later === undefined) return earlier ?? later;
  return [
    ...new Map([...earlier, ...later].map((one) => [`${one.kind} ${one.name}`, one])).values(),
  ];
}
