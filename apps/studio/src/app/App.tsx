/**
 * The routes: every place is loaded when it is first visited.
 */
import { lazy } from 'react';
import { Route, Switch, useRoute, useSearchParams } from 'wouter';
import { SEARCHING } from '../base/address/addresses.ts';
import { useMayChange } from '../base/backend/use-rights.ts';
import { BundleDrop } from '../author/bundles/BundleDrop.tsx';
import { LiveOpening } from './projector/LiveOpening.tsx';
import { SignInGate } from './SignInGate.tsx';
import { Region } from '../base/ui/Region.tsx';
import { TypeAhead } from '../base/ui/TypeAhead.tsx';
import { Suspense } from '../base/ui/Suspense.tsx';
import { lazyComponent } from '../base/ui/lazy-component.ts';
import { useIsNarrow } from '../teach/lab/use-is-narrow.ts';

const loadEditor = async () => {
  const { EditorScreen } = await import('./EditorScreen.tsx');
  return { default: EditorScreen };
};

const EditorScreen = lazy(loadEditor);

const StartScreen = lazyComponent(
  async () => (await import('./start/StartScreen.tsx')).StartScreen,
);
const FunctionsScreen = lazyComponent(
  async () => (await import('./function/FunctionsScreen.tsx')).FunctionsScreen,
);
const FunctionScreen = lazyComponent(
  async () => (await import('./function/FunctionScreen.tsx')).FunctionScreen,
);
const ManualScreen = lazyComponent(
  async () => (await import('../teach/manual/ManualScreen.tsx')).ManualScreen,
);
const NotFound = lazyComponent(async () => (await import('./NotFound.tsx')).NotFound);
const RunsScreen = lazyComponent(
  async () => (await import('../inspect/runs/RunsScreen.tsx')).RunsScreen,
);
const CompareScreen = lazyComponent(
  async () => (await import('../inspect/across/CompareScreen.tsx')).CompareScreen,
);
const ReachScreen = lazyComponent(
  async () => (await import('../inspect/across/ReachScreen.tsx')).ReachScreen,
);
const KeysScreen = lazyComponent(
  async () => (await import('../operate/keys/KeysScreen.tsx')).KeysScreen,
);
const KeyScreen = lazyComponent(
  async () => (await import('../operate/keys/KeyScreen.tsx')).KeyScreen,
);
const WorkerScreen = lazyComponent(
  async () => (await import('../operate/worker/WorkerScreen.tsx')).WorkerScreen,
);
const NodesScreen = lazyComponent(
  async () => (await import('../operate/nodes/NodesScreen.tsx')).NodesScreen,
);
const ScalingScreen = lazyComponent(
  async () => (await import('../operate/scaling/ScalingScreen.tsx')).ScalingScreen,
);
const VersionsScreen = lazyComponent(
  async () => (await import('../author/versions/VersionsScreen.tsx')).VersionsScreen,
);
const TriggersScreen = lazyComponent(
  async () => (await import('../author/triggers/TriggersScreen.tsx')).TriggersScreen,
);
const DeletedScreen = lazyComponent(
  async () => (await import('../author/versions/DeletedScreen.tsx')).DeletedScreen,
);
const SettingsScreen = lazyComponent(
  async () => (await import('../operate/settings/SettingsScreen.tsx')).SettingsScreen,
);
const RunScreen = lazyComponent(
  async () => (await import('../inspect/run-page/RunScreen.tsx')).RunScreen,
);
const ReadOnlyScreen = lazyComponent(
  async () => (await import('../inspect/run-page/ReadOnlyScreen.tsx')).ReadOnlyScreen,
);
const StepScreen = lazyComponent(
  async () => (await import('../inspect/step/StepScreen.tsx')).StepScreen,
);
const FunctionLiveScreen = lazyComponent(
  async () => (await import('../inspect/live/FunctionLiveScreen.tsx')).FunctionLiveScreen,
);
const LiveScreen = lazyComponent(
  async () => (await import('../inspect/live/LiveScreen.tsx')).LiveScreen,
);
const FindingSections = lazyComponent(
  async () => (await import('../teach/why/FindingSections.tsx')).FindingSections,
);
const WhyScreen = lazyComponent(async () => (await import('../teach/why/WhyScreen.tsx')).WhyScreen);
const LabScreen = lazyComponent(async () => (await import('../teach/lab/LabScreen.tsx')).LabScreen);

const LabSlide = lazyComponent(async () => (await import('./projector/LabSlide.tsx')).LabSlide);
const LiveSlide = lazyComponent(async () => (await import('./projector/LiveSlide.tsx')).LiveSlide);
const LectureBand = lazyComponent(
  async () => (await import('./lecture/LectureBand.tsx')).LectureBand,
);

/** The manual needs no sign-in, and nor does the Lab, unless it is about to load from the server. */
export function App() {
  const [isLab] = useRoute('/lab');
  const [isManual, manual] = useRoute('/manual/*?');
  const [query] = useSearchParams();
  const [isLive, live] = useRoute('/d/:name/live');
  const lecture = isLab || isLive ? query.get('lecture') : null;
  // A slide's type scales with the window, and would be unreadable on a phone.
  const isNarrow = useIsNarrow();
  const isFromServer = ['dag', 'function', 'run'].some((name) => query.has(name));
  return (
    <SignInGate isOpen={isManual || (isLab && !isFromServer)}>
      {isLab || isManual ? (
        <Region>
          {isManual ? (
            <ManualScreen page={manual['*'] || 'README'} />
          ) : (
            <LabScreen Slide={lecture === null || isNarrow ? undefined : LabSlide} />
          )}
        </Region>
      ) : (
        <>
          <ServerScreens />
          <BundleDrop />
        </>
      )}
      {lecture !== null && (
        <Suspense>
          <LectureBand id={lecture} item={Number(query.get('item')) || 1} dag={live?.name} />
        </Suspense>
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

const STEPPABLE = /^\/[df]\/(?<name>[^/]+)(?:\/r\/(?<run>[^/]+))?\/?$/u;

const RUN_PAGE = /^\/[df]\/(?<name>[^/]+)\/r\/(?<run>[^/]+)\/?$/u;

function ServerScreens() {
  const mayChange = useMayChange();
  const isNarrow = useIsNarrow();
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
    <Region key="pages">
      <Switch>
        <Route path="/">
          <StartScreen
            onIdle={() => {
              if (mayChange) loadEditor().catch(() => undefined);
            }}
          />
        </Route>
        <Route path="/functions">
          <FunctionsScreen />
        </Route>
        <Route path="/f/:name">{({ name }) => <FunctionScreen key={name} name={name} />}</Route>
        <Route path="/deleted">
          <DeletedScreen />
        </Route>
        <Route path="/settings">
          <SettingsScreen />
        </Route>
        <Route path="/runs">
          <RunsScreen />
        </Route>
        <Route path="/runs/:run/why">{({ run }) => <WhyScreen key={run} invocation={run} />}</Route>
        <Route path="/compare">
          <CompareScreen />
        </Route>
        <Route path="/reach">
          <ReachScreen />
        </Route>
        <Route path="/keys">
          <KeysForTyping />
        </Route>
        <Route path={/^\/key(?:$|s\/.)/su}>
          <KeyScreen />
        </Route>
        <Route path="/cluster">
          <NodesScreen />
        </Route>
        <Route path="/cluster/scaling">
          <ScalingScreen />
        </Route>
        <Route path="/cluster/workers/:id">{({ id }) => <WorkerScreen id={id} />}</Route>
        <Route path="/d/:name/live">
          {({ name }) =>
            query.get('present') === '1' && !isNarrow ? (
              <Suspense fallback={<LiveOpening />}>
                <LiveSlide key={name} name={name} />
              </Suspense>
            ) : (
              <LiveScreen key={name} name={name} />
            )
          }
        </Route>
        <Route path="/f/:name/live">
          {({ name }) => <FunctionLiveScreen key={name} name={name} />}
        </Route>
        <Route path="/d/:name/versions">
          {({ name }) => <VersionsScreen kind="dag" name={name} />}
        </Route>
        <Route path="/f/:name/versions">
          {({ name }) => <VersionsScreen kind="function" name={name} />}
        </Route>
        <Route path="/triggers">
          <TriggersScreen />
        </Route>
        <Route path="/f/:name/triggers">
          {({ name }) => <TriggersScreen subject={{ kind: 'function', name }} />}
        </Route>
        <Route path="/d/:name/triggers">
          {({ name }) => <TriggersScreen subject={{ kind: 'dag', name }} />}
        </Route>
        <Route path={RUN_PAGE}>
          {({ name, run }) => <RunScreen key={run} name={name} invocation={run ?? ''} />}
        </Route>
        <Route path="/d/:name/runs">
          {({ name }) => <RunsScreen key={name} subject={{ kind: 'dag', name }} />}
        </Route>
        <Route path="/f/:name/runs">
          {({ name }) => <RunsScreen key={name} subject={{ kind: 'function', name }} />}
        </Route>
        <Route path="/d/:dag/*?">
          {({ dag }) => (mayChange ? <EditorScreen name={dag} /> : <ReadOnlyScreen name={dag} />)}
        </Route>
        <Route>
          <NotFound />
        </Route>
      </Switch>
    </Region>
  );
}
