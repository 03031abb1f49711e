// The studio's build. In development the API comes from the server at port 4600.
import { readFileSync } from 'node:fs';
import react from '@vitejs/plugin-react';
import { defineConfig, type Plugin } from 'vite';
import { labExamples } from './lab-examples.config.ts';
import { labFrame } from './lab-frame.config.ts';
import { lightPages } from './light-pages.config.ts';
import { generateScopedName, precompressed, treeshake } from './size.config.ts';

const server = { target: 'http://127.0.0.1:4600', ws: true };
const proxy = { '/api': server };

/** Small modules that the editor and most other screens share. Their imports join the same chunk. */
const commonModules = [
  /\/core\/src\/base\/assert\.ts$/u,
  /\/client\/src\/routes\/(?:dags|examples|functions|invocations)\.ts$/u,
  /\/(?:open-document|function-store|run-store|question-store|example-arguments)\.ts$/u,
  /\/(?:request-layout|node-geometry|interaction-store|load-code-editor)\.ts$/u,
  /\/(?:addresses|use-address-query|use-presenting|use-page-title|lesson-origin)\.ts$/u,
  /\/(?:run-failure|run-texts|status-words)\.ts$/u,
  /\/(?:Dialog|Mark|StateMark|SubjectScreen|SubjectTabs|SendTraffic|TopBar)\.tsx$/u,
  /\/Message\.module\.css$/u,
  /\/icons\/(?:chevron-down|minus|play|plus|trash|undo-2|x)\.m?js$/u,
];

/** The modules that every screen with a canvas needs. Left to itself, the bundler splits them in two. */
const canvasModules = [
  /\/@xyflow\/react\/dist\/style\.css$/u,
  /\/(?:Canvas|ProblemNote)\.tsx$/u,
  /\/(?:past-run|use-renamed-selection)\.ts$/u,
];

/**
 * Three more groups load right after the editor's first picture. As a hundred files, their headers alone
 * would be a tenth of the page. The controls serve most other screens too, and need nothing of the canvas.
 */
const controlModules = [
  /\/base\/ui\/(?:ActionDialog|CopyButton|DialogWindow|Field|LongList|Menu|Select)\.tsx$/u,
  /\/(?:FilterField|DagLevel|LevelPicker|FittedVector|VersionTable)\.tsx$/u,
  /\/base\/\w+\/(?:SideBySide|TextDiff|WireLabel)\.tsx$/u,
  /\/(?:queries|time-text|version-text|use-live|written-text)\.ts$/u,
  /\/client\/src\/routes\/keys\.ts$/u,
];

/** The views of a run, in the editor, in Step and in a past run. */
const runModules = [
  /\/(?:NodeRunBody|CanvasLayers|CancelButton|ConflictCaption)\.tsx$/u,
  /\/run-floor-parts\.ts$/u,
];

const panelModules = [
  /\/(?:CanvasTools|Library|RenameField|RunHeadline|Saving)\.tsx$/u,
  /\/flow-problems\.ts$/u,
];

/** The fonts may be passed on only with their licences. */
const fontLicences: Plugin = {
  name: 'font-licences',
  generateBundle() {
    for (const font of ['inter', 'jetbrains-mono']) {
      const file = new URL(`node_modules/@fontsource-variable/${font}/LICENSE`, import.meta.url);
      const source = readFileSync(file);
      this.emitFile({ type: 'asset', fileName: `assets/${font}-LICENSE.txt`, source });
    }
  },
};

const group = (name: string, patterns: readonly RegExp[]) => ({
  name,
  test: (id: string) => patterns.some((pattern) => pattern.test(id)),
});

export default defineConfig({
  // Chunks and workers find each other by relative addresses, so the build works below any path.
  base: './',
  plugins: [react(), labExamples, labFrame, fontLicences, precompressed, lightPages],
  // React Flow brings a stand-in for what older Reacts lack.
  resolve: { alias: { 'react-compiler-runtime': 'react/compiler-runtime' } },
  css: { modules: { generateScopedName } },
  server: { proxy },
  preview: { proxy },
  // Small files inlined as data: would need a wider content security policy.
  build: {
    target: 'es2024',
    assetsInlineLimit: 0,
    modulePreload: {
      polyfill: false,
      // The list of chunks to preload is part of the first script, so only the editor has one.
      resolveDependencies: (file, chunks, { hostType }) =>
        hostType === 'html' || file.includes('Editor') ? chunks : [],
    },
    reportCompressedSize: false,
    // The manual's script has the text of all its pages.
    chunkSizeWarningLimit: 1000,
    rolldownOptions: {
      treeshake,
      // Left to itself, the bundler gives the editor over 200 files in place of 19, and a tenth more bytes.
      output: {
        codeSplitting: {
          groups: [
            { name: 'shell', tags: ['$initial'] },
            group('common', commonModules),
            group('canvas', canvasModules),
            group('EditorScreen', [/\/EditorScreen\.tsx$/u]),
            group('controls', controlModules),
            group('run', runModules),
            group('panels', panelModules),
          ],
        },
      },
    },
  },
});
