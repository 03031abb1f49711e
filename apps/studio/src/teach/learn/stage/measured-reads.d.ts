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

  export interface Latency {
    readonly name: string;
    readonly medianMs: number;
    /** Absent if there were too few calls. */
    readonly p99Ms?: number;
  }

  export interface CompositionFigures {
    readonly cores: string;
    readonly measured: readonly Latency[];
    readonly published: readonly Latency[];
    /** Where the published figures come from, in one line. */
    readonly source: string;
  }

  export const composition: CompositionFigures | null;
}
