/**
 * One run of a story as the messages between client, scheduler, workers and store, which `picture architecture`
 * draws.
 */
import type { PlayedStory, ReadEvent, StoryEvent } from './played-story.ts';

export const CALL_SHAPE =
  'a story whose last run has two functions on two workers. Each reads one key, from its cache or the store, and no key has replicas';

export interface CallMessage {
  readonly kind: 'call' | 'start' | 'read' | 'trigger' | 'result' | 'commit' | 'answer';
  /** A read is the story's own event. The other messages have no line, and get an event of the stage. */
  readonly event: StoryEvent;
}

export interface Call {
  readonly person: string;
  readonly reads: readonly [ReadEvent, ReadEvent];
  readonly writtenKeys: readonly string[];
  readonly messages: readonly CallMessage[];
}

/** Returns `undefined` unless the story has the {@link CALL_SHAPE}. */
export function callOf({ runs, events, facts }: PlayedStory): Call | undefined {
  const run = runs.at(-1);
  const own = events.filter((event) => event.kind !== 'stage' && event.run === run?.name);
  const [first, second, third] = own.filter((event) => event.kind === 'read');
  if (run?.nodes.length !== 2 || first === undefined || second === undefined || third)
    return undefined;
  const isPlain =
    own.every(({ kind }) => kind === 'read' || kind === 'write') &&
    facts.runs.some(
      ({ name, attempts, failure }) => name === run.name && attempts === 1 && !failure,
    ) &&
    events.every(({ replicas }) => replicas.length === 0) &&
    first.machine !== second.machine &&
    second.triggers.some(({ from }) => from === first.node) &&
    [first, second].every(({ outcome }) => outcome !== 'upstream');
  if (!isPlain) return undefined;
  const writes = own.filter(({ kind }) => kind === 'write');
  const writtenKeys = [...new Set(writes.flatMap(({ key }) => key ?? []))];
  const message = (kind: CallMessage['kind'], text: string): CallMessage => ({
    kind,
    event: {
      id: kind,
      kind: 'stage',
      verb: kind,
      text,
      lineIndex: first.lineIndex,
      turnIndex: first.turnIndex,
      caption: undefined,
      machine: undefined,
      key: undefined,
      value: undefined,
      versions: [],
      copies: [],
      replicas: [],
      waiting: [],
    },
  });
  const commit = message('commit', `The scheduler commits ${writtenKeys.join(', ')}`);
  return {
    person: run.person,
    reads: [first, second],
    writtenKeys,
    messages: [
      message('call', `${run.person} calls the scheduler`),
      message('start', `The scheduler starts ${first.node} on ${first.machine}`),
      { kind: 'read', event: first },
      message('trigger', `${first.node} sends its result and the session to ${second.machine}`),
      { kind: 'read', event: second },
      message('result', `${second.node} sends its result to the scheduler`),
      ...(writtenKeys.length > 0 ? [commit] : []),
      message('answer', `The scheduler answers ${run.person}`),
    ],
  };
}
