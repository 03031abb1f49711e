/** A run's lost updates and skews in short, for the Why tab of Step. */
import type { InvocationId } from '@stormglass/core';
import { Link } from 'wouter';
import { whyAddress } from '../../base/address/addresses.ts';
import { useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';
import { Section } from '../../inspect/step/panel/Section.tsx';
import { SentenceView } from '../../inspect/step/SentenceView.tsx';
import { OpenBoth, OtherRun } from './FindingLinks.tsx';
import { loadFindings } from './load-findings.ts';
import panel from '../../inspect/step/panel/Panel.module.css';
import styles from './Why.module.css';

export function FindingSections({ invocation }: { readonly invocation: InvocationId }) {
  const backend = useBackend();
  const { value } = useRequest(['findings', invocation], () => loadFindings(backend, invocation));
  return value?.findings.map((finding) => (
    <Section
      key={`${finding.name} ${finding.key}`}
      title={<span className={styles['name']}>{finding.name}</span>}
    >
      <div className={styles['short']}>
        <p className={panel['why']}>
          <SentenceView sentence={finding.story.title} />
        </p>
        <p>
          <OtherRun finding={finding} opened={invocation} />
        </p>
        <p>{finding.remedy}</p>
        <div>
          <OpenBoth finding={finding} />
          <Link href={whyAddress(invocation, finding.key)}>The whole story</Link>
        </div>
      </div>
    </Section>
  ));
}
