/**
 * The HTTP front end that the contestants share: Fastify on loopback, with the request and response
 * shapes of Stormglass.
 */
import Fastify from 'fastify';

const COMPOSITION = '/api/v1/dags/composition/invocations';

type Result = number | Promise<number>;

/** `handle` receives the `arguments` of the request body. */
export interface Route<Arguments, Answer = Result> {
  readonly path: string;
  readonly handle: (args: Arguments) => Answer;
}

const schema = {
  body: { type: 'object' },
  response: { 200: { type: 'object', properties: { result: { type: 'number' } } } },
};

const answer = (result: Result): { result: number } | Promise<{ result: number }> =>
  typeof result === 'number' ? { result } : result.then((value) => ({ result: value }));

export const app = Fastify();
app.get('/readyz', () => 'ready');

export function addRoute<Arguments>({ path, handle }: Route<Arguments>): void {
  app.post<{ Body: { arguments: Arguments } }>(path, { schema }, ({ body }) =>
    answer(handle(body.arguments)),
  );
}

/** Adds a route whose result is any JSON. Without a `session`, the client would take the run for suspended. */
export function addJsonRoute<Arguments>({ path, handle }: Route<Arguments, unknown>): void {
  app.post<{ Body: { arguments: Arguments } }>(path, ({ body }) =>
    Promise.resolve(handle(body.arguments)).then((result) => ({ result, session: '' })),
  );
}

/** Adds the route for f(g(x)). */
export const addComposition = (handle: (x: number) => Result): void =>
  addRoute<{ increment: { x: number } }>({
    path: COMPOSITION,
    handle: ({ increment }) => handle(increment.x),
  });

/** @param end cleans up before the process exits */
export async function listen(end: () => Promise<unknown> = async () => undefined): Promise<void> {
  const stop = (): void => {
    void end().finally(() => process.exit(0));
  };
  process.once('SIGTERM', stop).once('disconnect', stop);
  await app.listen({ host: '127.0.0.1', port: Number(process.env['PORT'] ?? 0) });
}
