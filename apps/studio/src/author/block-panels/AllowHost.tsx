/** Says that a block's host is not an outbound host, and lets the owner list it. */
import { useState } from 'react';
import { useBackend } from '../../base/backend/backend.ts';
import { useHasRole } from '../../base/backend/use-rights.ts';
import { namesText } from '../../base/text/phrases.ts';
import { Button } from '../../base/ui/Button.tsx';
import { PanelNotice } from '../panel-parts/parts.tsx';
import { allowHost, coversHost, entriesFor, useOutboundHosts } from '../library/request-hosts.ts';

/** Shows the first of the hosts that is not listed, if any. */
export function AllowHost({ hosts }: { readonly hosts: readonly string[] }) {
  const backend = useBackend();
  const isOwner = useHasRole('owner');
  const listed = useOutboundHosts();
  const [refusal, setRefusal] = useState<string>();
  const host = listed && hosts.find((candidate) => !coversHost(listed, candidate));
  if (host === undefined) return null;
  const allow = (
    <Button size="small" onPress={() => allowHost(backend, host).then(setRefusal)}>
      Allow this host
    </Button>
  );
  return (
    <PanelNotice asks data-testid="host-offer" actions={isOwner ? allow : undefined}>
      <b>{namesText(entriesFor(host))}</b> {entriesFor(host).length > 1 ? 'are' : 'is'} not allowed
      yet. {refusal ?? (!isOwner && 'The owner can allow that in the settings.')}
    </PanelNotice>
  );
}
