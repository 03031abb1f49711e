/**
 * The tests of the last release that this one fails on purpose. Each quotes the words with which
 * docs/operating/upgrading.md tells users of the change. Empty the list when `last-release.ts` names a newer
 * release.
 */
export interface KnownChange {
  /** The spec's name, without its folder. */
  readonly file: string;
  /** The beginning of the test's title. */
  readonly title: string;
  /** The message of its failure. Any other failure of that test is a break. */
  readonly failure: RegExp;
  readonly documented: string;
}

export const KNOWN_CHANGES: readonly KnownChange[] = [
  {
    file: 'saving.ts',
    title: 'a function that Python invokes is in use',
    failure: /received value must be a non-null object/u,
    documented: '`DELETE` and `rollback` delete it',
  },
];
