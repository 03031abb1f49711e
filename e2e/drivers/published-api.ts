/**
 * The operations that a running server publishes in its OpenAPI document, with their answers' schemas.
 */
import { Ajv2020 } from 'ajv/dist/2020.js';

interface Published {
  readonly parameters?: readonly { readonly name: string; readonly in: string }[];
  readonly requestBody?: object;
  readonly responses: Readonly<
    Record<string, { readonly content?: Readonly<Record<string, object>> }>
  >;
}

export interface Operation extends Published {
  readonly method: string;
  readonly path: string;
  /** Why an answer does not fit the document; `undefined` where it does. */
  readonly schemaError: (status: number, mediaType: string, body: unknown) => string | undefined;
}

const pointerTo = (...steps: readonly string[]): string =>
  steps.map((step) => `/${encodeURIComponent(step.replaceAll('/', '~1'))}`).join('');

export async function publishedOperations(
  url: string,
  headers: HeadersInit = {},
): Promise<readonly Operation[]> {
  const document: { paths: Record<string, Record<string, Published>> } = await (
    await fetch(`${url}/openapi.json`, { headers })
  ).json();
  const ajv = new Ajv2020({ strict: false }).addSchema(document, 'api');
  const operationOf = (path: string, method: string, published: Published): Operation => ({
    ...published,
    method: method.toUpperCase(),
    path,
    schemaError: (status, mediaType, body) => {
      const name = status in published.responses ? String(status) : 'default';
      if (published.responses[name]?.content?.[mediaType] === undefined) {
        return `${status} as ${mediaType} is not in the document`;
      }
      const pointer = pointerTo(
        'paths',
        path,
        method,
        'responses',
        name,
        'content',
        mediaType,
        'schema',
      );
      return ajv.validate(`api#${pointer}`, body)
        ? undefined
        : JSON.stringify(ajv.errors).slice(0, 500);
    },
  });
  return Object.entries(document.paths).flatMap(([path, methods]) =>
    Object.entries(methods).map(([method, published]) => operationOf(path, method, published)),
  );
}
