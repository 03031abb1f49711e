/**
 * Finds the capsules in role messages, for the encodings that shorten them on a link.
 */
import type { Capsule, Key } from '@stormglass/core';
import type { RoleMessage } from '../protocol/role-message.ts';

/** Maps the capsules in messages to a cache, and to or from a storage node. Other messages are unchanged. */
export function withEachCapsule(
  message: RoleMessage,
  change: (capsule: Capsule, key: Key) => Capsule,
): RoleMessage {
  const ofKeys = (writes: readonly (readonly [Key, Capsule])[]): [Key, Capsule][] =>
    writes.map(([key, capsule]) => [key, change(capsule, key)]);
  switch (message.type) {
    case 'storage.get-result':
      return message.found === 'absent'
        ? message
        : { ...message, found: change(message.found, message.key) };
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
