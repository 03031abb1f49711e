/** Starts the lessons in the page. */
import '../ui/polyfills.ts';
import { options } from 'preact';
import { createRoot } from 'react-dom/client';
import '../design/tokens.css';
import '../design/base.css';
import { setAside } from '../class/class-actions.ts';
import { endClassLink, startClassLink } from '../class/class-link.ts';
import { applyTheme } from '../design/theme.ts';
import { isPacked } from './page-parts.ts';
import { LearnApp } from './LearnApp.tsx';
import { routeStore, startRouting } from './state/route.ts';

// Preact would delay effects past the next paint, and a quick second key would reach a stale handler.
options.requestAnimationFrame = (runEffects) => queueMicrotask(runEffects);

if (!('popover' in HTMLElement.prototype)) void import('@oddbird/popover-polyfill');

applyTheme();
startRouting();
// A link to a solution or a hand-out wins over the presenter's place.
const { solution, view } = routeStore.getState();
if (solution !== undefined || view === 'paper') setAside(true);
if (isPacked) endClassLink('none');
else startClassLink();

const root = document.getElementById('root');
if (root !== null) createRoot(root).render(<LearnApp />);
