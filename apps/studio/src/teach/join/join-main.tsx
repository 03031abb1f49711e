/** Starts the join page. Somebody who has nothing to decide goes straight to the presenter. */
import type { PersonDetail } from '@stormglass/contract';
import { createRoot } from 'react-dom/client';
import '../../base/design/tokens.css';
import '../../base/design/base.css';
import { call } from '../../base/class/api.ts';
import { applyTheme } from '../../base/design/theme.ts';
import { ComeIn } from './ComeIn.tsx';
import { nextStep } from './next-step.ts';
import { goToPresenter, previewSecret, signIn } from './sign-in.ts';

async function start(root: HTMLElement): Promise<void> {
  const secret = location.hash.slice(1);
  const [me, preview] = await Promise.all([
    call<PersonDetail>('GET', '/me'),
    secret === '' ? undefined : previewSecret(secret),
  ]);
  const step = me.ok ? nextStep(me.value, preview) : 'ask';
  if (step === 'go-on' || (step === 'renew' && (await signIn(secret)).ok)) return goToPresenter();
  createRoot(root).render(
    <ComeIn
      link={preview && { secret, preview }}
      me={me.ok ? me.value : undefined}
      onSignedIn={goToPresenter}
    />,
  );
}

applyTheme();
// Scanning another code changes only the fragment, which loads nothing.
window.addEventListener('hashchange', () => location.reload());
const root = document.getElementById('root');
if (root !== null) void start(root);
