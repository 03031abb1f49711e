/**
 * Converts between milliseconds since 1970 and the calendar.
 */
/* oxlint-disable no-restricted-globals -- given an argument, `Date` reads no clock */

export const dateAt = (ms: number): Date => new Date(ms);

/** ISO 8601, in UTC. */
export const isoTimeOf = (ms: number): string => dateAt(ms).toISOString();

/** `NaN` if the text is not a time. A time of day needs an offset, or it would depend on the machine. */
export const parseTime = (iso: string): number => Date.parse(iso);

export const startOfYearMs = (year: number): number => Date.UTC(year, 0);
