/** Made by `measured-reads.config.ts`. Each list has a median in milliseconds for each number of `reads`. */
declare module 'virtual:measured-reads' {
  export const measured: {
    readonly cores: string;
    readonly reads: readonly number[];
    /** A Redis behind a delay, and one on the same computer, each with the time of one trip to it. */
    readonly farMs: number;
    readonly far: readonly number[];
    readonly nearMs: number;
    readonly near: readonly number[];
    readonly warm: readonly number[];
  } | null;
}
