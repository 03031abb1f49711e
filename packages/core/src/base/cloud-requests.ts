/**
 * A table of the requests that a function sends to the executor. It is separate from `cloudMembers`, so that
 * a bundle of the runtime does not carry the descriptions and examples of the editor.
 */
import type { cloudMembers } from './cloud-members.ts';

interface RequestTraits {
  /**
   * Whether the request is visible to others before the commit, so a restarted attempt repeats its effect.
   */
  readonly hasEffect: boolean;
  /**
   * Whether the request exchanges a message with another call, so its response may have to wait for that
   * call.
   */
  readonly isMail: boolean;
  /**
   * The keyword for this request in a Lab schedule. Lab files and links contain it, so it must never change.
   */
  readonly step: string;
  /** The verb that describes the step in a sentence. It goes between the node's name and the keys. */
  readonly verb: string;
}

/** The methods of `cloud` that need an answer from the executor, and the global `fetch`. */
const requests = {
  get: { hasEffect: false, isMail: false, step: 'get', verb: 'reads' },
  siblings: { hasEffect: false, isMail: false, step: 'all', verb: 'reads' },
  list: { hasEffect: false, isMail: false, step: 'list', verb: 'lists keys' },
  query: { hasEffect: false, isMail: false, step: 'query', verb: 'queries keys' },
  count: { hasEffect: false, isMail: false, step: 'count', verb: 'counts keys' },
  put: { hasEffect: false, isMail: false, step: 'put', verb: 'writes' },
  merge: { hasEffect: false, isMail: false, step: 'merge', verb: 'merges into' },
  delete: { hasEffect: false, isMail: false, step: 'delete', verb: 'deletes' },
  flush: { hasEffect: true, isMail: false, step: 'flush', verb: 'flushes' },
  commit: { hasEffect: true, isMail: false, step: 'commit', verb: 'commits' },
  invoke: { hasEffect: false, isMail: false, step: 'invoke', verb: 'invokes' },
  start: { hasEffect: false, isMail: false, step: 'start', verb: 'starts' },
  resume: { hasEffect: false, isMail: false, step: 'resume', verb: 'resumes a run' },
  cancel: { hasEffect: false, isMail: false, step: 'cancel', verb: 'cancels a run' },
  resumeUrl: { hasEffect: false, isMail: false, step: 'link', verb: 'makes a link' },
  watch: { hasEffect: false, isMail: false, step: 'watch', verb: 'watches' },
  send: { hasEffect: true, isMail: true, step: 'send', verb: 'sends' },
  recv: { hasEffect: false, isMail: true, step: 'recv', verb: 'receives' },
  sleep: { hasEffect: false, isMail: false, step: 'sleep', verb: 'sleeps' },
  hmac: { hasEffect: false, isMail: false, step: 'hmac', verb: 'signs a text' },
  // Every `fetch` passes through the scheduler anyway, so the executor need not ask it before an effect.
  fetch: { hasEffect: false, isMail: false, step: 'fetch', verb: 'sends a request' },
} as const satisfies Partial<Record<keyof typeof cloudMembers | 'fetch', RequestTraits>>;

type Requests = typeof requests;

/** The names of the methods whose request has these traits. By default, all methods that make a request. */
export type CloudRequestType<Traits = RequestTraits> = {
  [Name in keyof Requests]: Requests[Name] extends Traits ? Name : never;
}[keyof Requests];

export const traitsOfRequest = (type: CloudRequestType): Requests[CloudRequestType] =>
  requests[type];

export const cloudRequests = Object.values(requests);
