/** The frame of the cluster's places: Nodes and Scaling. */
import type { ReactNode } from 'react';
import { Link } from 'wouter';
import { NODES_ADDRESS, SCALING_ADDRESS } from '../address/addresses.ts';
import { useHasRole } from '../backend/use-rights.ts';
import { barTabs } from '../bar/Bar.tsx';
import { Page } from './Page.tsx';

const PLACES = { Nodes: NODES_ADDRESS, Scaling: SCALING_ADDRESS } as const;

interface ClusterPageProps {
  readonly place: keyof typeof PLACES;
  readonly children: ReactNode;
}

export function ClusterPage({ place, children }: ClusterPageProps) {
  return (
    <Page title={place} section="Cluster">
      {useHasRole('owner') && (
        <nav aria-label="Places" className={barTabs}>
          {Object.entries(PLACES).map(([name, href]) => (
            <Link key={name} href={href} aria-current={name === place ? 'page' : undefined}>
              {name}
            </Link>
          ))}
        </nav>
      )}
      {children}
    </Page>
  );
}
