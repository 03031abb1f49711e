/**
 * Records which idempotency keys a run and its retries have sent, so that no key is reused for another item
 * or node (docs/internals/runs.md#the-keys-of-a-family). A failed run passes the record to its retry as JSON
 * text.
 */
import { joinSentLists, type SentList } from '@stormglass/core';
import * as z from 'zod';

export const sentList = z.object({
  eachKey: z.string().optional(),
  digests: z.string(),
  sent: z.array(z.number()).readonly(),
});

/** A list item whose idempotency key is sent with a request. `list` is a digest of the list's key path. */
export const sentItem = z.object({
  list: z.string(),
  index: z.number(),
  eachKey: z.string().optional(),
  /** The digests of the list's items. Absent if an earlier request already carried them. */
  digests: z.string().optional(),
});
export type SentItem = z.infer<typeof sentItem>;

/**
 * The idempotency keys that a segment's attempts have sent: the lists, by digest, and the nodes that made an
 * unsafe request.
 */
export const sentKeys = z.object({
  lists: z.array(z.tuple([z.string(), sentList])),
  senders: z.array(z.string()),
});
export type SentKeys = z.infer<typeof sentKeys>;

const actedNode = z.object({
  kind: z.enum(['function', 'dag']),
  name: z.string(),
  /** The node's function, or all functions of its sub-DAG. */
  functions: z.array(z.string()),
});
export type ActedNode = z.infer<typeof actedNode>;

const familyKeys = sentKeys.extend({
  /** The nodes that committed or sent a request in runs before the last run, by path. */
  acted: z.array(z.tuple([z.string(), actedNode])),
  /** Maps each renamed node to the path from which its idempotency keys are derived. */
  keyNames: z.array(z.tuple([z.string(), z.string()])),
  /**
   * The `renamed` of each retry and move, oldest first. A wait can still be addressed by its former paths.
   */
  renames: z.array(z.array(z.tuple([z.string(), z.string()]))).optional(),
});
export type FamilyKeys = z.infer<typeof familyKeys>;

export const parseFamilyKeys = (text: string | undefined): FamilyKeys =>
  text === undefined
    ? { lists: [], senders: [], acted: [], keyNames: [] }
    : familyKeys.parse(JSON.parse(text));

/** The field `family` for the end of a failed run. */
export function keptFamily(inherited: string | undefined, own?: SentKeys): { family?: string } {
  if (own === undefined || own.senders.length === 0)
    return inherited === undefined ? {} : { family: inherited };
  const before = parseFamilyKeys(inherited);
  const lists = new Map<string, SentList>(before.lists);
  for (const [id, list] of own.lists) lists.set(id, joinSentLists(lists.get(id), list));
  const senders = [...new Set([...before.senders, ...own.senders])];
  return { family: JSON.stringify({ ...before, lists: [...lists], senders }) };
}
