/**
 * The frames between the servers of two machines, and their version. Each connection begins with a hello
 * and its answer. A link then carries frames; a tunnel carries its user's bytes.
 */
import * as z from 'zod';
import type { LinkFrameOf } from './link-frame.ts';
import { protocolMismatch } from './protocol-version.ts';
import { keyedCapsule } from './values/packed-writes.ts';

export const MACHINE_LINK_VERSION = 2;
/** The oldest version accepted from a peer. Raise it with any change that such a peer would misread. */
const MACHINE_LINK_VERSION_MIN = 1;

const machine = z.object({ id: z.string(), incarnation: z.number() });

export const machineHello = z.object({
  version: z.number(),
  /** The version of the roles' messages. */
  protocol: z.number(),
  /**
   * A `probe` connection ends after the answer, which proves that the dialled address leads to `to`. `worker`
   * is a tunnel that requests a lent worker and then carries that worker's link.
   */
  purpose: z.enum(['link', 'probe', 'tunnel', 'worker']),
  from: machine,
  to: machine,
});
export type MachineHello = z.infer<typeof machineHello>;

export const helloAnswer = z.object({ refusal: z.string().optional() });

/** The reason to refuse a peer that announces these versions, or `undefined` if the peer is accepted. */
export function machineMismatch({ version, protocol }: MachineHello): string | undefined {
  if (version < MACHINE_LINK_VERSION_MIN || version > MACHINE_LINK_VERSION)
    return `Expected links of version ${MACHINE_LINK_VERSION}, not ${version}`;
  return protocolMismatch(protocol);
}

/** The frames of `Peers`. A request without a number is a notice, and gets no reply. */
const peerFrame = z.discriminatedUnion('type', [
  z.object({
    type: z.literal('request'),
    number: z.number().optional(),
    topic: z.string(),
    body: z.unknown(),
  }),
  z.object({ type: z.literal('reply'), number: z.number(), body: z.unknown() }),
  z.object({ type: z.literal('no-reply'), number: z.number(), reason: z.string() }),
]);
export type PeerFrame = z.infer<typeof peerFrame>;

/**
 * Sent ahead of messages. It gives the position, in the sender's feed to the cluster's event log, of the
 * events that caused them.
 */
const markFrame = z.object({ type: z.literal('mark'), number: z.number() });

/** The frames that only links between machines have. */
export const ownMachineFrame = z.discriminatedUnion('type', [...peerFrame.options, markFrame]);

export type MachineFrame = LinkFrameOf<'message' | 'ping'> | z.infer<typeof ownMachineFrame>;

/**
 * The request bodies with which a machine feeds the cluster's event log. `lines` has one event or mark per
 * line.
 */
export const logSummary = z.object({ lines: z.string() });
export const logBatch = logSummary.extend({ number: z.number(), replaced: z.array(keyedCapsule) });
/** A key, with the state that a merge has replaced. */
export type ReplacedValue = z.infer<typeof keyedCapsule>;
