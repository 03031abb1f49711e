/**
 * Starts the static build: the Lab alone, without a backend.
 */
import { StrictMode } from 'react';
import { I18nProvider } from 'react-aria-components';
import { createRoot } from 'react-dom/client';
import { type AroundNavHandler, Router } from 'wouter';
import './base/design/tokens.css';
import './base/design/base.css';
// oxlint-disable-next-line import/no-unassigned-import -- it must run before the imports below define schemas
import './base/backend/no-eval.ts';
import { guardComposition } from './app/guard-composition.ts';
import { applyTheme } from './base/design/theme.ts';
import { LabScreen } from './teach/lab/LabScreen.tsx';
import { Region } from './base/ui/Region.tsx';

/** There is only this page, wherever it is served, so every address keeps its path. */
const onThisPage = (address: string): string => location.pathname + address.replace(/^[^?#]*/u, '');
const stayOnPage: AroundNavHandler = (navigate, to, options) => navigate(onThisPage(to), options);

applyTheme();
guardComposition();

const root = document.getElementById('root');
if (root !== null) {
  createRoot(root).render(
    <StrictMode>
      {/* The texts are English, so React Aria's own must not follow the browser's language. */}
      <I18nProvider locale="en-US">
        <Router hrefs={onThisPage} aroundNav={stayOnPage}>
          <Region>
            <LabScreen />
          </Region>
        </Router>
      </I18nProvider>
    </StrictMode>,
  );
}
