/**
 * Messages to other roles. May lose, repeat and reorder between machines; in one process, and over
 * one connection, messages from one sender to one recipient arrive once and in order.
 *
 * `send` between roles of one process may deliver before it returns, and the answer may come back
 * inside that call. A role therefore leaves its own state consistent before it sends.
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
   * Whether messages get lost only with a link, a process or the term of a storage node. `storage.moved`
   * announces such a loss, so requests need not be repeated on suspicion.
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
