// The chart, the Compose file and the alert rules, each read by its own program.
import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempDisposableSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { parseAllDocuments } from 'yaml';
import { findTool } from '../test/browsers.mjs';

const root = join(import.meta.dirname, '../..');
const CHART = 'deploy/helm/stormglass';
const [helm, compose, promtool] = ['helm', 'docker-compose', 'promtool'].map(findTool);

function run(program, args, env = {}) {
  const options = { cwd: root, encoding: 'utf8', env: { PATH: process.env['PATH'], ...env } };
  const { status, stdout, stderr } = spawnSync(program, args, options);
  return { status, stdout, output: stdout + stderr };
}

const template = (...values) =>
  run(helm, ['template', 'shop', CHART, ...values.flatMap((value) => ['--set', value])]);

function objectsWith(...values) {
  const { status, stdout, output } = template(...values);
  expect(status, output).toBe(0);
  const objects = parseAllDocuments(stdout).map((document) => document.toJS());
  return Object.fromEntries(objects.map((object) => [object.kind, object]));
}

describe.skipIf(helm === undefined)('the chart', () => {
  test('passes lint, and by default has three machines that take the engine from a Secret', () => {
    expect(run(helm, ['lint', '--strict', CHART])).toMatchObject({ status: 0 });
    const { Deployment, ...others } = objectsWith();
    expect(Object.keys(others).toSorted()).toEqual(['PodDisruptionBudget', 'Service']);
    expect(Deployment.spec.replicas).toBe(3);
    const [{ env, readinessProbe, livenessProbe }] = Deployment.spec.template.spec.containers;
    expect(env[0].valueFrom.secretKeyRef).toMatchObject({ name: 'stormglass', key: 'ENGINE' });
    expect([readinessProbe.httpGet.path, livenessProbe.httpGet.path]).toEqual([
      '/readyz',
      '/healthz',
    ]);
  });

  test('keeps a given password in its own Secret, which the scaler and the scraper use', () => {
    const { Secret, ...others } = objectsWith(
      'engine.url=postgres://ann:hush@db/shop,token=0123456789abcdef,autoscaling.kind=keda',
      'monitoring.podMonitor=true,monitoring.alerts=true',
    );
    expect(Secret.stringData.ENGINE).toBe('postgres://ann:hush@db/shop');
    expect(JSON.stringify(others)).not.toContain('hush');
    expect(others.TriggerAuthentication.spec.secretTargetRef[0].name).toBe(Secret.metadata.name);
    expect(others.PodMonitor.spec.podMetricsEndpoints[0].authorization.credentials.name).toBe(
      Secret.metadata.name,
    );
    expect(others.PrometheusRule.spec.groups[0].name).toBe('stormglass');
  });

  test.each([
    ['keda', 'ScaledObject'],
    ['hpa', 'HorizontalPodAutoscaler'],
  ])('leaves the number of machines to %s', (kind, scaler) => {
    const objects = objectsWith(`autoscaling.kind=${kind}`);
    expect(objects.Deployment.spec).not.toHaveProperty('replicas');
    expect(objects[scaler].spec.scaleTargetRef.name).toBe(objects.Deployment.metadata.name);
  });

  test('asks for no tolerance where Kubernetes has that field', () => {
    const tolerancesOf = (version, values) => {
      const { stdout } = run(helm, ['template', CHART, '--kube-version', version, '--set', values]);
      return stdout.match(/^ +tolerance: '0'$/gmu)?.length;
    };
    expect(tolerancesOf('1.34.0', 'autoscaling.kind=hpa')).toBeUndefined();
    expect(tolerancesOf('1.34.0', 'autoscaling.kind=hpa,autoscaling.hasTolerance=true')).toBe(2);
    expect(tolerancesOf('1.35.1-eks', 'autoscaling.kind=keda')).toBe(2);
  });

  test('gives the jail what it needs', () => {
    const { spec } = objectsWith(
      'jail=required,hostUsers=false,procMount=Unmasked,appArmorProfile.type=Unconfined',
      'seccompProfile.type=Localhost,seccompProfile.localhostProfile=stormglass.json',
    ).Deployment.spec.template;
    expect(spec).toMatchObject({
      hostUsers: false,
      securityContext: {
        appArmorProfile: { type: 'Unconfined' },
        seccompProfile: { type: 'Localhost', localhostProfile: 'stormglass.json' },
      },
      containers: [{ securityContext: { procMount: 'Unmasked' } }],
    });
    expect(spec.containers[0].env).toContainEqual({ name: 'JAIL', value: 'required' });
  });

  test.each([
    ['procMount=Unmasked', 'hostUsers'],
    ['engine.url=postgres://db/shop', 'Set token'],
    ['autoscaling.kind=kida', 'keda'],
    ['autoscaling.kind=hpa,autoscaling.min=9', 'above autoscaling.max'],
    ['ingress.enabled=true,ingress.host=a.example,ingress.endpointsHost=a.example', 'different'],
    ['httpRoute.enabled=true,httpRoute.host=a.example', 'Name a Gateway'],
  ])('refuses %s', (values, reason) => {
    expect(template(values)).toMatchObject({ status: 1, output: expect.stringContaining(reason) });
  });
});

test.skipIf(helm === undefined)('the chart routes each host of a Gateway to its port', () => {
  const hosts = 'httpRoute.host=studio.example,httpRoute.endpointsHost=api.example';
  const { stdout } = template('httpRoute.enabled=true,httpRoute.parentRefs[0].name=public', hosts);
  const objects = parseAllDocuments(stdout).map((document) => document.toJS());
  const service = objects.find(({ kind }) => kind === 'Service').metadata.name;
  const routeOf = (suffix, host, port) => ({
    metadata: { name: `${service}-${suffix}` },
    spec: {
      parentRefs: [{ name: 'public' }],
      hostnames: [host],
      rules: [{ backendRefs: [{ name: service, port }], timeouts: { request: '0s' } }],
    },
  });
  expect(objects.filter(({ kind }) => kind === 'HTTPRoute')).toMatchObject([
    routeOf('http', 'studio.example', 4600),
    routeOf('endpoints', 'api.example', 4601),
  ]);
  expect(stdout).toContain('value: "https://api.example"');
});

test.skipIf(compose === undefined)(
  'Compose allows the jail, and passes on what is set for pip',
  () => {
    const env = {
      POSTGRES_PASSWORD: 'hush',
      STORMGLASS_TOKEN: 'hush',
      PIP_INDEX_URL: 'http://index',
    };
    const { stdout } = run(compose, ['--env-file', '/dev/null', 'config', '--format', 'json'], env);
    const machine = JSON.parse(stdout).services['machine-a'];
    expect(machine.environment).toMatchObject({
      PIP_INDEX_URL: 'http://index',
      PYTHON_UNJAILED: null,
    });
    expect(machine.security_opt.join()).toMatch(
      /seccomp=.*deploy\/seccomp\.json,apparmor=unconfined/u,
    );
  },
);

test.skipIf(helm === undefined)('a tag that YAML reads as a number is refused', () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'values-'));
  const withTag = (tag) => {
    writeFileSync(join(folder.path, 'values.yaml'), `image: {tag: ${tag}}`);
    return run(helm, ['template', 'shop', CHART, '-f', join(folder.path, 'values.yaml')]).output;
  };
  for (const tag of ['20270102', '1.10', '2.0']) expect(withTag(tag)).toContain('in quotes');
  expect(withTag('"1.10"')).toContain('"stormglass:1.10"');
  expect(template('image.tag=20270102').output).toContain('"stormglass:20270102"');
});

test.skipIf(compose === undefined)('Compose passes on the settings of .env, but no port', () => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'compose-'));
  const file = join(folder.path, 'compose.yaml');
  cpSync(join(root, 'compose.yaml'), file);
  const settings = 'POSTGRES_PASSWORD=a\nSTORMGLASS_TOKEN=b\nLEASE_MS=20000\nJAIL=off\nPORT=80\n';
  writeFileSync(join(folder.path, '.env'), settings);
  const { stdout } = run(compose, ['-f', file, 'config', '--format', 'json']);
  expect(JSON.parse(stdout).services['machine-a'].environment).toMatchObject({
    LEASE_MS: '20000',
    JAIL: 'off',
    PORT: '4600',
  });
});

test.skipIf(compose === undefined)('Compose keeps an earlier volume on its PostgreSQL', () => {
  const postgresWith = (more) => {
    const env = { POSTGRES_PASSWORD: 'hush', STORMGLASS_TOKEN: 'hush', ...more };
    const { stdout } = run(compose, ['--env-file', '/dev/null', 'config', '--format', 'json'], env);
    return JSON.parse(stdout).services.postgres;
  };
  expect(postgresWith({}).image).toBe('postgres:15');
  const { image, environment, volumes } = postgresWith({ POSTGRES_VERSION: '18' });
  expect(image).toBe('postgres:18');
  expect(volumes).toMatchObject([{ source: 'postgres', target: environment.PGDATA }]);
});

test.skipIf(compose === undefined)('the Compose file needs its secrets, and fits its proxy', () => {
  const config = (env) => run(compose, ['--env-file', '/dev/null', 'config', '--services'], env);
  expect(config({ POSTGRES_PASSWORD: 'hush' }).output).toContain('Put STORMGLASS_TOKEN into .env');
  const { stdout } = config({ POSTGRES_PASSWORD: 'hush', STORMGLASS_TOKEN: '0123456789abcdef' });
  const proxy = readFileSync(join(root, 'deploy/compose/haproxy.cfg'), 'utf8');
  const machines = Array.from(proxy.matchAll(/server \w+ ([\w-]+):4600/gu), ([, name]) => name);
  expect(stdout.trim().split('\n').toSorted()).toEqual([...machines, 'postgres', 'proxy']);
});

test.skipIf(promtool === undefined)('each alert fires for its fault, and not before', () => {
  const rules = `${CHART}/files/alerts.yaml`;
  expect(run(promtool, ['check', 'rules', rules])).toMatchObject({ status: 0 });
  const { status, output } = run(promtool, ['test', 'rules', 'deploy/alerts.test.yaml']);
  expect(status, output).toBe(0);
});
