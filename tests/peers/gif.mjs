// node gif.mjs OUT.gif FRAME.png …   joins pictures of one size into an animation
import fs from 'node:fs';
import gifenc from 'gifenc';
import { PNG } from 'pngjs';

const colours = 64;
const millisecondsAFrame = 1800;

const [target, ...frames] = process.argv.slice(2);
const gif = gifenc.GIFEncoder();
for (const frame of frames) {
  const { data, width, height } = PNG.sync.read(fs.readFileSync(frame));
  const pixels = new Uint8Array(data);
  const palette = gifenc.quantize(pixels, colours);
  gif.writeFrame(gifenc.applyPalette(pixels, palette), width, height, { palette, delay: millisecondsAFrame });
}
gif.finish();
fs.writeFileSync(target, gif.bytes());
