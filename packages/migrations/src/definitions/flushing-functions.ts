/**
 * Before format 20, a function had no level, and ran at `lww` by default. Today's default refuses
 * `cloud.flush`, so a stored function that flushes is given the level that it had.
 */
import { type Fields, hasFields } from '../fields.ts';

/** Not any `flush`: Python's `print` and every stream have one too. */
const FLUSH = /\bcloud\s*\??\.\s*flush\b|\{[^{}]*\bflush\b[^{}]*\}\s*=\s*cloud\b/u;

/** Each put of a function in Cloudburst's form is flushed. */
function flushes({ source, files, form, runsAs }: Fields): boolean {
  const texts = [source, ...(hasFields(files) ? Object.values(files) : [])];
  return (
    (runsAs ?? form) === 'cloudburst' ||
    texts.some((text) => typeof text === 'string' && FLUSH.test(text))
  );
}

export const lacksLevelToFlush = (definition: Fields): boolean =>
  (definition['consistency'] ?? definition['levelOrigin']) === undefined && flushes(definition);

/** Marks a function that is being saved, so that it is not taken for an old one when it is read. */
export const withLevelOrigin = <Definition extends object>(definition: Definition): Definition =>
  hasFields(definition) && lacksLevelToFlush(definition)
    ? { ...definition, levelOrigin: 'none' }
    : definition;
