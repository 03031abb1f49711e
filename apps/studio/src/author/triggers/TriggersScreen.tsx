/** The published triggers of the space, of a function or of a DAG, with their last runs. */
import type { Subject } from '../../base/address/addresses.ts';
import { useAddressQuery } from '../../base/address/use-address-query.ts';
import { Page } from '../../base/page/Page.tsx';
import { SubjectTabs } from '../../base/page/SubjectTabs.tsx';
import { TriggersPanel } from './TriggersPanel.tsx';
import page from '../../base/page/Page.module.css';

export function TriggersScreen({ subject }: { readonly subject?: Subject }) {
  const editedIn = useAddressQuery()['dag'];
  const ofSubject = subject && {
    subject: subject.name,
    tabs: <SubjectTabs subject={subject} current="Triggers" editedIn={editedIn} />,
  };
  return (
    <Page
      title={subject ? `Triggers of ${subject.name}` : 'Triggers'}
      section={subject?.kind === 'function' ? 'Functions' : 'DAGs'}
      {...ofSubject}
    >
      <div className={page['card']}>
        <TriggersPanel key={subject?.name} subject={subject} />
      </div>
    </Page>
  );
}
