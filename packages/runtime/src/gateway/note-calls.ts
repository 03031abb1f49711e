/**
 * The gateway's requests to the storage nodes' outboxes, for all spaces. They are tracked separately from its
 * other requests, because a long wait for an outbox entry does not mean that storage is slow.
 */
import { type Failure, MAIN_SPACE, qualify, type SpaceId, type StorageId } from '@stormglass/core';
import { REQUEST_RETRY_MS } from '../limits.ts';
import { Requests } from '../messaging/requests.ts';
import type { Ownership } from '../ports/ownership.ts';
import { CLIENT, storageAddress } from '../protocol/address.ts';
import type { MessageOf, RoleMessage } from '../protocol/role-message.ts';
import type { Note, NoteCursor, NoteName } from '../protocol/values/note.ts';
import type { Watch } from '../schemas/notes.ts';
import type { GatewayOptions } from './cluster-calls.ts';
import { TakenNotes } from './taken-notes.ts';

type Reply = MessageOf<
  | 'storage.notes-result'
  | 'storage.notes-removed'
  | 'storage.start-found'
  | 'storage.notes-end'
  | 'storage.watch-result'
>;
type Request = MessageOf<
  | 'storage.notes'
  | 'storage.remove-notes'
  | 'storage.find-start'
  | 'storage.find-notes-end'
  | 'storage.watch'
>;

export interface NotePage {
  readonly notes: readonly Note[];
  readonly cursor: NoteCursor;
}

const nameOf = (note: NoteName): NoteName =>
  note.kind !== 'change'
    ? { kind: note.kind, id: note.id, space: note.space }
    : {
        kind: note.kind,
        id: note.id,
        trigger: note.trigger,
        key: note.key,
        ...(note.cause && { cause: note.cause }),
      };

export class NoteCalls {
  readonly #ring: Ownership;
  readonly #requests: Requests<Reply>;
  readonly #taken = new TakenNotes();

  constructor({ ports, ring, incarnation }: GatewayOptions) {
    this.#ring = ring;
    this.#requests = new Requests(ports, incarnation);
  }

  get nodes(): readonly StorageId[] {
    return this.#ring.nodes;
  }

  /**
   * Resolves when the node has entries after the cursor, or a newer cursor. An entry may be delivered again
   * until it is removed. Call only when the entries before the cursor have been processed.
   */
  take(node: StorageId, cursor: NoteCursor | undefined): Promise<NotePage> {
    this.#taken.set(node, cursor);
    return this.#ask(
      node,
      { type: 'storage.notes', ...this.#envelope(), cursor },
      'storage.notes-result',
    );
  }

  /** Resolves when the caller of {@link take} has processed every entry committed so far. */
  async whenTaken(): Promise<void> {
    const whenTakenAt = async (node: StorageId): Promise<void> => {
      const message = { type: 'storage.find-notes-end', ...this.#envelope() } as const;
      const { cursor } = await this.#ask(node, message, 'storage.notes-end');
      return this.#taken.whenReached(node, cursor);
    };
    await Promise.all(this.nodes.map(whenTakenAt));
  }

  /** Resolves when the removal is durable, or with a failure if storage refuses it. */
  async remove(node: StorageId, notes: readonly NoteName[]): Promise<Failure | undefined> {
    const message = { type: 'storage.remove-notes', ...this.#envelope() } as const;
    const names = notes.map(nameOf);
    return (await this.#ask(node, { ...message, notes: names }, 'storage.notes-removed')).failure;
  }

  /** Whether any node has the note of this `cloud.start`. Resolves when all have answered. */
  async hasStart(space: SpaceId, id: string): Promise<boolean> {
    const ask = (node: StorageId) => {
      const message = { type: 'storage.find-start', ...this.#envelope(), space, id } as const;
      return this.#ask(node, message, 'storage.start-found');
    };
    return (await Promise.all(this.nodes.map(ask))).some(({ isStored }) => isStored);
  }

  /**
   * Resolves once every later change under these prefixes will create an outbox entry, or with a failure if a
   * node refuses. Calls for the same space must not overlap.
   */
  async watch(space: SpaceId, watches: readonly Watch[]): Promise<Failure | undefined> {
    const nodes =
      space === MAIN_SPACE ? this.nodes : [this.#ring.ownerOf('user', qualify(space, ''))];
    const failures = await Promise.all(nodes.map((node) => this.#watchAt(node, space, watches)));
    return failures.find((failure) => failure !== undefined);
  }

  /** Returns false if the message is not a reply to an outbox request. */
  receive(message: RoleMessage): boolean {
    if (message.type === 'storage.moved') this.#requests.resend(message.nodes);
    const isReply =
      message.type === 'storage.notes-result' ||
      message.type === 'storage.notes-removed' ||
      message.type === 'storage.start-found' ||
      message.type === 'storage.notes-end' ||
      message.type === 'storage.watch-result';
    if (isReply) this.#requests.onReply(message.request, message);
    return isReply;
  }

  close(): void {
    this.#requests.close();
  }

  async #watchAt(
    node: StorageId,
    space: SpaceId,
    watches: readonly Watch[],
  ): Promise<Failure | undefined> {
    for (let revision = 0; ;) {
      const fields = { ...this.#envelope(), space, watches: [...watches], revision };
      const reply = await this.#ask(
        node,
        { type: 'storage.watch', ...fields },
        'storage.watch-result',
      );
      if (reply.isSet || reply.failure !== undefined) return reply.failure;
      ({ revision } = reply);
    }
  }

  #envelope(): Pick<Request, 'request' | 'from'> {
    return { request: this.#requests.nextNumber(), from: CLIENT };
  }

  #ask<Type extends Reply['type']>(
    node: StorageId,
    message: Request,
    type: Type,
  ): Promise<Extract<Reply, { type: Type }>> {
    const isExpected = (reply: Reply): reply is Extract<Reply, { type: Type }> =>
      reply.type === type;
    return new Promise((resolve, reject) => {
      const onReply = (reply: Reply): void =>
        isExpected(reply) ? resolve(reply) : reject(new Error(`Expected ${type}`));
      this.#requests.send(storageAddress(node), message, onReply, { retryMs: REQUEST_RETRY_MS });
    });
  }
}
