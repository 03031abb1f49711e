/**
 * The query of a list that goes back in time, whose cursor is a number.
 */
import * as z from 'zod';

const PAGE_SIZE_DEFAULT = 50;
const PAGE_SIZE_MAX = 200;

export const cursorText = (digits: RegExp) =>
  z.string().regex(digits, 'expected a cursor from an earlier page').transform(Number).optional();

export const pageQuery = z.object({
  cursor: cursorText(/^\d{1,16}$/u),
  limit: z.coerce.number().int().min(1).max(PAGE_SIZE_MAX).default(PAGE_SIZE_DEFAULT),
});
