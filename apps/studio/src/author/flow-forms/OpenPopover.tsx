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

type AtNode = Exclude<Extract<Interaction, { node: string }>, { kind: 'renaming' }>;

export function OpenPopover({ interaction }: { readonly interaction: AtNode }) {
  const node = useDocument().nodes.find(({ id }) => id === interaction.node);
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
    case 'editing-port':
      return <PortPopover node={node} parameter={interaction.parameter} />;
    case 'mocking':
      return <MockPopover node={node.id} />;
    case 'repeating':
      return <RepeatPopover backEdge={interaction.backEdge} />;
  }
}
