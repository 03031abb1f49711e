/** Starts the lessons in the page. */
import '../../base/ui/polyfills.ts';
import { options } from 'preact';
import { createRoot } from 'react-dom/client';
import '../../base/design/tokens.css';
import '../../base/design/base.css';
import { setAside } from '../../base/class/aside.ts';
import { endClassLink, startClassLink } from '../../base/class/class-link.ts';
import { applyTheme } from '../../base/design/theme.ts';
import { isPacked } from './page-parts.ts';
import { loadFonts } from './load-fonts.ts';
import { LearnApp } from './LearnApp.tsx';
import { routeStore, startRouting } from './state/route.ts';

// Preact would delay effects past the next paint, and a quick second key would reach a stale handler.
options.requestAnimationFrame = (runEffects) => queueMicrotask(runEffects);

if (!('popover' in HTMLElement.prototype)) void import('@oddbird/popover-polyfill');

applyTheme();
if (!isPacked) loadFonts();
startRouting();
// A link to a solution or a hand-out wins over the presenter's place.
const { solution, view } = routeStore.getState();
if (solution !== undefined || view === 'paper') setAside(true);
if (isPacked) endClassLink('none');
else startClassLink();

const root = document.getElementById('root');
if (root !== null) createRoot(root).render(<LearnApp />);
