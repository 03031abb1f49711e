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

/** The code of the releases, newest first. An entry stays for ever. Unreleased code needs none. */
const RELEASED: Readonly<Partial<Record<BlockCode, readonly string[]>>> = {
  get: ['2mdkz4cnv3'],
  'get-by-fields': ['1wtju69hmi', 'mkphbt4ev'],
  put: ['2m2x7yey84'],
  'put-by-fields': ['35qlxb7uw', '2mn6hh84ms'],
  add: ['2e8rbxm3hx', '2qo421nlt2'],
  request: ['129d2tq11q', '5y109t5bg', '23azo9wws0'],
  'plain-request': ['1845x3ofoo', '25ocbyzuxa', '1yneoootr6'],
  receive: ['24qatpo11t'],
  'checked-receive': ['1kk1fsak5y', 'ky8tbwugx'],
  'form-get': ['2q8q4d7lnf', '1a6i1qwnr8'],
  'form-put': ['jsdruzl1b', '2qeo60xff2'],
  'form-merge': ['14izq0q7w8'],
  'form-delete': ['19fh7yhfsi'],
  'form-find': ['2mwvkiqc70'],
  'form-add': ['1nv57d808p', 'x1kmlt6z4'],
  'form-make': ['2q63qc1qga', 'u9e9hjf8i'],
  'form-request': ['1grnzagbz5', '1jf9wakeai'],
  'form-if': ['1s56q94jxj', 'vbo503nz3'],
  'form-each': ['1q48dtsd0m', '24mfvoiveh'],
  'form-row': ['187r4lfvgf', '147nbfbi4'],
  'form-count': ['4t4bpekqu', 'f2yca1tb0'],
  'form-respond': ['23ux7craf1', '1pennrcahj'],
  'form-resume': ['1mba28zjtd', '2g6h0s3zf6'],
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
