/**
 * An error and suspense boundary: a panel that is loading or has failed leaves the rest of the screen
 * usable.
 */
import { Component, type ReactNode } from 'react';
import { Button } from './Button.tsx';
import { Notice } from './Notice.tsx';
import { browserAdvice } from './browser-advice.ts';
import { Suspense } from './Suspense.tsx';
import styles from './Region.module.css';

interface RegionProps {
  readonly children: ReactNode;
}

interface RegionState {
  readonly failure: string | undefined;
}

const NO_FAILURE: RegionState = { failure: undefined };

export class Region extends Component<RegionProps, RegionState> {
  override state: RegionState = NO_FAILURE;

  static getDerivedStateFromError(error: unknown): RegionState {
    return { failure: error instanceof Error ? error.message : String(error) };
  }

  override render(): ReactNode {
    const { failure } = this.state;
    if (failure === undefined) return <Suspense>{this.props.children}</Suspense>;
    return (
      <div className={styles['failure']}>
        <Notice
          tone="danger"
          actions={
            <Button size="small" onPress={() => window.location.reload()}>
              Reload the page
            </Button>
          }
        >
          {browserAdvice() ?? `This panel failed: ${failure}.`} The rest is safe, and what you drew
          is kept in this browser.
        </Notice>
      </div>
    );
  }
}
