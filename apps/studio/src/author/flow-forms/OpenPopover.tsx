/** The popover of the interaction in progress. */
import { useEffect } from 'react';
import { type Interaction, stopInteraction } from '../canvas/interaction-store.ts';
import { useDocument } from '../../base/document/document-store.ts';
import { ErrorPopover } from './ErrorPopover.tsx';
import { ListPopover } from './ListPopover.tsx';
import { MockPopover } from './MockPopover.tsx';
import { AddOutputPopover, OutputPopover } from './OutputPopover.tsx';
import { PortChoice } from './PortChoice.tsx';
import { PortPopover } from './PortPopover.tsx';
import { RepeatPopover } from './RepeatPopover.tsx';
import { useCallees } from '../../base/document/callee-store.ts';
import { lazyComponent } from '../../base/ui/lazy-component.ts';
import { portsOf } from '../canvas/drop.ts';
import { textPortsOf } from '../library/block-texts.ts';
import { isFieldPort } from '../../base/document/templates.ts';

const BlockDialog = lazyComponent(
  async () => (await import('./blocks/BlockDialog.tsx')).BlockDialog,
);

type AtNode = Exclude<Extract<Interaction, { node: string }>, { kind: 'renaming' }>;

export function OpenPopover({ interaction }: { readonly interaction: AtNode }) {
  const document = useDocument();
  const node = document.nodes.find(({ id }) => id === interaction.node);
  const texts = textPortsOf(node, portsOf(document, useCallees(), interaction.node));
  const isGone = node === undefined;
  useEffect(() => {
    if (isGone) stopInteraction();
  }, [isGone]);
  if (isGone) return null;
  switch (interaction.kind) {
    case 'adding-output':
      return <AddOutputPopover node={node.id} />;
    case 'choosing-port':
      return <PortChoice {...interaction} node={node} />;
    case 'choosing-list':
      return <ListPopover key={node.id} node={node} />;
    case 'handling-error':
      return <ErrorPopover key={node.id} node={node} />;
    case 'editing-output':
      return <OutputPopover {...interaction} />;
    case 'editing-block':
      return <BlockDialog {...interaction} node={node} ports={texts} />;
    case 'editing-port': {
      const { parameter, isPlain } = interaction;
      const isOfBlock =
        isPlain !== true &&
        (texts.includes(parameter ?? '') || (isFieldPort(parameter) && texts.length > 0));
      return isOfBlock ? (
        <BlockDialog
          node={node}
          ports={texts}
          port={isFieldPort(parameter) ? undefined : parameter}
        />
      ) : (
        <PortPopover node={node} parameter={parameter} />
      );
    }
    case 'mocking':
      return <MockPopover node={node.id} />;
    case 'repeating':
      return <RepeatPopover backEdge={interaction.backEdge} />;
  }
}
