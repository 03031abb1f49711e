/** The sections of the top bar, and who gets which. */

const sections = [
  { title: 'DAGs', href: '/' },
  { title: 'Functions', href: '/functions' },
  { title: 'Runs', href: '/runs' },
  { title: 'Keys', href: '/keys' },
  { title: 'Cluster', href: '/cluster' },
  { title: 'Lab', href: '/lab' },
  { title: 'Lessons', href: '/learn' },
  { title: 'Manual', href: '/manual' },
  { title: 'Settings', href: '/settings' },
  { title: 'Sign in', href: '/' },
] as const;

export type Section = (typeof sections)[number];

/** Every role may read some space, so all who are signed in get the same sections. */
const titles = {
  'signed-in': [
    'DAGs',
    'Functions',
    'Runs',
    'Keys',
    'Cluster',
    'Lab',
    'Lessons',
    'Manual',
    'Settings',
  ],
  'signed-out': ['Lab', 'Lessons', 'Manual', 'Sign in'],
  'static Lab': ['Lab'],
  'saved lesson': [],
} satisfies Record<string, readonly Section['title'][]>;

export function sectionsFor(reader: keyof typeof titles): readonly Section[] {
  const shown: readonly string[] = titles[reader];
  return sections.filter(({ title }) => shown.includes(title));
}
