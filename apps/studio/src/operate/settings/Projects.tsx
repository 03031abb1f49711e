/** The projects that have deployed to the space, each with its functions, DAGs and triggers. */
import { listProjects } from '@stormglass/client';
import type { ProjectDetail } from '@stormglass/contract';
import { Fragment } from 'react';
import { Link } from 'wouter';
import { dagAddress, functionAddress, triggersAddress } from '../../base/address/addresses.ts';
import { useBackend } from '../../base/backend/backend.ts';
import { useRequest } from '../../base/backend/queries.ts';
import { Section } from './Section.tsx';
import styles from './Settings.module.css';

const LISTS = [
  { list: 'functions', title: 'Functions', addressOf: functionAddress },
  { list: 'dags', title: 'DAGs', addressOf: dagAddress },
  {
    list: 'triggers',
    title: 'Triggers',
    addressOf: (trigger: string) => triggersAddress(undefined, { trigger }),
  },
] as const;

function ProjectFacts({ project }: { readonly project: ProjectDetail }) {
  return (
    <div className={styles['facts']}>
      <strong className={styles['name']}>{project.name}</strong>
      <p>
        {project.exclusive
          ? 'Exclusive: no other project can replace its work without --take-over, not even what both have deployed.'
          : 'No other project can replace its work without --take-over.'}
      </p>
      <dl className={styles['deployed']}>
        {LISTS.filter(({ list }) => project[list].length > 0).map(({ list, title, addressOf }) => (
          <Fragment key={list}>
            <dt>{title}</dt>
            <dd>
              {project[list].map((name) => (
                <Link key={name} href={addressOf(name)}>
                  {name}
                </Link>
              ))}
            </dd>
          </Fragment>
        ))}
      </dl>
    </div>
  );
}

export function Projects() {
  const backend = useBackend();
  const { value, problem } = useRequest(['projects'], () => listProjects(backend));
  return (
    <Section
      title="Projects"
      purpose={
        <>
          A function, DAG or trigger belongs to the project that deployed it last.{' '}
          <code>"exclusive"</code> in <code>stormglass.json</code> protects it from other deploys,
          but not from changes in the studio.
        </>
      }
      problem={problem}
      rows={value?.projects.map((project) => (
        <li key={project.name}>
          <ProjectFacts project={project} />
        </li>
      ))}
      empty={
        <>
          No projects yet. <code>stormglass new</code> makes one in a folder, and{' '}
          <code>stormglass deploy</code> brings it here.
        </>
      }
      footer={undefined}
    />
  );
}
