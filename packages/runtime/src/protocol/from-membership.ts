/**
 * Messages of the membership role. Beats and retries make up for a lost one.
 */
import * as z from 'zod';

/** To the membership role of every other machine, which then beats immediately. */
const machineChanged = z.object({ type: z.literal('machine.changed'), epoch: z.number() });

/**
 * To the roles of the same machine: these nodes have a new holder, or the link to their holder is back. The
 * roles send their pending requests again, and the scheduler passes the message on to its workers' roles.
 *
 * To the membership role of another machine: these nodes have dropped its messages, and can receive again.
 * To a storage node of another machine: their replies have gone to its last holder.
 */
const storageMoved = z.object({ type: z.literal('storage.moved'), nodes: z.array(z.string()) });

/** To the membership role of every other machine: the sender commits, and its `wallMs` shows this. */
const machineTime = z.object({ type: z.literal('machine.time'), wallMs: z.number() });

export const fromMembership = [machineChanged, storageMoved, machineTime] as const;
