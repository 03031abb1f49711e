/** Knows the code of every block that a release has stored, by its fingerprint. Pure. */
import { hashOfText } from '@stormglass/core';
import type { CodeBlockId } from './block-functions.ts';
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

interface Versions {
  readonly block: CodeBlockId | StoredBlock;
  /** Today's comes first. Those of releases stay for ever. */
  readonly fingerprints: readonly string[];
}

const VERSIONS: Readonly<Record<BlockCode, Versions>> = {
  get: { block: 'get', fingerprints: ['2mdkz4cnv3'] },
  'get-by-fields': { block: 'get', fingerprints: ['1wtju69hmi', 'mkphbt4ev'] },
  put: { block: 'put', fingerprints: ['2m2x7yey84'] },
  'put-by-fields': { block: 'put', fingerprints: ['35qlxb7uw', '2mn6hh84ms'] },
  add: { block: 'add', fingerprints: ['2e8rbxm3hx', '2qo421nlt2'] },
  request: { block: 'request', fingerprints: ['5y109t5bg', '23azo9wws0'] },
  'plain-request': { block: 'request', fingerprints: ['25ocbyzuxa', '1yneoootr6'] },
  receive: { block: 'receive', fingerprints: ['24qatpo11t'] },
  'checked-receive': { block: 'receive', fingerprints: ['ky8tbwugx'] },
  'form-get': { block: 'get', fingerprints: ['1a6i1qwnr8'] },
  'form-put': { block: 'put', fingerprints: ['2qeo60xff2'] },
  'form-add': { block: 'add', fingerprints: ['x1kmlt6z4'] },
  'form-make': { block: 'make', fingerprints: ['u9e9hjf8i'] },
  'form-request': { block: 'request', fingerprints: ['1jf9wakeai'] },
  'form-if': { block: 'if', fingerprints: ['vbo503nz3'] },
  'form-each': { block: 'each', fingerprints: ['24mfvoiveh'] },
  'form-row': { block: 'row', fingerprints: ['147nbfbi4'] },
  'form-count': { block: 'count', fingerprints: ['f2yca1tb0'] },
  'form-respond': { block: 'respond', fingerprints: ['1pennrcahj'] },
  'form-resume': { block: 'resume', fingerprints: ['2g6h0s3zf6'] },
  'form-parts': { block: 'parts', fingerprints: ['gt8bqh3cw'] },
};

/** A checkout on Windows changes the line ends of a pulled folder. */
export const fingerprintOf = (source: string): string =>
  hashOfText(source.replaceAll('\r\n', '\n').trim()).toString(36);

export interface KnownBlock {
  readonly block: CodeBlockId | StoredBlock;
  readonly code: BlockCode;
  readonly isCurrent: boolean;
}

/** `undefined` for code that a user has written or changed. */
export function blockOfSource(source: string): KnownBlock | undefined {
  const fingerprint = fingerprintOf(source);
  const code = BLOCK_CODES.find((candidate) =>
    VERSIONS[candidate].fingerprints.includes(fingerprint),
  );
  if (code === undefined) return undefined;
  const { block, fingerprints } = VERSIONS[code];
  return { block, code, isCurrent: fingerprints[0] === fingerprint };
}
