/**
 * The memory of a run and its retries, by which no key goes to another item or node
 * (docs/internals/runs.md#the-keys-of-a-family). It passes from a failed run to its retry as JSON text.
 */
import { joinSentLists, type SentList } from '@stormglass/core';
import * as z from 'zod';

export const sentList = z.object({
  eachKey: z.string().optional(),
  digests: z.string(),
  sent: z.array(z.number()).readonly(),
});

/** An item whose key leaves with a request. `list` is a digest of its list's key path. */
export const sentItem = z.object({
  list: z.string(),
  index: z.number(),
  eachKey: z.string().optional(),
  /** Absent if an earlier request has had them. */
  digests: z.string().optional(),
});
export type SentItem = z.infer<typeof sentItem>;

/**
 * The keys that the attempts of one segment have sent: lists by their digest, and nodes with an unsafe
 * request.
 */
export const sentKeys = z.object({
  lists: z.array(z.tuple([z.string(), sentList])),
  senders: z.array(z.string()),
});
export type SentKeys = z.infer<typeof sentKeys>;

const actedNode = z.object({
  kind: z.enum(['function', 'dag']),
  name: z.string(),
  /** The function, or all those of the sub-DAG. */
  functions: z.array(z.string()),
});
export type ActedNode = z.infer<typeof actedNode>;

const familyKeys = sentKeys.extend({
  /** By path, the nodes that have committed or sent in the runs before the last. */
  acted: z.array(z.tuple([z.string(), actedNode])),
  /** From each renamed node to the path that its keys are made from. */
  keyNames: z.array(z.tuple([z.string(), z.string()])),
  /** The `renamed` of each retry and move, oldest first. A wait also answers to its former paths. */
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
