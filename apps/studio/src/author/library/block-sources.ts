/**
 * The code of the blocks, as a function stores it and a user reads it. block-sources.test.ts builds
 * built-blocks.json from the files in `block-code`.
 */
import type { BlockCode } from '../../base/document/block-versions.ts';
import type { CodeBlockId } from '../../base/picture/block-look.ts';
import built from './built-blocks.json' with { type: 'json' };

export const sourceOfCode = (code: BlockCode): string => built[code].join('\n');

export const SOURCES: Readonly<Record<CodeBlockId, string>> = {
  get: sourceOfCode('get'),
  put: sourceOfCode('put'),
  add: sourceOfCode('add'),
  request: sourceOfCode('request'),
  receive: sourceOfCode('receive'),
};

/** A node changes to one of these with its first field. Until then its code is a line or two. */
export const SOURCES_WITH_FIELDS: Readonly<Partial<Record<CodeBlockId, string>>> = {
  get: sourceOfCode('get-by-fields'),
  put: sourceOfCode('put-by-fields'),
  request: SOURCES.request,
};
