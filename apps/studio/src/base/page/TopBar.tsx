/** The top bar as the studio and the Lab fill it: space, connection and the common tools. */
import { ArrowLeft } from 'lucide-react';
import { type ReactNode, use } from 'react';
import { Link, useRoute } from 'wouter';
import { useStore } from 'zustand';
import { withBase } from '../address/base-path.ts';
import { type Section, sectionsFor } from '../bar/sections.ts';
import { BackendContext, useBackend } from '../backend/backend.ts';
import { useAuth, useMayChange } from '../backend/use-rights.ts';
import { goAside } from '../class/aside.ts';
import { SpaceButton, TakeCopyButton } from '../spaces/SpaceTools.tsx';
import { Bar, type BarLinkProps } from '../bar/Bar.tsx';
import { buttonLook } from '../ui/TouchButton.tsx';
import { trafficStoreOf } from '../traffic/traffic-store.ts';
import { ConnectionBadge } from './ConnectionBadge.tsx';
import { DagMenu } from './DagMenu.tsx';
import { MenuTools, Tools } from './Tools.tsx';
import type { ScreenEntries } from './palette/palette-entries.ts';
import { Suspense } from '../ui/Suspense.tsx';
import { lazyComponent } from '../ui/lazy-component.ts';
import styles from './TopBar.module.css';

/** It brings the library for queries, which the editor's first picture does without. */
const ToDoCount = lazyComponent(async () => (await import('./ToDoCount.tsx')).ToDoCount);
const HoldsBadge = lazyComponent(async () => (await import('./HoldsBadge.tsx')).HoldsBadge);
const TrafficStatus = lazyComponent(
  async () => (await import('../traffic/TrafficStatus.tsx')).TrafficStatus,
);

/** Traffic that has ended stays only if it met failures. */
function TrafficIfSent() {
  const isShown = useStore(
    trafficStoreOf(useBackend()),
    (traffic) => traffic !== undefined && (traffic.status === 'sending' || traffic.failed > 0),
  );
  return <Suspense>{isShown && <TrafficStatus />}</Suspense>;
}

const Heading = ({ text }: { readonly text: string }) => (
  <h1 className={`${styles['subject']} ellipsis`} title={text}>
    {text}
  </h1>
);

const DagHeading = ({ text }: { readonly text: string }) =>
  useMayChange() ? <DagMenu dag={text} /> : <Heading text={text} />;

const OF_SUBJECT = /^\/(?<kind>[df])\//u;

/** The lessons are a page of their own, which the browser has to load. */
export function StudioLink(props: BarLinkProps) {
  return props.href.startsWith('/learn') ? (
    <a {...props} href={withBase(props.href)} onClick={goAside} />
  ) : (
    <Link {...props} />
  );
}

const CountedLink = (props: BarLinkProps) => (
  <StudioLink {...props}>
    {props.children}
    {props.href === '/runs' && (
      <Suspense>
        <ToDoCount />
      </Suspense>
    )}
  </StudioLink>
);

interface TopBarProps {
  readonly section: Section['title'] | undefined;
  /** The name of what is open. A string becomes the page's heading. An element must contain its own. */
  readonly title?: ReactNode;
  readonly tabs?: ReactNode;
  readonly entries?: ScreenEntries | undefined;
  /** Replaces the state of the connection. */
  readonly badge?: ReactNode;
  /** The buttons of this screen. */
  readonly children?: ReactNode;
}

export function TopBar({ section, title, tabs, entries, badge, children }: TopBarProps) {
  const hasServer = use(BackendContext) !== undefined;
  const isSignedOut = useAuth(({ status }) => status === 'signed-out');
  const isSignedIn = useAuth(({ status }) => status === 'signed-in');
  const kind = useRoute(OF_SUBJECT)[1]?.['kind'];
  const hasMenu = title !== undefined;
  const Title = kind === 'd' ? DagHeading : Heading;
  return (
    <Bar
      menu={<MenuTools />}
      sections={sectionsFor(hasServer ? (isSignedOut ? 'signed-out' : 'signed-in') : 'static Lab')}
      current={section}
      Link={hasMenu ? StudioLink : CountedLink}
      scope={<SpaceButton />}
      tools={
        <>
          {hasServer && <TrafficIfSent />}
          <Suspense>{isSignedIn && <HoldsBadge />}</Suspense>
          <span className={styles['badge']}>{badge ?? <ConnectionBadge />}</span>
          <Tools entries={entries} hasMenu={hasMenu} />
        </>
      }
      title={typeof title === 'string' ? <Title text={title} /> : title}
      actions={
        <>
          {children}
          {hasMenu && <TakeCopyButton />}
        </>
      }
    >
      {tabs}
    </Bar>
  );
}

/** A link among the buttons of a screen. */
export function BarLink({ href, children }: Pick<BarLinkProps, 'href' | 'children'>) {
  return (
    <StudioLink href={href} {...buttonLook('plain')}>
      {children}
    </StudioLink>
  );
}

/** Words of a control that a narrow window has no room for. They stay in its accessible name. */
export function LongLabel({ children }: { readonly children: string }) {
  return <span className={styles['label']}>{children}</span>;
}

export function BackLink({ href, to }: { readonly href: string; readonly to: string }) {
  return (
    <BarLink href={href}>
      <ArrowLeft size={16} aria-hidden />
      <span>
        <LongLabel>Back to</LongLabel> {to}
      </span>
    </BarLink>
  );
}
