/**
 * The way from a single server's two ports to its app, and its gentle stop: it takes no new work, and lets
 * the work in progress end.
 */
import type { RequestListener } from 'node:http';
import type { Cluster } from '../adapters/cluster/cluster.ts';
import type { EndpointsPort } from '../api/endpoints/endpoints-port.ts';
import { isRead } from '../api/forwarding/destination.ts';
import { FINISH_MS_MAX, Unanswered, until } from '../api/forwarding/unanswered.ts';
import { writeProblem } from '../http/answer.ts';
import { problemFor } from '../http/problem-document.ts';
import type { Front } from './serve.ts';

const STOPPING = 'The server is stopping. This request had no effect; try again in a moment.';

export const soleFront = ({ machines, client }: Cluster, endpoints: EndpointsPort): Front => ({
  settings: { endpoints },
  open: async (app) => {
    const unanswered = new Unanswered();
    /** @param servesReads whether a read is known to start no run */
    const admitting =
      (route: RequestListener, servesReads: boolean): RequestListener =>
      (request, response) => {
        if (!machines.isStopping()) {
          unanswered.add(request, response);
          return route(request, response);
        }
        response.setHeader('connection', 'close');
        if (servesReads && isRead(request)) route(request, response);
        else writeProblem(response, problemFor('unavailable', STOPPING));
      };
    endpoints.serve(admitting(app.endpoints.route, false));
    return {
      route: admitting((request, response) => app.routing(request, response), true),
      finish: async () => {
        const deadlineMs = performance.now() + FINISH_MS_MAX;
        machines.stop();
        app.endpoints.watches.stop();
        await app.closeLiveStreams();
        // A request that was taken just before may not have begun its run yet.
        const isDone = (): boolean => client.unansweredInvocations + unanswered.changes.size === 0;
        await until(isDone, deadlineMs);
        await unanswered.whenOver(deadlineMs);
      },
      close: () => {
        app.endpoints.watches.stop();
        endpoints.close();
        return app.close();
      },
    };
  },
});
