/**
 * The presenter's place: a register in which the highest number wins.
 */
import * as z from 'zod';

const name = z.string().max(200);
const text = z.string().max(1_024);
const index = z.number().int();
/** An event's sequence number, or a word such as `live`, as in the address of Step. */
const moment = z.union([index, name]);

/** A place in a lesson, or in a run. The server passes on fields that it does not know. */
export const leadPlace = z.looseObject({
  lesson: z
    .looseObject({
      id: name,
      digest: name.optional(),
      step: index.min(0).optional(),
      event: index.optional(),
      level: name.optional(),
      against: name.optional(),
      show: name.optional(),
    })
    .optional(),
  space: name.optional(),
  dag: z.object({ name, version: index.optional() }).optional(),
  function: z.object({ name, version: index.optional() }).optional(),
  run: name.optional(),
  t: moment.optional(),
  key: text.optional(),
  a: moment.optional(),
  b: moment.optional(),
  selected: text.optional(),
  caption: text.optional(),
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
