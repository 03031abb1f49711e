/** Knows the code of every block that a release has stored, by its fingerprint. Pure. */
import { hashOfText } from '@stormglass/core';
import current from './current-fingerprints.json' with { type: 'json' };
import { FORM_FUNCTIONS, isBlock, type StoredBlock } from './forms.ts';

/** The name of the stored code of a block with a form. */
export const codeOfBlock = (block: StoredBlock) => `form-${block}` as const;

/** The names of all stored code. Each keeps its ports in all releases. */
export const BLOCK_CODES = [
  'get',
  'get-by-fields',
  'put',
  'put-by-fields',
  'add',
  'request',
  'plain-request',
  'receive',
  'checked-receive',
  ...Object.keys(FORM_FUNCTIONS).filter(isBlock).map(codeOfBlock),
] as const;

export type BlockCode = (typeof BLOCK_CODES)[number];

/** The code of the releases, newest first. An entry stays for ever. A new block needs none. */
const RELEASED: Readonly<Partial<Record<BlockCode, readonly string[]>>> = {
  get: ['2mdkz4cnv3'],
  'get-by-fields': ['1wtju69hmi', 'mkphbt4ev'],
  put: ['2m2x7yey84'],
  'put-by-fields': ['35qlxb7uw', '2mn6hh84ms'],
  add: ['2e8rbxm3hx', '2qo421nlt2'],
  request: ['5y109t5bg', '23azo9wws0'],
  'plain-request': ['25ocbyzuxa', '1yneoootr6'],
  receive: ['24qatpo11t'],
  'checked-receive': ['ky8tbwugx'],
  'form-get': ['1a6i1qwnr8'],
  'form-put': ['2qeo60xff2'],
  'form-add': ['x1kmlt6z4'],
  'form-make': ['u9e9hjf8i'],
  'form-request': ['1jf9wakeai'],
  'form-if': ['vbo503nz3'],
  'form-each': ['24mfvoiveh'],
  'form-row': ['147nbfbi4'],
  'form-count': ['f2yca1tb0'],
  'form-respond': ['1pennrcahj'],
  'form-resume': ['2g6h0s3zf6'],
  'form-parts': ['gt8bqh3cw'],
};

/** `library/block-sources.test.ts` writes that file. */
const CURRENT: Readonly<Partial<Record<BlockCode, string>>> = current;

/** A checkout on Windows changes the line ends of a pulled folder. */
export const fingerprintOf = (source: string): string =>
  hashOfText(source.replaceAll('\r\n', '\n').trim()).toString(36);

export interface KnownBlock {
  readonly code: BlockCode;
  readonly isCurrent: boolean;
}

/** `undefined` for code that a user has written or changed. */
export function blockOfSource(source: string): KnownBlock | undefined {
  const fingerprint = fingerprintOf(source);
  const code = BLOCK_CODES.find(
    (candidate) =>
      CURRENT[candidate] === fingerprint || RELEASED[candidate]?.includes(fingerprint) === true,
  );
  return code && { code, isCurrent: CURRENT[code] === fingerprint };
}
