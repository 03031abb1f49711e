/**
 * Messages sent by the membership role. Heartbeats and retries compensate for lost messages.
 */
import * as z from 'zod';

/** Sent to the membership role of every other machine, which then sends its heartbeat immediately. */
const machineChanged = z.object({ type: z.literal('machine.changed'), epoch: z.number() });

/**
 * Reports that requests to these storage nodes should be resent. The cause depends on the recipient:
 *
 * - A role on the same machine: the nodes have a new holder, or the link to their holder is back. The
 *   scheduler forwards the message to its workers' roles.
 * - The membership role of another machine: the nodes dropped that machine's messages, and can now receive
 *   again.
 * - A storage node on another machine: the nodes' replies went to the recipient's previous holder.
 */
const storageMoved = z.object({ type: z.literal('storage.moved'), nodes: z.array(z.string()) });

/**
 * Sent to the membership role of every other machine when the sender commits, with the sender's current
 * `wallMs`.
 */
const machineTime = z.object({ type: z.literal('machine.time'), wallMs: z.number() });

export const fromMembership = [machineChanged, storageMoved, machineTime] as const;
