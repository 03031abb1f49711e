/**
 * Random numbers. Fork a stream for each use, so that an extra draw in one place does not change the numbers
 * drawn elsewhere.
 */
export interface Random {
  /** Uniform in [0, 1). */
  readonly next: () => number;
  readonly fork: (label: string) => Random;
}
