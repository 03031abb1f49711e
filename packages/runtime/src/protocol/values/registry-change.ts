/**
 * Message schema of a change to the registered functions and DAGs.
 */
import * as z from 'zod';
import { dag, functionDefinition } from './dag.ts';

export const registryChange = z.discriminatedUnion('type', [
  z.object({ type: z.literal('put-function'), definition: functionDefinition }),
  z.object({ type: z.literal('delete-function'), name: z.string() }),
  z.object({ type: z.literal('put-dag'), dag }),
  z.object({ type: z.literal('delete-dag'), name: z.string() }),
]);
export type RegistryChange = z.infer<typeof registryChange>;
