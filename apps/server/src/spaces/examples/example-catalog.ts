/**
 * The examples that come with the server.
 */
import { dagBody, type DagBody, type Example, type ExampleInstalled } from '@stormglass/contract';
import { oneAtATime, type Result } from '@stormglass/core';
import { composition } from './composition/composition.ts';
import { election } from './election/election.ts';
import { type ExampleDefinition, isPython } from './example-definition.ts';
import { keyPrefixOf } from './example-sources.ts';
import { gossip } from './gossip/gossip.ts';
import { installExample, type Destination, type Drafters } from './install-example.ts';
import { likes } from './likes/likes.ts';
import { order } from './order/order.ts';
import { retwis } from './retwis/retwis.ts';
import { shop } from './shop/shop.ts';
import { timeline } from './timeline/timeline.ts';
import { weather } from './weather/weather.ts';

export interface ExampleCatalog {
  /** Easiest first. */
  readonly list: readonly Example[];
  /** Those that can run in this space. */
  readonly offered: () => Promise<readonly Example[]>;
  /** `undefined` when there is no such example. */
  readonly install: (
    id: string,
    restoresKeys: boolean,
    actor?: string,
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
  election,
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

const list: readonly Example[] = definitions.map(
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
);

const inPython = new Set(definitions.filter(isPython).map(({ id }) => id));

export function makeExampleCatalog(
  destination: Destination,
  drafters: Drafters,
  runsPython: () => Promise<boolean>,
): ExampleCatalog {
  // Installs are serialized, so that concurrent requests for one example create one copy.
  const inTurn = oneAtATime();
  return {
    list,
    offered: async () => ((await runsPython()) ? list : list.filter(({ id }) => !inPython.has(id))),
    install: (id, restoresKeys, actor) => {
      const definition = definitions.find((candidate) => candidate.id === id);
      if (definition === undefined) return Promise.resolve(undefined);
      return inTurn(() =>
        installExample({ ...destination, actor }, drafters, definition, restoresKeys),
      );
    },
  };
}
