/**
 * Says why pip has failed. On its console, an index that refuses or is down looks like one that lacks the
 * package, so this also reads pip's log.
 */
import type { Failure } from '@stormglass/core';
import type { ProgramEnd } from '../processes/run-program.ts';
import { normalisedName } from './requirements.ts';
import { causeOf } from './scripts.ts';

const NOT_FOUND = /No matching distribution found for (?<requirement>(?<name>[\w.-]+).*)/u;
const CONFLICT = /^ERROR: (?<said>Cannot install .*)/mu;
const OTHER_HASH = /DO NOT MATCH THE HASHES.*\n\s*(?<name>[\w.-]+)(?<version>==\S+)/u;
const SKIPPED_PAGE = /Could not fetch URL (?<url>\S+): (?<reason>.*) - skipping/gu;
const FAILED_DOWNLOAD = /(?<reason>HTTP error \d+) while getting (?<url>\S+)/gu;
const STATUS = /^(?:HTTP error )?(?<own>\d{3})\b|too many (?<repeated>\d{3}) error/u;
const NETWORK_ERROR = /(?<=\[Errno -?\d+\] |\[SSL: )[\w ]+|timed out/u;

function detailOfIndex(host: string, status: string | undefined, reason: string): string {
  if (status === undefined) {
    const cause = NETWORK_ERROR.exec(reason)?.[0] ?? 'no answer';
    return `pip cannot reach its index at ${host} (${cause}). Check its configuration, and try again.`;
  }
  return status === '401' || status === '403'
    ? `The index at ${host} refuses pip's login (${status}). Check the credentials in pip's configuration.`
    : `The index at ${host} is not working: it answers ${status}. Try again later.`;
}

/** @param name the package that was not found, if pip says that */
function failureOfIndex(text: string, name: string | undefined): Failure | undefined {
  const failed = [...text.matchAll(FAILED_DOWNLOAD), ...text.matchAll(SKIPPED_PAGE)];
  for (const { groups: { url = '', reason = '' } = {} } of failed) {
    const { own, repeated } = STATUS.exec(reason)?.groups ?? {};
    const status = own ?? repeated;
    // The host alone, since the rest of the address may hold a password.
    const host = URL.parse(url)?.host ?? '';
    if (status !== '404' && host !== '')
      return { type: 'unavailable', detail: detailOfIndex(host, status, reason), package: name };
  }
  return undefined;
}

export function explainPipFailure(end: ProgramEnd, log: string): Failure {
  const errors = end.status === 'ended' ? end.errors : '';
  const mismatch = OTHER_HASH.exec(errors)?.groups;
  if (mismatch !== undefined) {
    const name = normalisedName(mismatch['name'] ?? '');
    const detail =
      `The index's wheel of ${name}${mismatch['version']} has none of the locked hashes, so it was not ` +
      'installed. If you trust the index, lock the packages again.';
    return { type: 'package-not-found', detail, package: name };
  }
  const { requirement, name } = NOT_FOUND.exec(errors)?.groups ?? {};
  const { said } = CONFLICT.exec(errors)?.groups ?? {};
  if (said !== undefined) return { type: 'package-not-found', detail: said };
  const ofIndex = failureOfIndex(`${errors}\n${log}`, name);
  if (ofIndex !== undefined) return ofIndex;
  if (name !== undefined) {
    const detail = `pip finds no wheel of ${requirement} for this Python. Check its name and range.`;
    return { type: 'package-not-found', detail, package: name };
  }
  const cause = errors.includes('no such option')
    ? 'version 22.2 or newer is needed'
    : causeOf(end);
  return { type: 'unavailable', detail: `pip failed: ${cause}.` };
}
