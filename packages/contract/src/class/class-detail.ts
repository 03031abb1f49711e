/**
 * Bodies of `/api/v1/class`.
 */
import * as z from 'zod';
import { route } from '../http/route.ts';
import { personSummary } from './people.ts';
import { questionState } from './question-state.ts';

const classAddress = z.object({
  /** An origin, such as `http://192.168.1.20:4600`. */
  url: z.string(),
  /** Such as `Wi-Fi (wlan0)`. */
  network: z.string(),
});
export type ClassAddress = z.infer<typeof classAddress>;

const classDetail = z.object({
  title: z.string().optional(),
  /** False if only this machine can reach the server. */
  isOpenToNetwork: z.boolean(),
  /** Whether a request has come from another machine since the server started. */
  isReached: z.boolean(),
  /** The most promising address first. */
  addresses: z.array(classAddress),
  /** Present in WSL 2. With `nat`, no other machine reaches the addresses that the server has found. */
  wsl: z.enum(['nat', 'shared']).optional(),
  /** Present if workers run without a jail: `missing` on Linux, `unsupported` on other systems. */
  noJail: z.enum(['missing', 'unsupported']).optional(),
  /** Present while, for want of a jail, only `main` runs code. */
  isGuestCodeRefused: z.literal(true).optional(),
});
export type ClassDetail = z.infer<typeof classDetail>;

const votes = z.array(z.object({ person: z.string(), answer: z.number() }));

/** Rounds, solutions and spaces are further fields. */
const classExport = z.looseObject({
  title: z.string().optional(),
  exportedAt: z.string(),
  people: z.array(personSummary.pick({ id: true, name: true, role: true, space: true })),
  questions: z.array(questionState.extend({ votes, votesBefore: votes })),
});
export type ClassExport = z.infer<typeof classExport>;

export const getClassRoute = route('GET', '/class', classDetail);
export const closeClassRoute = route('DELETE', '/class');
export const exportClassRoute = route('GET', '/class/export', classExport);
