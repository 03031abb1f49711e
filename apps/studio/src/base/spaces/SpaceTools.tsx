/** The top bar's controls for spaces. Without a class they neither show nor load. */
import { useRoute } from 'wouter';
import { useAuth, useHasRole } from '../backend/use-rights.ts';
import { isInClass, useClass } from '../class/class-store.ts';
import { Suspense } from '../ui/Suspense.tsx';
import { lazyComponent } from '../ui/lazy-component.ts';

const SpaceSwitcher = lazyComponent(
  async () => (await import('./SpaceSwitcher.tsx')).SpaceSwitcher,
);
const TakeCopy = lazyComponent(async () => (await import('./TakeCopy.tsx')).TakeCopy);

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
