/**
 * Holds back the messages that a starting storage node cannot handle yet.
 */
import { type Key, MAIN_SPACE, spaceOf } from '@stormglass/core';
import type { RoleMessage } from '../../protocol/role-message.ts';

/**
 * The stages of a starting node, in order.
 *
 * While `loading` its records, the node accepts nothing. While `reopening`, it serves reads but accepts no
 * writes until its prepared writes are restored. While `finishing` its recovered commits, it also accepts
 * writes, but only to `main`, which has no quota that those commits would count against. Once `open`, it
 * accepts everything.
 */
export type Stage = 'loading' | 'reopening' | 'finishing' | 'open';

const holdsWrite = (stage: Stage, key: Key = ''): boolean =>
  stage === 'reopening' || spaceOf(key) !== MAIN_SPACE;

function mustWait(message: RoleMessage, stage: Exclude<Stage, 'open'>): boolean {
  if (stage === 'loading') return true;
  switch (message.type) {
    case 'storage.prepare':
      return stage === 'reopening' && message.isRestored !== true;
    case 'storage.collect':
      return stage === 'reopening' && message.isRecall;
    case 'storage.replicas':
    case 'storage.watch':
    case 'storage.indexes':
    case 'storage.forget-answers':
    case 'storage.notes':
    case 'storage.find-start':
    case 'storage.find-notes-end':
      return true;
    // A scan of positions has to wait for prepared writes, and may expire keys.
    case 'storage.scan':
      return message.positions !== undefined;
    case 'storage.release':
      return stage === 'reopening';
    // Unlike a get, validations and locks depend on the prepared writes. They may also expire a key, which is
    // a write.
    case 'storage.validate':
      return holdsWrite(stage, message.reads.keys().next().value);
    case 'storage.lock':
      return holdsWrite(stage, message.keys[0]);
    case 'storage.merge':
    case 'storage.commit':
      return holdsWrite(stage, message.writes[0]?.[0]);
    case 'storage.usage':
      return message.spaces.some((space) => space !== MAIN_SPACE);
    default:
      return false;
  }
}

export class WaitingMessages {
  readonly #receive: (message: RoleMessage) => void;
  readonly #messages: RoleMessage[] = [];
  readonly #whenOpen: (() => void)[] = [];
  #stage: Stage = 'open';

  /** @param receive gets the held messages again at each new stage */
  constructor(receive: (message: RoleMessage) => void) {
    this.#receive = receive;
  }

  get stage(): Stage {
    return this.#stage;
  }

  /** Holds the message if it has to wait. Returns false if it can be handled now. */
  hold(message: RoleMessage): boolean {
    if (this.#stage === 'open' || !mustWait(message, this.#stage)) return false;
    this.#messages.push(message);
    return true;
  }

  enter(stage: Stage): void {
    this.#stage = stage;
    for (const message of this.#messages.splice(0)) this.#receive(message);
    if (stage === 'open') for (const then of this.#whenOpen.splice(0)) then();
  }

  /** Calls back when no message is held any more. */
  whenOpen(then: () => void): void {
    if (this.#stage === 'open') then();
    else this.#whenOpen.push(then);
  }
}
