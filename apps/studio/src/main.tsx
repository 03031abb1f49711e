/**
 * Starts the studio in the page.
 */
import { StrictMode } from 'react';
import { I18nProvider } from 'react-aria-components';
import { createRoot } from 'react-dom/client';
import { Router } from 'wouter';
import '@fontsource-variable/inter/wght.css';
import '@fontsource-variable/jetbrains-mono/wght.css';
import './base/design/tokens.css';
import './base/design/base.css';
// oxlint-disable-next-line import/no-unassigned-import -- it must run before the imports below define schemas
import './base/backend/no-eval.ts';
import { DraftConsent } from './app/DraftConsent.tsx';
import { App } from './app/App.tsx';
import { serverUrl } from './base/address/base-path.ts';
import { spaceOfPath, spacePrefix } from './base/address/space-address.ts';
import { bindToSpace } from './app/bind-to-space.ts';
import { keepPresenting } from './base/address/keep-presenting.ts';
import { BackendContext } from './base/backend/backend.ts';
import { connectToServer } from './base/backend/server/server-backend.ts';
import { applyTheme } from './base/design/theme.ts';
import { guardComposition } from './app/guard-composition.ts';
import { guardDrafts } from './base/storage/draft-storage.ts';

// Vite knows a loaded style sheet by its link's address, and a relative one changes with each navigation.
// Without this twin it would load the sheet again, after the sheets that override it.
for (const { href } of document.querySelectorAll<HTMLLinkElement>('link[rel=stylesheet]'))
  document.head.append(
    Object.assign(document.createElement('link'), { disabled: true, rel: 'stylesheet', href }),
  );

applyTheme();
guardComposition();
guardDrafts();
const backend = connectToServer(serverUrl(), spaceOfPath(location.pathname));
bindToSpace(backend);

const root = document.getElementById('root');
if (root !== null) {
  createRoot(root).render(
    <StrictMode>
      {/* The texts are English, so React Aria's own must not follow the browser's language. */}
      <I18nProvider locale="en-US">
        <BackendContext value={backend}>
          <Router base={spacePrefix(backend.space)} aroundNav={keepPresenting}>
            <DraftConsent>
              <App />
            </DraftConsent>
          </Router>
        </BackendContext>
      </I18nProvider>
    </StrictMode>,
  );
}
