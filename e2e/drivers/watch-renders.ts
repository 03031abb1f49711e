/** Counts the components that React renders. */
import type { Page } from '@playwright/test';

interface Fiber {
  readonly flags: number;
  readonly type: { readonly name?: string } | string | null;
  readonly child: Fiber | null;
  readonly sibling: Fiber | null;
  readonly alternate: Fiber | null;
}

/**
 * Listens through the hook of React's developer tools, so call it before the page loads. The answer returns
 * the names of the components that were rendered since its last call.
 */
export async function watchRenders(page: Page): Promise<() => Promise<string[]>> {
  await page.addInitScript(() => {
    const PERFORMED_WORK = 1;
    const rendered: string[] = [];
    function visit({ flags, type, child, alternate }: Fiber): void {
      if (flags & PERFORMED_WORK) rendered.push((typeof type !== 'string' && type?.name) || '');
      // A subtree that React has skipped keeps its fibers, with the flags of their last render.
      if (child !== alternate?.child) for (let at = child; at; at = at.sibling) visit(at);
    }
    Object.assign(window, {
      rendered,
      __REACT_DEVTOOLS_GLOBAL_HOOK__: {
        supportsFiber: true,
        inject: () => 1,
        onCommitFiberRoot: (_id: number, root: { current: Fiber }) => visit(root.current),
      },
    });
  });
  return () => page.evaluate('rendered.splice(0)');
}
