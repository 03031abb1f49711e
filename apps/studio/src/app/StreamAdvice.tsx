/** Says what to set when HTTP works but the live stream does not open, as behind a proxy. */
import type { PersonDetail } from '@stormglass/contract';
import { useEffect, useState } from 'react';
import { call, originRefusal } from '../base/class/api.ts';
import { Button } from '../base/ui/Button.tsx';
import { Notice } from '../base/ui/Notice.tsx';
import styles from './StreamAdvice.module.css';

const NO_WEBSOCKETS =
  'The server answers, but no WebSocket reaches it, so runs are not shown live. A reverse proxy has to pass ' +
  'WebSockets on (nginx: "proxy_http_version 1.1; proxy_set_header Upgrade $http_upgrade; ' +
  'proxy_set_header Connection upgrade;", Apache: "upgrade=websocket" after ProxyPass).';

async function findAdvice(): Promise<string | undefined> {
  const refusal = await originRefusal();
  if (refusal !== undefined) return refusal.detail;
  const me = await call<PersonDetail>('GET', '/me');
  // A follower can set nothing, and the class reaches the page over HTTP.
  return me.ok && me.value.role !== 'follow' ? NO_WEBSOCKETS : undefined;
}

export function StreamAdvice() {
  const [advice, setAdvice] = useState<string>();
  useEffect(() => {
    void findAdvice().then(setAdvice);
  }, []);
  if (advice === undefined) return null;
  return (
    <div className={styles['advice']}>
      <Notice
        tone="danger"
        data-testid="stream-advice"
        actions={
          <Button size="small" onPress={() => setAdvice(undefined)}>
            Close
          </Button>
        }
      >
        {advice}
      </Notice>
    </div>
  );
}
