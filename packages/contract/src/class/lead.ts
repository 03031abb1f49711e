/**
 * The presenter's place: a register in which the highest number wins.
 */
import * as z from 'zod';
import { route } from '../http/route.ts';

/** Reads null as absent. */
const optional = <Schema extends z.ZodType>(schema: Schema) =>
  z.preprocess((value) => value ?? undefined, schema.optional()).optional();

const text = optional(z.string());
const index = z.number().int();
/** A field of Step's address, such as an event's sequence number or the word `live`. */
const addressField = optional(z.union([z.number(), z.string()]));
const definition = optional(z.object({ name: z.string(), version: optional(index) }));

/** A place in a lesson, or in a run. The server limits its length, and passes on unknown fields. */
/** The longest place, in characters of JSON. Every follower gets it at every step. */
export const PLACE_LENGTH_MAX = 8_192;

export const leadPlace = z.looseObject({
  lesson: optional(
    z.looseObject({
      id: z.string(),
      digest: text,
      step: optional(index.min(0)),
      event: optional(index),
      level: text,
      against: text,
      show: text,
    }),
  ),
  /** An item of a lecture that is neither a lesson nor a round. `item` and `slide` count from 1. */
  lecture: optional(z.looseObject({ id: z.string(), item: index, slide: optional(index) })),
  /** An experiment of the Lab. `link` is the fragment of its link, from `#x=` on. */
  lab: optional(z.looseObject({ link: z.string() })),
  space: text,
  /** The page on which the class buys. Name the space `class` with it. */
  buy: z.boolean().optional(),
  dag: definition,
  function: definition,
  run: text,
  t: addressField,
  key: text,
  a: addressField,
  b: addressField,
  selected: addressField,
  caption: text,
  /** The presenter has stopped presenting here. Followers move freely until the next place. */
  isPaused: z.boolean().optional(),
});
export type LeadPlace = z.infer<typeof leadPlace>;

export const leadState = z.object({
  /** Rises with every change, also across restarts. 0 until somebody leads. */
  number: z.number(),
  /** `away`: the presenter has been gone for 10 s. `over`: the presenter has ended or closed the class. */
  status: z.enum(['none', 'leading', 'away', 'over']),
  /** The presenter's name and id. */
  by: z.string().optional(),
  person: z.string().optional(),
  at: leadPlace.optional(),
});
export type LeadState = z.infer<typeof leadState>;

/** A place, or `{"at": place}` as a {@link leadState} has it. */
const leadBody = leadPlace.extend({ at: leadPlace.optional() });

const leadNumber = leadState.pick({ number: true });

export const getLeadRoute = route('GET', '/lead', leadState);
export const putLeadRoute = route('PUT', '/lead', leadNumber, leadBody);
export const endLeadRoute = route('DELETE', '/lead');
