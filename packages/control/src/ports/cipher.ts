import type { Result } from '@stormglass/core';

/**
 * Encrypts values at rest. `context` names where a value is stored, so it cannot be decrypted anywhere else.
 */
export interface ValueCipher {
  /** Only on the controller. Resolves once every machine can decrypt the value. */
  readonly encrypt: (value: string, context: string) => Promise<Result<Uint8Array<ArrayBuffer>>>;
  readonly decrypt: (encrypted: Uint8Array, context: string) => Promise<Result<string>>;
}
