/** Knows the code of every block that the studio has ever stored, by its fingerprint. Pure. */
import { hashOfText } from '@stormglass/core';
import current from './current-fingerprints.json' with { type: 'json' };
import { FORM_FUNCTIONS, isBlock, type StoredBlock } from './forms.ts';

/** The name of the stored code of a block with a form. */
export const codeOfBlock = (block: StoredBlock) => `form-${block}` as const;

/** The names of all stored code. Its form may only gain members. */
export const BLOCK_CODES = [
  'checked-receive',
  ...Object.keys(FORM_FUNCTIONS).filter(isBlock).map(codeOfBlock),
] as const;

export type BlockCode = (typeof BLOCK_CODES)[number];

/** The code that DAGs may have stored, newest first. An entry stays for ever. */
const STORED: Readonly<Partial<Record<BlockCode, readonly string[]>>> = {
  'checked-receive': ['1kk1fsak5y', 'ky8tbwugx', '24qatpo11t'],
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
      CURRENT[candidate] === fingerprint || STORED[candidate]?.includes(fingerprint) === true,
  );
  return code && { code, isCurrent: CURRENT[code] === fingerprint };
}
