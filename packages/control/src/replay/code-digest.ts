/**
 * Tells whether two versions run the same code. A save that only moves a card, for example, changes nothing.
 */
import { canonicalJson, type Dag, type FunctionDefinition, tagOfText } from '@stormglass/core';

const codeOf = ({ source, files, blobs, env, packages }: FunctionDefinition): unknown => [
  source,
  ...[files, blobs, env, packages].map((part) => part ?? {}),
];

const digests = new WeakMap<Dag | FunctionDefinition, string>();

export function codeDigestOf(definition: Dag | FunctionDefinition): string {
  const digest =
    digests.get(definition) ??
    tagOfText(
      canonicalJson(
        'nodes' in definition ? [definition.nodes, definition.edges] : codeOf(definition),
      ),
    );
  digests.set(definition, digest);
  return digest;
}
