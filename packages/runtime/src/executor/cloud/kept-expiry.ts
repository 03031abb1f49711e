/**
 * Carries a value's expiry from the read of an update to its put
 * (docs/reference/cloud.md#values-that-expire).
 */
import {
  type EncodedValue,
  type Failure,
  isoTimeOfMs,
  type Key,
  localName,
  settingOf,
} from '@stormglass/core';
import type { CloudRequest } from '../../ports/function-host.ts';
import type { Call } from '../attempt/local-attempt.ts';

/** The answer of `cloud.expiresAt`. */
export const expiryText = (expiresAtMs: number | undefined): EncodedValue | undefined =>
  expiresAtMs === undefined ? undefined : JSON.stringify(isoTimeOfMs(expiresAtMs));

export const droppedExpiryWarning = (key: Key): string =>
  `cloud.update dropped the expiry of ${key}, so the new value never expires. Pass keepTtl: ` +
  'true to keep the expiry, or keepTtl: false if you mean to drop it.';

const OPTIONS = {
  javascript: 'keepTtl: true to keep the expiry, keepTtl: false to drop it, or a new ttlMs',
  python: 'keep_ttl=True to keep the expiry, keep_ttl=False to drop it, or a new ttl_ms',
};

export const unstatedExpiry = (key: Key, language?: string): Failure => ({
  type: 'invalid-request',
  detail:
    `The value of ${key} expires, and cloud.update does not say whether to keep the expiry. ` +
    `Pass ${OPTIONS[language === 'python' ? language : 'javascript']}.`,
  key,
});

/**
 * Refuses an update's put if the value has an expiry and the update does not say whether to keep it. Guessing
 * either way would lose something.
 */
export function checkKeptExpiry(call: Call, request: CloudRequest): Failure | undefined {
  if (request.type !== 'put' || request.isValidated !== true) return undefined;
  const isUnstated =
    (request.keepTtl ?? request.ttlMs) === undefined && call.expiries?.has(request.key) === true;
  return isUnstated && settingOf(call.definition, 'unstatedExpiry') === 'fail'
    ? unstatedExpiry(localName(request.key), call.definition.language)
    : undefined;
}

export function onReadForUpdate(call: Call, key: Key, expiresAtMs: number | undefined): void {
  if (expiresAtMs === undefined) call.expiries?.delete(key);
  else (call.expiries ??= new Map()).set(key, expiresAtMs);
}

/**
 * The expiry that an update's put keeps. Warns once per call if a put drops an expiry without being asked to.
 */
export function keptExpiryMs(
  call: Call,
  { key, ttlMs, keepTtl }: Extract<CloudRequest, { type: 'put' }>,
): number | undefined {
  const expiresAtMs = call.expiries?.get(key);
  if (expiresAtMs === undefined || keepTtl === true) return expiresAtMs;
  if ((keepTtl ?? ttlMs ?? call.hasDroppedExpiry) === undefined) {
    call.hasDroppedExpiry = true;
    call.traceBudget?.log('warn', droppedExpiryWarning(localName(key)));
  }
  return undefined;
}
