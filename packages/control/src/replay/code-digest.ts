/**
 * Tells whether two versions run the same code. A save that only moves a card, for example, changes nothing.
 */
import { codeTextsOf, type Dag, type FunctionDefinition, tagOfText } from '@stormglass/core';

const digests = new WeakMap<Dag | FunctionDefinition, string>();

export function codeDigestOf(definition: Dag | FunctionDefinition): string {
  const digest =
    digests.get(definition) ??
    tagOfText(
      JSON.stringify(
        'nodes' in definition ? [definition.nodes, definition.edges] : codeTextsOf(definition),
      ),
    );
  digests.set(definition, digest);
  return digest;
}
