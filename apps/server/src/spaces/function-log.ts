/**
 * Writes the log lines and the failures of functions to the server's log, for `FUNCTION_LOG`
 * (docs/operating/monitoring.md). It reads only events and records that are already masked.
 */
import { entriesOf, type LogEntry, RUN_LINE, type RuntimeEvent } from '@stormglass/contract';
import { type InvocationRecord, isTrial } from '@stormglass/control';
import type { Logger } from 'pino';

export type FunctionLogSetting = 'failures' | 'all';

export class FunctionLog {
  readonly #logger: Logger;
  readonly #hasLines: boolean;

  constructor(logger: Logger, setting: FunctionLogSetting) {
    // The setting asks for these lines, so `LOG_LEVEL` does not filter them.
    this.#logger = logger.child({}, { level: 'debug' });
    this.#hasLines = setting === 'all';
  }

  onEvent(entry: LogEntry): void {
    const { kind } = entry;
    // Expanding every run line would cost more than the runs do.
    const mayHaveFailure =
      (kind === RUN_LINE || kind === 'function.finished') && entry.rawText().includes('"failed"');
    if (!mayHaveFailure && !(kind === 'log' && this.#hasLines)) return;
    for (const part of entriesOf(entry)) this.#write(part.event());
  }

  /** Unlike events, the record of a run exists even if the run is not traced. */
  onSettled(record: InvocationRecord): void {
    const { id, answer, program, trigger, isDuplicate } = record;
    if (answer?.failure === undefined || answer.failure.type === 'cancelled' || isDuplicate) return;
    const { type, detail, node, function: failed } = answer.failure;
    this.#logger.error(
      {
        run: id,
        [program.kind]: program.name,
        ...(failed !== undefined && { function: failed }),
        node,
        trigger,
        ...(isTrial(record) && { isTrial: true }),
        failure: { type, detail },
      },
      'run failed',
    );
  }

  #write(event: RuntimeEvent): void {
    if (event.kind === 'log') {
      const { invocation: run, attempt, node, level, text } = event;
      // The text is a field of its own, so that no function can imitate a line of the server.
      this.#logger[level]({ run, attempt, node, text }, 'function log');
    } else if (event.kind === 'function.finished' && event.status === 'failed') {
      const { invocation: run, attempt, node, retry, error } = event;
      const fields = { run, attempt, node, function: event.function, retry, error };
      this.#logger.warn(fields, 'call failed');
    }
  }
}
