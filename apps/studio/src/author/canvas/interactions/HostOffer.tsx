/** Offers to allow the host of a request's block, for as long as that is not an outbound host. */
import { useDocument } from '../../../base/document/document-store.ts';
import { templateOfPort } from '../../../base/document/templates.ts';
import { blockOf } from '../../../base/picture/block-look.ts';
import { lazyComponent } from '../../../base/ui/lazy-component.ts';
import { Suspense } from '../../../base/ui/Suspense.tsx';
import { hostOf } from '../../library/request-hosts.ts';
import { useInteraction } from '../interaction-store.ts';
import styles from './LibraryDrop.module.css';

const AllowHost = lazyComponent(
  async () => (await import('../../library/AllowHost.tsx')).AllowHost,
);

export function HostOffer() {
  const isInForm = useInteraction(({ interaction }) => interaction.kind === 'editing-block');
  const hosts = useDocument()
    .nodes.filter((node) => blockOf(node) === 'request')
    .flatMap((node) => hostOf(templateOfPort(node, 'url')) ?? []);
  if (hosts.length === 0 || isInForm) return null;
  return (
    <div className={`nodrag nopan ${styles['hostOffer'] ?? ''}`}>
      <Suspense>
        <AllowHost hosts={hosts} />
      </Suspense>
    </div>
  );
}
