/**
 * Makes a Python function into one whose call runs only the module's top level, for the load check.
 */
import type { FunctionDefinition } from '@stormglass/core';

const EXPORT_NAME = '_stormglass_loaded';

/** The author's lines keep their numbers. */
export const withEmptyCall = (definition: FunctionDefinition): FunctionDefinition => ({
  ...definition,
  source: `${definition.source}\n\ndef ${EXPORT_NAME}(*args, **kwargs): pass\n`,
  entry: { exportName: EXPORT_NAME },
});
