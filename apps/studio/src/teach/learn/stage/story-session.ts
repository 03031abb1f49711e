/** The session and the read of a story's event. Pure. */
import type { VersionVector } from '@stormglass/contract';
import { LWW_WRITER } from '@stormglass/core';
import type { PlayedStory } from '@stormglass/lessons';
import { identityOf } from '../../../base/clock-glyph/vector-columns.ts';
import type { KeyVersions } from '../../../base/step-picture/RuleCard.tsx';
import {
  bindingEntries,
  type SessionAccess,
  sessionOf,
  withNeed,
} from '../../../base/step-picture/session.ts';
import { personOf, valueText } from './rows.ts';
import { factsOf, type RunEvent } from './story-events.ts';

/** The events of the same attempt before this one. */
const earlierOf = ({ events }: PlayedStory, event: RunEvent): RunEvent[] =>
  events
    .slice(0, events.indexOf(event))
    .filter((other) => other.kind !== 'stage')
    .filter(({ run, attempt }) => run === event.run && attempt === event.attempt);

function accessOf({ versions }: PlayedStory, event: RunEvent): SessionAccess | [] {
  const { key = '' } = event;
  if (event.kind === 'read') return { key, version: event.facts.version ?? {}, read: event.facts };
  const version = event.kind === 'write' ? versions[event.versions[0] ?? -1]?.vector : undefined;
  return version === undefined ? [] : { key, version };
}

/** As a read finds it, and otherwise as the event leaves it. */
export function sessionAt(story: PlayedStory, event: RunEvent) {
  const { level } = story;
  const { key = '', triggers } = event;
  const facts = factsOf(event);
  const earlier = earlierOf(story, event);
  const own = [...earlier.filter(({ node }) => node === event.node), ...(facts ? [] : [event])];
  const known = sessionOf(
    level,
    triggers,
    own.flatMap((one) => accessOf(story, one)),
  );
  const entries = facts ? withNeed(known, level, key, facts) : known;
  const binding = facts?.required ? bindingEntries(entries, level, key) : [];
  const source =
    earlier.findLast((one) => Object.hasOwn(factsOf(one)?.raised ?? {}, key)) ??
    earlier.findLast((one) => one.kind === 'read' && one.key === key);
  const isOnEdge = triggers.length > 0 && own.length === 0;
  const person = personOf(story, event.run);
  return {
    title: isOnEdge ? 'Session' : `Session of ${person}`,
    detail: isOnEdge
      ? `from ${triggers.map(({ worker }) => worker).join(' and ')} to ${event.machine}, with the result`
      : `on ${event.machine}`,
    entries,
    binding,
    /** The read from which the need comes. */
    source: binding.length > 0 ? source : undefined,
  };
}

export function versionsOf(story: PlayedStory, key: string): KeyVersions {
  const written = story.versions.filter(
    (version) => version.key === key && version.eventIndex !== undefined,
  );
  const reads = story.events
    .filter((event) => event.kind === 'read')
    .filter((event) => event.key === key);
  const valueOf = (version: VersionVector) => {
    const isSame = (other: VersionVector = {}) => identityOf(other) === identityOf(version);
    const value =
      reads.find(({ facts }) => isSame(facts.version))?.value ??
      written.find(({ vector }) => isSame(vector))?.value;
    // The write of a counter has its amount, and not the total.
    return value === undefined || value.startsWith('+') ? undefined : valueText(value);
  };
  const isKnownByValue = (version: VersionVector) =>
    Object.keys(version).every((writer) => writer === LWW_WRITER) &&
    written.filter(({ value }) => valueText(value) === valueOf(version)).length === 1;
  return { valueOf, isKnownByValue };
}
