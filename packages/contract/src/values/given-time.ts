/**
 * A time that a request gives: ISO 8601 with an offset.
 */
import * as z from 'zod';

const withColon = z.iso.datetime({ offset: true });

/** `date` and `strftime` write the offset without a colon, as `+0000`. */
export const givenTime = z
  .string()
  .refine(
    (text) => withColon.safeParse(text.replace(/(?<=[+-]\d\d)(?=\d\d$)/u, ':')).success,
    'expected a time with an offset, such as 2030-01-31T12:00:00Z',
  )
  .meta({ format: 'date-time' });
