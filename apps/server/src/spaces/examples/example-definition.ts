/**
 * An example before it is installed: its DAG, how to run it, and what has to be in the store first.
 */
import type { DagBody, Example } from '@stormglass/contract';
import type { Key } from '@stormglass/core';

export interface ExampleDefinition extends Example {
  /** Files of one language in the example's folder. Each names its function, in camel case. */
  readonly functionFiles: readonly string[];
  readonly body: DagBody;
  /** By name, each after its own sub-DAGs. */
  readonly subDags?: Readonly<Record<string, DagBody>>;
  /** The beginnings of all keys that the example reads or writes, such as `user:`. */
  readonly keyFamilies: readonly string[];
  /** Keys that the DAG reads. */
  readonly entries: () => Promise<readonly (readonly [Key, unknown])[]>;
  /** A counter that the DAG adds to. It gets as many of its `replicas` as the server and the space allow. */
  readonly counter?: { readonly key: Key; readonly start: number; readonly replicas: number };
  /** The example itself writes keys with this prefix, so they never count as changed by the user. */
  readonly writtenPrefix?: string;
}

/** Column spacing on the canvas, in pixels: a node is 208 wide, and its run marks need room. */
export const COLUMN = 264;

export const isPython = ({ functionFiles }: ExampleDefinition): boolean =>
  functionFiles.some((file) => file.endsWith('.py'));

/** `load-weather.js` → `loadWeather`. */
export const functionName = (file: string): string =>
  file
    .replace(/\.(?:js|py)$/u, '')
    .replaceAll(/-(?<letter>[a-z])/gu, (_, letter: string) => letter.toUpperCase());
