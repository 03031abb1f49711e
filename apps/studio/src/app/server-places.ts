import { runsAddress } from '../runs/runs-address.ts';
import type { Place } from './Places.tsx';

export const serverPlaces = (current: 'DAGs' | 'Runs' | 'Keys'): readonly Place[] =>
  [
    { title: 'DAGs', href: '/' },
    { title: 'Runs', href: runsAddress({}) },
    { title: 'Keys', href: '/keys' },
  ].map((place) => ({ ...place, isCurrent: place.title === current }));
