/** Starts the lessons in the page. */
import { options } from 'preact';
import { createRoot } from 'react-dom/client';
import '../design/tokens.css';
import '../design/base.css';
import { startClassLink } from '../class/class-link.ts';
import { applyTheme } from '../design/theme.ts';
import { isPacked } from './file/page-parts.ts';
import { LearnApp } from './LearnApp.tsx';
import { startRouting } from './state/route.ts';

// Preact would delay effects past the next paint, and a quick second key would reach a stale handler.
options.requestAnimationFrame = (runEffects) => queueMicrotask(runEffects);

applyTheme();
startRouting();
if (!isPacked) startClassLink();

const root = document.getElementById('root');
if (root !== null) createRoot(root).render(<LearnApp />);
