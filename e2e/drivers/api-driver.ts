/** The steps of a test against the API. Tests of refusals and of HTTP itself use `http`. */
import * as sdk from '@stormglass/client';
import { ApiSteps } from '../../tools/bench/harness/api-steps.ts';
import { RawHttp, type StreamEvent } from './raw-http.ts';

export class ApiDriver extends ApiSteps {
  readonly url: string;
  readonly http: RawHttp;

  /** @param space applies to the steps, not to `http` */
  constructor(url: string, space?: string) {
    super(sdk.createClient({ url, space }));
    this.url = url;
    this.http = new RawHttp(url);
  }

  async trace(id: string) {
    return (await sdk.unwrap(sdk.getTrace(this.client, id))).events as readonly StreamEvent[];
  }
}
