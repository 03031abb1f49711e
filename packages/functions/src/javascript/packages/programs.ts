/**
 * The port through which a build starts other programs.
 */
import type { Readable } from 'node:stream';

export type ProgramEnd =
  /** `code` is `null` after a signal. */
  | {
      readonly status: 'ended';
      readonly code: number | null;
      readonly signal?: string;
      readonly output: string;
      readonly errors: string;
    }
  | { readonly status: 'time-limit' }
  | { readonly status: 'not-started'; readonly reason: string };

/** Runs a program to its end, and never rejects. */
export type RunProgram = (
  command: readonly string[],
  options: {
    readonly environment: NodeJS.ProcessEnv;
    readonly folder: string;
    readonly timeLimitMs: number;
  },
) => Promise<ProgramEnd>;

export interface JailedRun {
  readonly input: string | Readable;
  /** Gets each whole line of the output, which is then not collected. Each restarts the time limit. */
  readonly onLine?: (line: string) => void;
  readonly environment: Readonly<Record<string, string>>;
  /** The folders that it may read beside the server's code. */
  readonly readPaths: readonly string[];
  readonly timeLimitMs: number;
}

/** Runs programs that handle users' code, jailed like a worker. */
export interface NodeInJail {
  /** The folders of the server's code, which every such program may read. */
  readonly codePaths: readonly string[];
  /** @param args of Node, with the entry last */
  run(args: readonly string[], options: JailedRun): Promise<ProgramEnd>;
}
