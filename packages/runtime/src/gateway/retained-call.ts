/**
 * Retains the request records of a synchronous call that a duplicate request may turn into an accepted run.
 * Records of synchronous calls are not saved, so they are kept here for the run that continues after the
 * call's timeout.
 */
import type { ResponseKeeper, ResponseRecord } from '../ports/fetch-service.ts';

export class RetainedCall {
  readonly records: ResponseRecord[] = [];
  /** Part of the call's response has been sent, so the call cannot run again. */
  hasStreamed = false;

  /** Wraps the keeper so that this object also receives a copy of each record. */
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
