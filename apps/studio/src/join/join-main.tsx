/** Starts the join page. Somebody who is signed in already goes straight to the presenter. */
import { hasRole, type PersonDetail } from '@stormglass/contract';
import { createRoot } from 'react-dom/client';
import '../design/tokens.css';
import '../design/base.css';
import { call } from '../class/api.ts';
import { applyTheme } from '../design/theme.ts';
import { ComeIn } from './ComeIn.tsx';
import { goToPresenter, previewSecret } from './sign-in.ts';

async function start(root: HTMLElement): Promise<void> {
  const secret = location.hash.slice(1);
  const [me, preview] = await Promise.all([
    call<PersonDetail>('GET', '/me'),
    secret === '' ? undefined : previewSecret(secret),
  ]);
  if (me.ok && (!preview?.ok || hasRole(me.value, preview.value.role))) return goToPresenter();
  createRoot(root).render(
    <ComeIn link={preview && { secret, preview }} onSignedIn={goToPresenter} />,
  );
}

applyTheme();
// Scanning another code changes only the fragment, which loads nothing.
window.addEventListener('hashchange', () => location.reload());
const root = document.getElementById('root');
if (root !== null) void start(root);
