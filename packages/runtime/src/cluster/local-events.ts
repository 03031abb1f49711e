/**
 * Rewrites the events of roles to use local names, without the space prefix. An event of a space other than
 * `main` gets `space` as its first field, which the server uses to route it. An event about a key takes its
 * space from that key.
 */
import type { EmittedEvent, PlainHits, ReadCandidate } from '@stormglass/contract';
import {
  hasSpacePrefix,
  localName,
  localText,
  MAIN_SPACE,
  type SpaceId,
  spaceOf,
} from '@stormglass/core';
import type { Ports } from '../ports/ports.ts';

export function withLocalEvents(ports: Ports): Ports {
  const { events } = ports;
  const { emitHits } = events;
  return {
    ...ports,
    events: {
      emit: (event, at) => events.emit(localEvent(event), at),
      emitHits: emitHits && ((hits) => emitHits(localHits(hits))),
      isListening: (kind) => events.isListening(kind),
      onReplaced: events.onReplaced,
      get omitsPreviews() {
        return events.omitsPreviews;
      },
    },
  };
}

function localEvent(event: EmittedEvent): EmittedEvent {
  const key = 'key' in event ? event.key : undefined;
  const space = key !== undefined && hasSpacePrefix(key) ? spaceOf(key) : event.space;
  if (space === undefined) return event;
  const local = withLocalNames(
    'key' in event && key !== undefined ? { ...event, key: localName(key) } : event,
    space,
  );
  return space === MAIN_SPACE ? local : { space, ...local };
}

/** All keys of one get belong to the same space. */
function localHits(plain: PlainHits): PlainHits {
  const prefixed = plain.hits.find(({ key }) => hasSpacePrefix(key));
  if (prefixed === undefined) return plain;
  const space = spaceOf(prefixed.key);
  const { raised } = plain.shared;
  const shared = raised ? { ...plain.shared, raised: byLocalName(raised) } : plain.shared;
  return {
    shared: space === MAIN_SPACE ? shared : { space, ...shared },
    hits: plain.hits.map((hit) => ({ ...hit, key: localName(hit.key) })),
  };
}

const byLocalName = <T>(byKey: Readonly<Record<string, T>>): Record<string, T> =>
  Object.fromEntries(Object.entries(byKey).map(([key, value]) => [localName(key), value]));

const localCandidate = (copy: ReadCandidate): ReadCandidate => ({
  ...copy,
  dependsOn: copy.dependsOn && byLocalName(copy.dependsOn),
});

function withLocalNames(event: EmittedEvent, space: SpaceId): EmittedEvent {
  switch (event.kind) {
    case 'cache.read':
      return {
        ...event,
        because: event.because && localText(space, event.because),
        held: event.held?.map(localCandidate),
        raised: event.raised && byLocalName(event.raised),
      };
    case 'cache.refused':
      return { ...event, held: event.held.map(localCandidate) };
    case 'cache.write':
      return { ...event, dependencies: byLocalName(event.dependencies) };
    case 'function.triggered':
      return {
        ...event,
        readSet: byLocalName(event.readSet),
        dependencies: byLocalName(event.dependencies),
        writes: event.writes && byLocalName(event.writes),
      };
    case 'function.finished':
      return {
        ...event,
        error: event.error && { ...event.error, message: localText(space, event.error.message) },
        ...(event.flushed && { flushed: byLocalName(event.flushed) }),
      };
    case 'invocation.started':
      return { ...event, cause: event.cause && localText(space, event.cause) };
    default:
      return event;
  }
}
