// Compiles the portal's scripts and styles for the browsers in package.json.
import { build, transform } from 'esbuild';
import { copyFileSync, writeFileSync } from 'node:fs';
import postcss from 'postcss';
import presetEnv from 'postcss-preset-env';
import { browsers, oldestBrowsers } from './browsers.mjs';
import { joinStyles } from './styles.mjs';

const wwwroot = '../Host/wwwroot';
const outdir = `${wwwroot}/portal-app`;
const target = oldestBrowsers.map(({ name, version }) => name.replace('ios_saf', 'ios') + version);

await build({
  entryPoints: {
    portal: 'main.ts',
    worker: 'worker/serviceWorker.ts',
    paper: `${wwwroot}/paper.js`,
    preview: `${wwwroot}/preview.js`,
  },
  outdir,
  target,
  // Safari 14.0 has a rare fault in destructuring, for which esbuild would refuse all of it
  supported: { destructuring: true },
  bundle: true,
  minify: true,
  format: 'iife',
  charset: 'utf8',
});

const fonts = 'node_modules/@fontsource-variable/inter/files';
for (const subset of ['latin', 'latin-ext', 'vietnamese'])
  copyFileSync(`${fonts}/inter-${subset}-wght-normal.woff2`, `${outdir}/inter-${subset}.woff2`);

const styles = joinStyles('styles');
writeFileSync(`${wwwroot}/site.css`, styles);

const lowered = await postcss([presetEnv({ browsers, preserve: false })]).process(styles, { from: undefined });
if (lowered.warnings().length > 0) throw new Error(lowered.warnings().join('\n'));
const minified = await transform(lowered.css, { loader: 'css', target, minify: true, charset: 'utf8' });
writeFileSync(`${outdir}/portal.css`, minified.code);
