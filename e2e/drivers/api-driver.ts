/** The steps of a test against the API. Tests of refusals and of HTTP itself use `http`. */
import * as sdk from '@stormglass/client';
import { ApiSteps } from '../../tools/bench/harness/api-steps.ts';
import { Barrier } from '../../tools/bench/harness/barrier.ts';
import { RawHttp, type StreamEvent } from './raw-http.ts';

export class ApiDriver extends ApiSteps {
  readonly url: string;
  readonly http: RawHttp;
  readonly #barrier: Barrier;

  /** @param space applies to the steps, not to `http` */
  constructor(url: string, space?: string) {
    super(sdk.readingReferences(sdk.createClient({ url, space })));
    this.url = url;
    this.http = new RawHttp(url);
    this.#barrier = new Barrier((path) => this.http.get(path), space);
  }

  /**
   * Resolves when the runs have ended or are suspended, and traces and history have all their events. Call it
   * between invoking and looking. Without ids it means every run since this driver was made.
   */
  settled(...ids: readonly string[]): Promise<void> {
    return this.#barrier.settled(ids);
  }

  /** All events of a run that has ended or is suspended; those so far of a run in progress. */
  trace(id: string): Promise<readonly StreamEvent[]> {
    return this.#barrier.trace(id);
  }

  /** Waits for the run's first event with these fields, such as the cause of a fault or of a write. */
  event(id: string, fields: Partial<StreamEvent>): Promise<StreamEvent> {
    return this.#barrier.event(id, fields);
  }
}
