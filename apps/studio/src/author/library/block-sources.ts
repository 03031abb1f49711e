/**
 * The code of the blocks, as a function stores it and a user reads it. block-sources.test.ts builds
 * built-blocks.json from the typed source in `base/blocks`.
 */
import type { BlockCode } from '../../base/document/block-versions.ts';
import built from './built-blocks.json' with { type: 'json' };

export const sourceOfCode = (code: BlockCode): string => built[code].join('\n');
