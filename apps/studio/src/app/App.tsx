/**
 * The routes: every place is loaded when it is first visited.
 */
import { lazy } from 'react';
import { Route, Switch, useRoute, useSearchParams } from 'wouter';
import { SEARCHING } from '../base/address/addresses.ts';
import { useMayChange } from '../base/backend/use-rights.ts';
import { BundleDrop } from '../author/bundles/BundleDrop.tsx';
import { SignInGate } from './SignInGate.tsx';
import { Region } from '../base/ui/Region.tsx';
import { TypeAhead } from '../base/ui/TypeAhead.tsx';
import { Suspense } from '../base/ui/Suspense.tsx';

const loadEditor = async () => {
  const { EditorScreen } = await import('./EditorScreen.tsx');
  return { default: EditorScreen };
};

const EditorScreen = lazy(loadEditor);

const StartScreen = lazy(async () => {
  const { StartScreen: component } = await import('./start/StartScreen.tsx');
  return { default: component };
});

const FunctionsScreen = lazy(async () => {
  const { FunctionsScreen: component } = await import('./function/FunctionsScreen.tsx');
  return { default: component };
});

const FunctionScreen = lazy(async () => {
  const { FunctionScreen: component } = await import('./function/FunctionScreen.tsx');
  return { default: component };
});

const ManualScreen = lazy(async () => {
  const { ManualScreen: component } = await import('../teach/manual/ManualScreen.tsx');
  return { default: component };
});

const NotFound = lazy(async () => {
  const { NotFound: component } = await import('./NotFound.tsx');
  return { default: component };
});

const RunsScreen = lazy(async () => {
  const { RunsScreen: component } = await import('../inspect/runs/RunsScreen.tsx');
  return { default: component };
});

const KeysScreen = lazy(async () => {
  const { KeysScreen: component } = await import('../operate/keys/KeysScreen.tsx');
  return { default: component };
});

const KeyScreen = lazy(async () => {
  const { KeyScreen: component } = await import('../operate/keys/KeyScreen.tsx');
  return { default: component };
});

const WorkerScreen = lazy(async () => {
  const { WorkerScreen: component } = await import('../operate/worker/WorkerScreen.tsx');
  return { default: component };
});

const NodesScreen = lazy(async () => {
  const { NodesScreen: component } = await import('../operate/nodes/NodesScreen.tsx');
  return { default: component };
});

const ScalingScreen = lazy(async () => {
  const { ScalingScreen: component } = await import('../operate/scaling/ScalingScreen.tsx');
  return { default: component };
});

const VersionsScreen = lazy(async () => {
  const { VersionsScreen: component } = await import('../author/versions/VersionsScreen.tsx');
  return { default: component };
});

const TriggersScreen = lazy(async () => {
  const { TriggersScreen: component } = await import('../author/triggers/TriggersScreen.tsx');
  return { default: component };
});

const DeletedScreen = lazy(async () => {
  const { DeletedScreen: component } = await import('../author/versions/DeletedScreen.tsx');
  return { default: component };
});

const SettingsScreen = lazy(async () => {
  const { SettingsScreen: component } = await import('../operate/settings/SettingsScreen.tsx');
  return { default: component };
});

const RunScreen = lazy(async () => {
  const { RunScreen: component } = await import('./past/RunScreen.tsx');
  return { default: component };
});

const ReadOnlyScreen = lazy(async () => {
  const { ReadOnlyScreen: component } = await import('./past/ReadOnlyScreen.tsx');
  return { default: component };
});

const StepScreen = lazy(async () => {
  const { StepScreen: component } = await import('../inspect/step/StepScreen.tsx');
  return { default: component };
});

const LiveScreen = lazy(async () => {
  const { LiveScreen: component } = await import('../inspect/live/LiveScreen.tsx');
  return { default: component };
});

const FindingSections = lazy(async () => {
  const { FindingSections: component } = await import('../teach/why/FindingSections.tsx');
  return { default: component };
});

const WhyScreen = lazy(async () => {
  const { WhyScreen: component } = await import('../teach/why/WhyScreen.tsx');
  return { default: component };
});

const LabScreen = lazy(async () => {
  const { LabScreen: component } = await import('../teach/lab/LabScreen.tsx');
  return { default: component };
});

/** The manual needs no sign-in, and nor does the Lab, unless it is about to load from the server. */
export function App() {
  const [isLab] = useRoute('/lab');
  const [isManual, manual] = useRoute('/manual/*?');
  const [query] = useSearchParams();
  const isFromServer = ['dag', 'function', 'run'].some((name) => query.has(name));
  return (
    <SignInGate isOpen={isManual || (isLab && !isFromServer)}>
      {isLab || isManual ? (
        <Region>
          {isManual ? <ManualScreen page={manual['*'] || 'README'} /> : <LabScreen />}
        </Region>
      ) : (
        <>
          <ServerScreens />
          <BundleDrop />
        </>
      )}
    </SignInGate>
  );
}

function KeysForTyping() {
  return (
    <Suspense fallback={history.state === SEARCHING && <TypeAhead />}>
      <KeysScreen />
    </Suspense>
  );
}

/** In a narrower window, in CSS pixels, a DAG's triggers are a page of their own. */
const TRIGGERS_BESIDE_CANVAS_MIN = 900;

const STEPPABLE = /^\/[df]\/(?<name>[^/]+)(?:\/r\/(?<run>[^/]+))?\/?$/u;

const RUN_PAGE = /^\/[df]\/(?<name>[^/]+)\/r\/(?<run>[^/]+)\/?$/u;

function ServerScreens() {
  const mayChange = useMayChange();
  const [query] = useSearchParams();
  const [isSteppable, path] = useRoute(STEPPABLE);
  if (isSteppable && query.has('t')) {
    return (
      <Region>
        <StepScreen
          key={`${path['name']} ${path['run']}`}
          name={path['name'] ?? ''}
          invocation={path['run']}
          Findings={FindingSections}
        />
      </Region>
    );
  }
  return (
    <Switch>
      <Route path="/">
        <Region>
          <StartScreen
            onIdle={() => {
              if (mayChange) loadEditor().catch(() => undefined);
            }}
          />
        </Region>
      </Route>
      <Route path="/functions">
        <Region>
          <FunctionsScreen />
        </Region>
      </Route>
      <Route path="/f/:name">
        {({ name }) => (
          <Region>
            <FunctionScreen key={name} name={name} />
          </Region>
        )}
      </Route>
      <Route path="/deleted">
        <Region>
          <DeletedScreen />
        </Region>
      </Route>
      <Route path="/settings">
        <Region>
          <SettingsScreen />
        </Region>
      </Route>
      <Route path="/runs">
        <Region>
          <RunsScreen />
        </Region>
      </Route>
      <Route path="/runs/:run/why">
        {({ run }) => (
          <Region>
            <WhyScreen key={run} invocation={run} />
          </Region>
        )}
      </Route>
      <Route path="/keys">
        <Region>
          <KeysForTyping />
        </Region>
      </Route>
      <Route path={/^\/key(?:$|s\/.)/su}>
        <Region>
          <KeyScreen />
        </Region>
      </Route>
      <Route path="/cluster">
        <Region>
          <NodesScreen />
        </Region>
      </Route>
      <Route path="/cluster/scaling">
        <Region>
          <ScalingScreen />
        </Region>
      </Route>
      <Route path="/cluster/workers/:id">
        {({ id }) => (
          <Region>
            <WorkerScreen id={id} />
          </Region>
        )}
      </Route>
      <Route path="/d/:name/live">
        {({ name }) => (
          <Region>
            <LiveScreen key={name} name={name} />
          </Region>
        )}
      </Route>
      <Route path="/d/:name/versions">
        {({ name }) => (
          <Region>
            <VersionsScreen kind="dag" name={name} />
          </Region>
        )}
      </Route>
      <Route path="/f/:name/versions">
        {({ name }) => (
          <Region>
            <VersionsScreen kind="function" name={name} />
          </Region>
        )}
      </Route>
      <Route path="/triggers">
        <Region>
          <TriggersScreen />
        </Region>
      </Route>
      <Route path="/f/:name/triggers">
        {({ name }) => (
          <Region>
            <TriggersScreen subject={{ kind: 'function', name }} />
          </Region>
        )}
      </Route>
      {(!mayChange || window.innerWidth < TRIGGERS_BESIDE_CANVAS_MIN) && (
        <Route path="/d/:name/triggers">
          {({ name }) => (
            <Region>
              <TriggersScreen subject={{ kind: 'dag', name }} />
            </Region>
          )}
        </Route>
      )}
      <Route path={RUN_PAGE}>
        {({ name, run }) => (
          <Region>
            <RunScreen key={run} name={name} invocation={run ?? ''} />
          </Region>
        )}
      </Route>
      <Route path="/d/:name/runs">
        {({ name }) => (
          <Region>
            <RunsScreen key={name} subject={{ kind: 'dag', name }} />
          </Region>
        )}
      </Route>
      <Route path="/f/:name/runs">
        {({ name }) => (
          <Region>
            <RunsScreen key={name} subject={{ kind: 'function', name }} />
          </Region>
        )}
      </Route>
      <Route path="/d/:dag/*?">
        {({ dag }) => (
          <Region>{mayChange ? <EditorScreen name={dag} /> : <ReadOnlyScreen name={dag} />}</Region>
        )}
      </Route>
      <Route>
        <Region>
          <NotFound />
        </Region>
      </Route>
    </Switch>
  );
}
