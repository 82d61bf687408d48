/// <reference types="vitest/config" />
import react from '@vitejs/plugin-react';
import { defineConfig } from 'vite';

const needPage = [
  '*/*.test.tsx',
  '{bpmn,controls,diagram,elsa,inspector/papers,phases,positions,procedures,session,test,words}/*.test.ts',
];

// The Api serves the build as static files, and the page is one of its Razor pages. File names are fixed, because the browser checks each file by its ETag.
export default defineConfig({
  plugins: [react()],
  base: '/designer-app/',
  build: {
    outDir: '../Api/Host/wwwroot/designer-app',
    emptyOutDir: true,
    cssCodeSplit: false,
    chunkSizeWarningLimit: 1500,
    rolldownOptions: {
      input: 'main.tsx',
      // a package of React Flow has a directive for React's compiler, which the bundle does not need
      checks: { moduleLevelDirective: false },
      output: {
        entryFileNames: 'designer.js',
        chunkFileNames: '[name].js',
        assetFileNames: ({ names }) => (names[0]?.endsWith('.css') ? 'designer.css' : '[name][extname]'),
      },
    },
  },
  test: {
    // the largest forms take seconds to draw in jsdom, and the compiler runs beside these tests
    testTimeout: 300_000,
    alias: { './elkWorker': '../test/elkInline' },
    // jsdom takes a second to start, so only the files that need a page get one
    projects: [
      {
        extends: true,
        test: { name: 'page', include: needPage, environment: 'jsdom', setupFiles: ['./test/setup.ts'] },
      },
      {
        extends: true,
        test: {
          name: 'model',
          include: ['**/*.test.ts'],
          exclude: [...needPage, '**/node_modules/**'],
          isolate: false,
        },
      },
    ],
  },
});
