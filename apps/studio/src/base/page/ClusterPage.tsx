/** The frame of the cluster's places: Keys, Nodes and Scaling. */
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import { NODES_ADDRESS, SCALING_ADDRESS } from '../address/addresses.ts';
import { useHasRole } from '../backend/use-rights.ts';
import { barTabs } from '../bar/Bar.tsx';
import { Page } from './Page.tsx';

const PLACES = { Keys: '/keys', Nodes: NODES_ADDRESS, Scaling: SCALING_ADDRESS } as const;

interface ClusterPageProps {
  readonly title: string;
  readonly place: keyof typeof PLACES;
  readonly children: ReactNode;
}

export function ClusterPage({ title, place, children }: ClusterPageProps) {
  const isOwner = useHasRole('owner');
  const places = Object.entries(PLACES).filter(([name]) => isOwner || name !== 'Scaling');
  const tabs = (
    <nav aria-label="Places" className={barTabs}>
      {places.map(([name, href]) => (
        <Link key={name} href={href} aria-current={name === place ? 'page' : undefined}>
          {name}
        </Link>
      ))}
    </nav>
  );
  return (
    <Page
      title={title}
      subject="cluster"
      tabs={tabs}
      section={place === 'Keys' ? place : 'Cluster'}
    >
      {children}
    </Page>
  );
}
