/** The top bar's controls for spaces. Without a class they neither show nor load. */
import { lazy } from 'react';
import { useRoute } from 'wouter';
import { useAuth, useHasRole } from '../backend/use-rights.ts';
import { isInClass, useClass } from '../class/class-store.ts';
import { Suspense } from '../ui/Suspense.tsx';

const SpaceSwitcher = lazy(async () => {
  const { SpaceSwitcher: component } = await import('./SpaceSwitcher.tsx');
  return { default: component };
});

const TakeCopy = lazy(async () => {
  const { TakeCopy: component } = await import('./TakeCopy.tsx');
  return { default: component };
});

function useHasSpaces(): boolean {
  const hasClass = useClass(isInClass);
  return useAuth(
    ({ space, person }) => space !== undefined || (hasClass && person?.role === 'owner'),
  );
}

export function SpaceButton() {
  return (
    useHasSpaces() && (
      <Suspense>
        <SpaceSwitcher />
      </Suspense>
    )
  );
}

/** Shows on every screen of a DAG, to those who have another space to copy it to. */
export function TakeCopyButton() {
  const dag = useRoute('/d/:dag/*?')[1]?.dag;
  const hasSpaces = useHasSpaces();
  const isForeign = useAuth(({ space, person }) => space?.space !== person?.space);
  const hasTarget = useHasRole(isForeign ? 'edit' : 'present');
  if (dag === undefined || !hasSpaces || !hasTarget) return null;
  return (
    <Suspense>
      <TakeCopy dag={dag} />
    </Suspense>
  );
}
