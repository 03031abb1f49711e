/** `/api/v1/class` and `/api/v1/lead`. */
import {
  type ClassDetail,
  type ClassExport,
  type ClassPoll,
  type ClassPollBody,
  closeClassRoute,
  endLeadRoute,
  exportClassRoute,
  getClassRoute,
  getLeadRoute,
  type LeadPlace,
  type LeadState,
  pollClassRoute,
  putLeadRoute,
} from '@stormglass/contract';
import { type Call, call } from '../http/calls.ts';

export const getClass: Call<[], ClassDetail> = call(getClassRoute);

/** Follows the class without a WebSocket. With `after`, the answer waits up to five seconds for a change. */
export const pollClass: Call<[body?: ClassPollBody], ClassPoll> = call(pollClassRoute);

export const exportClass: Call<[], ClassExport> = call(exportClassRoute);

/** Deletes people, answers, solutions and every space but `main`. */
export const closeClass: Call<[], undefined> = call(closeClassRoute);

export const getLead: Call<[], LeadState> = call(getLeadRoute);

export const putLead: Call<[at: LeadPlace], Pick<LeadState, 'number'>> = call(putLeadRoute);

/** Tells the followers that the class is over, and deletes nothing. */
export const endLead: Call<[], undefined> = call(endLeadRoute);
