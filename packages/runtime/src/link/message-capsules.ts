/**
 * Finds the capsules in role messages, for the encodings that shorten them on a link.
 */
import type { Capsule, Key } from '@stormglass/core';
import type { KeyAnswer } from '../protocol/from-storage.ts';
import type { RoleMessage } from '../protocol/role-message.ts';

/** Maps the capsules in messages to a cache, and to or from a storage node. Other messages are unchanged. */
export function withEachCapsule(
  message: RoleMessage,
  change: (capsule: Capsule, key: Key) => Capsule,
): RoleMessage {
  const ofKeys = (writes: readonly (readonly [Key, Capsule])[]): [Key, Capsule][] =>
    writes.map(([key, capsule]) => [key, change(capsule, key)]);
  const ofAnswer = <Answer extends KeyAnswer>(answer: Answer): Answer =>
    answer.found === 'absent' ? answer : { ...answer, found: change(answer.found, answer.key) };
  switch (message.type) {
    case 'storage.get-result': {
      const first = ofAnswer(message);
      return message.more === undefined ? first : { ...first, more: message.more.map(ofAnswer) };
    }
    case 'cache.update':
      return { ...message, capsule: change(message.capsule, message.key) };
    case 'cache.updates':
    case 'storage.commit':
    case 'storage.merge':
      return { ...message, writes: ofKeys(message.writes) };
    case 'storage.prepare':
      return {
        ...message,
        offers: message.offers.map((offer) =>
          offer.capsule === undefined
            ? offer
            : { ...offer, capsule: change(offer.capsule, offer.key) },
        ),
      };
    case 'storage.scan-result':
      return { ...message, entries: ofKeys(message.entries) };
    case 'cache.registered':
      return message.newer.length === 0 ? message : { ...message, newer: ofKeys(message.newer) };
    case 'cache.finish':
      return message.committed.length === 0
        ? message
        : { ...message, committed: ofKeys(message.committed) };
    default:
      return message;
  }
}
