/**
 * The controller's side of the repeat guard (docs/internals/runs.md#accounting). It reads a segment's records
 * at a checkpoint, or at an end that no scheduler has reported.
 */
import type { InvocationId } from '@stormglass/core';
import {
  attemptTagOf,
  type InvocationAnswer,
  KeyedRequests,
  marksOfFindings,
  NO_KEYED_REQUESTS,
  RequestAccount,
  type RequestMark,
  textOfMark,
  type ResponseRecord,
} from '@stormglass/runtime';
import type { ControlCluster } from '../ports/cluster.ts';
import { boundsOf } from '../service/space-bounds.ts';
import type { Marked } from './concerns.ts';

export type End = Pick<InvocationAnswer, 'attempts' | 'tryNumber' | 'checkpoint' | 'receipts'> & {
  readonly hasFailed: boolean;
};

type Line = NonNullable<ReturnType<typeof marksOfFindings>[number]['line']>;

export class KeyedAccount {
  readonly #account: RequestAccount;
  readonly #end: End;

  /** @param earlier the serialized keyed requests that the segment started with */
  constructor(
    { client, space }: Pick<ControlCluster, 'client' | 'space'>,
    earlier: string | undefined,
    records: readonly ResponseRecord[],
    end: End,
  ) {
    const { attempts, tryNumber, checkpoint, hasFailed, receipts } = end;
    const requests = new KeyedRequests(earlier);
    requests.noteSaved(records);
    this.#end = end;
    this.#account = new RequestAccount(
      requests,
      { attempt: attemptTagOf(tryNumber, attempts), checkpoint, hasFailed, receipts },
      (host) => client.outbound.isHarmless(space, host),
    );
  }

  /** The serialized keyed requests for the next segment or a retry; `undefined` if none are left. */
  text(): string | undefined {
    const text = this.#account.textAfter();
    return text === NO_KEYED_REQUESTS ? undefined : text;
  }

  /** The marks that a scheduler would give this end, and their lines for the log. */
  marks(): { readonly marked: Marked; readonly lines: readonly Line[] } {
    const { mismatches, unaccounted, withdrawn } = this.#account.findings();
    const { hasFailed, checkpoint } = this.#end;
    const own = { mismatches, unaccounted: hasFailed ? [] : unaccounted };
    const all = marksOfFindings(own, checkpoint !== undefined);
    return {
      marked: {
        ...(all.length > 0 && { marks: all.map(({ mark }) => mark) }),
        ...(withdrawn.length > 0 && { withdrawn }),
      },
      lines: all.flatMap(({ line }) => line ?? []),
    };
  }

  /** The marks for unaccounted requests, as in `InvocationAnswer.openMarks`. */
  openMarks(): RequestMark[] {
    const { unaccounted } = this.#account.findings();
    return marksOfFindings({ mismatches: [], unaccounted }, false).map(({ mark }) => mark);
  }
}

/** Writes into the log of a segment, in place of its scheduler. */
export function logLines(
  cluster: ControlCluster,
  invocation: InvocationId,
  { attempts, workers: [worker = ''] = [] }: Pick<InvocationAnswer, 'attempts' | 'workers'>,
  lines: readonly Line[],
): void {
  const space = boundsOf(cluster) && cluster.space;
  const attempt = Math.max(1, attempts);
  for (const line of lines)
    cluster.emit({ kind: 'log', space, invocation, attempt, worker, ...line });
}

export const lineOfMark = (mark: RequestMark): Line => ({
  level: 'warn',
  node: mark.node,
  text: textOfMark(mark),
  repeatedRequest: { host: mark.host },
});
