/**
 * The examples that come with the server.
 */
import { dagBody, type DagBody, type Example, type ExampleInstalled } from '@stormglass/contract';
import { oneAtATime, type Result } from '@stormglass/core';
import type { FunctionAnalyzer } from '../../adapters/functions/function-analyzer.ts';
import { composition } from './composition/composition.ts';
import type { ExampleDefinition } from './example-definition.ts';
import { keyPrefixOf } from './example-sources.ts';
import { gossip } from './gossip/gossip.ts';
import { installExample, type Destination } from './install-example.ts';
import { likes } from './likes/likes.ts';
import { order } from './order/order.ts';
import { retwis } from './retwis/retwis.ts';
import { shop } from './shop/shop.ts';
import { timeline } from './timeline/timeline.ts';
import { weather } from './weather/weather.ts';

export interface ExampleCatalog {
  /** Easiest first. */
  readonly list: readonly Example[];
  /** `undefined` when there is no such example. */
  readonly install: (
    id: string,
    restoresKeys: boolean,
  ) => Promise<Result<ExampleInstalled> | undefined>;
}

const definitions: readonly ExampleDefinition[] = [
  composition,
  shop,
  order,
  weather,
  timeline,
  likes,
  retwis,
  gossip,
];

/** The id of the example that delivered this function, while its code is unchanged. */
export const exampleOfFunction = (installed: {
  readonly name: string;
  readonly source: string;
}): string | undefined =>
  definitions.find((example) => keyPrefixOf(example, installed) !== undefined)?.id;

function pictureOf(body: DagBody): NonNullable<Example['graph']> {
  const { nodes, edges, layout } = dagBody.parse(body);
  return { nodes, edges, layout };
}

export function makeExampleCatalog(
  destination: Destination,
  analyze: FunctionAnalyzer,
): ExampleCatalog {
  // Installs are serialized, so that concurrent requests for one example create one copy.
  const inTurn = oneAtATime();
  return {
    list: definitions.map(
      ({ id, title, summary, dag, arguments: args, traffic, consistency, body }) => ({
        id,
        title,
        summary,
        dag,
        arguments: args,
        traffic,
        graph: pictureOf(body),
        ...(consistency === undefined ? {} : { consistency }),
      }),
    ),
    install: (id, restoresKeys) => {
      const definition = definitions.find((candidate) => candidate.id === id);
      if (definition === undefined) return Promise.resolve(undefined);
      return inTurn(() => installExample(destination, analyze, definition, restoresKeys));
    },
  };
}
