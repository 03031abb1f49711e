/**
 * The examples that come with the server.
 */
import type { Example, ExampleInstalled } from '@stormglass/contract';
import { oneAtATime, type Result } from '@stormglass/core';
import type { FunctionAnalyzer } from '../catalog/function-analyzer.ts';
import { composition } from './composition/composition.ts';
import type { ExampleDefinition } from './example-definition.ts';
import { gossip } from './gossip/gossip.ts';
import { installExample, type Destination } from './install-example.ts';
import { likes } from './likes/likes.ts';
import { retwis } from './retwis/retwis.ts';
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
  weather,
  timeline,
  likes,
  retwis,
  gossip,
];

export function makeExampleCatalog(
  destination: Destination,
  analyze: FunctionAnalyzer,
): ExampleCatalog {
  // Installs are serialized, so that concurrent requests for one example create one copy.
  const inTurn = oneAtATime();
  return {
    list: definitions.map(({ id, title, summary, dag, arguments: args, consistency, body }) => ({
      id,
      title,
      summary,
      dag,
      arguments: args,
      graph: { nodes: body.nodes, edges: body.edges ?? [], layout: body.layout },
      ...(consistency === undefined ? {} : { consistency }),
    })),
    install: (id, restoresKeys) => {
      const definition = definitions.find((candidate) => candidate.id === id);
      if (definition === undefined) return Promise.resolve(undefined);
      return inTurn(() => installExample(destination, analyze, definition, restoresKeys));
    },
  };
}
