/**
 * The one kind of call between machines: a topic with the schemas of its request and its answer.
 */
import type { MachineId } from '@stormglass/core';
import type { Timers } from '@stormglass/runtime';
import type * as z from 'zod';
import { ignoreUnreachable, type Machines } from '../ports/machines.ts';

export interface Topic<Request, Answer> {
  readonly name: string;
  readonly request: z.ZodType<Request>;
  readonly answer: z.ZodType<Answer>;
  /** If absent, a call waits as long as the link holds. */
  readonly timeoutMs?: number;
}

export const topic = <Request, Answer>(one: Topic<Request, Answer>): Topic<Request, Answer> => one;

/** Resolves with `undefined` if the machine does not answer. It may have acted all the same. */
export async function ask<Request, Answer>(
  { peers }: Pick<Machines, 'peers'>,
  timers: Pick<Timers, 'after'>,
  machine: MachineId,
  { name, answer, timeoutMs }: Topic<Request, Answer>,
  request: Request,
): Promise<Answer | undefined> {
  const asked = peers
    .call(machine, name, request)
    .then((body) => answer.parse(body), ignoreUnreachable);
  if (timeoutMs === undefined) return asked;
  const timeout = Promise.withResolvers<undefined>();
  const cancel = timers.after(timeoutMs, () => timeout.resolve(undefined));
  return Promise.race([asked, timeout.promise]).finally(cancel);
}

/** Answers the calls and notices of a topic until the returned function is called. */
export const serve = <Request, Answer>(
  { peers }: Pick<Machines, 'peers'>,
  { name, request }: Topic<Request, Answer>,
  handle: (request: Request, from: MachineId) => Answer | Promise<Answer>,
): (() => void) => peers.serve(name, (body, from) => handle(request.parse(body), from));
