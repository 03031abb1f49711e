/**
 * Sends messages to other roles. Between machines, messages may be lost, duplicated and reordered. Within one
 * process or over one connection, messages from one sender to one recipient arrive once and in order.
 *
 * Between roles of one process, `send` may deliver before it returns, and the reply may arrive inside that
 * call. A role must therefore make its own state consistent before it sends.
 */
import type { RoleMessage } from '../protocol/role-message.ts';

export type Address = string;

export interface Transport {
  readonly send: (to: Address, message: RoleMessage) => void;
  /** Roughly the bytes that the recipient's process has not read yet. Absent where nothing queues. */
  readonly backlogBytes?: (to: Address) => number;
  /** Whether this worker is in the middle of a large transfer to another. Absent where nothing queues. */
  readonly isTransferring?: () => boolean;
  /**
   * Whether messages are lost only when a link breaks, a process dies or a storage node's term ends.
   * `storage.moved` announces such a loss, so requests need not be retried speculatively.
   */
  readonly isLossless?: boolean | undefined;
}

/** A synchronous state machine that receives the messages sent to its address. */
export interface Role {
  readonly address: Address;
  readonly receive: (message: RoleMessage) => void;
  /** Cancels the role's timers. No message may be delivered afterwards. */
  readonly close: () => void;
}
