/** The benches whose figures docs/results/performance.md quotes, in the order of the page. */
import { shortened, WARM_UP_CALLS } from '../harness/warm-up.ts';
import { measureChats } from '../measurements/chats.ts';
import { measureClass } from '../measurements/class.ts';
import { measureCluster } from '../measurements/cluster.ts';
import { measureCounter } from '../measurements/counter.ts';
import { measureQuotedNeighbours } from '../measurements/neighbours.ts';
import { measureOrders } from '../measurements/orders.ts';
import { measureQuotedOverload } from '../measurements/overload.ts';
import { measurePython } from '../measurements/python.ts';
import { measureQuotedRatios } from '../measurements/ratios.ts';
import { measureRelay } from '../measurements/relay.ts';
import { measureQuotedSpaces } from '../measurements/spaces.ts';
import { measureWatches } from '../measurements/watches.ts';
import { measureQuotedMetadata } from './metadata.ts';
import {
  chatsText,
  classText,
  clusterText,
  counterText,
  metadataText,
  neighboursText,
  ordersText,
  overloadText,
  pythonText,
  ratiosText,
  relayText,
  spacesText,
  watchesText,
} from './texts.ts';

export interface PagePart {
  /** The word on the command line, and in the marks of the page. */
  readonly name: string;
  /** Resolves to plain JSON. A quick run may take shorter warm-ups and fewer measurements. */
  readonly measure: (quick: boolean) => Promise<unknown>;
  readonly paragraphsOf: (figures: unknown) => readonly string[];
}

const part = <Figures>(
  name: string,
  measure: (quick: boolean) => Promise<Figures>,
  paragraphsOf: (figures: Figures) => readonly string[],
): PagePart => ({
  name,
  measure,
  // oxlint-disable-next-line typescript/no-unsafe-type-assertion -- the JSON of what `measure` returned
  paragraphsOf: (figures) => paragraphsOf(figures as Figures),
});

const clusterOptions = (quick: boolean): string[] => [
  `--rounds=${quick ? 1 : 4}`,
  '--seconds=0.7',
  `--warm-up-calls=${shortened(WARM_UP_CALLS.heavy, quick)}`,
  '--no-snapshot',
];

const counterOptions = (quick: boolean): string[] => [
  `--rounds=${quick ? 1 : 5}`,
  `--warm-up=${shortened(WARM_UP_CALLS.small / 2, quick)}`,
];

export const pageParts: readonly PagePart[] = [
  part('ratios', measureQuotedRatios, ratiosText),
  part('counter', (quick) => measureCounter(counterOptions(quick)), counterText),
  part('neighbours', measureQuotedNeighbours, neighboursText),
  part('overload', measureQuotedOverload, overloadText),
  part('metadata', measureQuotedMetadata, metadataText),
  part('cluster', (quick) => measureCluster(clusterOptions(quick)), clusterText),
  part('spaces', measureQuotedSpaces, spacesText),
  part('python', measurePython, pythonText),
  part('relay', measureRelay, relayText),
  part('chats', (quick) => measureChats(quick ? ['--warm-up=1', '--bursts=1'] : []), chatsText),
  part('orders', (quick) => measureOrders(quick ? ['--bursts=1'] : []), ordersText),
  part('watches', measureWatches, watchesText),
  part('class', (quick) => measureClass(['--minutes', quick ? '10' : '30']), classText),
];
