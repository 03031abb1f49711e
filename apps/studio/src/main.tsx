/**
 * Starts the studio in the page.
 */
import { StrictMode } from 'react';
import { createRoot } from 'react-dom/client';
import { Router } from 'wouter';
import './design/tokens.css';
import './design/base.css';
// oxlint-disable-next-line import/no-unassigned-import -- it must run before the imports below define schemas
import './api/no-eval.ts';
import { refreshPerson } from './api/sign-in.ts';
import { App } from './app/App.tsx';
import { SignInGate } from './app/SignInGate.tsx';
import { keepPresenting } from './app/keep-presenting.ts';
import { applyTheme } from './design/theme.ts';
import { superviseStream } from './live/stream.ts';
import { guardComposition } from './app/guard-composition.ts';
import { guardDrafts } from './storage/draft-storage.ts';

applyTheme();
guardComposition();
guardDrafts();
superviseStream();
void refreshPerson();

const root = document.getElementById('root');
if (root !== null) {
  createRoot(root).render(
    <StrictMode>
      <Router aroundNav={keepPresenting}>
        <SignInGate>
          <App />
        </SignInGate>
      </Router>
    </StrictMode>,
  );
}
