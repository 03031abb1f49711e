/** The settings of a space: outbound hosts, secrets, API keys, projects, and the owner's sections. */
import { getOutboundHostList } from '@stormglass/client';
import { useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';
import { useAuth } from '../../base/backend/use-rights.ts';
import { Page } from '../../base/page/Page.tsx';
import { ApiKeys } from './ApiKeys.tsx';
import { Forgetting } from './Forgetting.tsx';
import { OutboundHosts } from './OutboundHosts.tsx';
import { Projects } from './Projects.tsx';
import { Secrets } from './Secrets.tsx';
import { Tokens } from './Tokens.tsx';
import styles from './Settings.module.css';

export function SettingsScreen() {
  const backend = useBackend();
  const space = useAuth((auth) => auth.space);
  const isOwner = useAuth(({ person }) => person?.role === 'owner');
  const inherits = space?.kind === 'personal' || space?.kind === 'shared';
  const own = useRequest(['outbound-hosts'], () => getOutboundHostList(backend));
  const ofClass = useRequest(['outbound-hosts', 'class', inherits], () =>
    inherits
      ? getOutboundHostList(backend, { space: 'class' })
      : Promise.resolve({ ok: true, value: { hosts: [] } }),
  );
  return (
    <Page title="Settings" section="Settings">
      <div className={styles['settings']}>
        <p className={styles['title']} aria-hidden={space === undefined}>
          {space === undefined || space.kind === 'main' ? 'Settings' : `Settings · ${space.title}`}
        </p>
        <OutboundHosts
          own={own.value}
          ofClass={ofClass.value}
          problem={own.problem ?? ofClass.problem}
        />
        <Secrets
          outbound={own.value && ofClass.value && [...own.value.hosts, ...ofClass.value.hosts]}
        />
        <ApiKeys />
        {isOwner && space === undefined && <Tokens />}
        <Projects />
        {isOwner && <Forgetting />}
      </div>
    </Page>
  );
}
