/**
 * The requests of a synchronous call that an equal request may turn into an accepted run. No keeper saves
 * those of a call, so they stay here, for the run that continues after the call's timeout.
 */
import type { ResponseKeeper, ResponseRecord } from '../ports/fetch-service.ts';

export class RetainedCall {
  readonly records: ResponseRecord[] = [];
  /** A part of its response has left, so it cannot run again. */
  hasStreamed = false;

  /** The keeper, with a copy of each record for this call. */
  tap(keeper: ResponseKeeper): ResponseKeeper {
    return {
      load: (invocation) => keeper.load(invocation),
      loadParts: (segment, parts) => keeper.loadParts(segment, parts),
      archive: (...response) => keeper.archive(...response),
      archiveRequest: (...request) => keeper.archiveRequest(...request),
      save: (invocation, record) => {
        this.records.push(record);
        return keeper.save(invocation, record);
      },
      saveIntent: (invocation, record) => {
        this.records.push(record);
        return keeper.saveIntent(invocation, record);
      },
    };
  }
}
