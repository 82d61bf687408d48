import { flushSync } from 'react-dom';

let pressed = false;
let waiting: (() => void)[] = [];

function letGo() {
  pressed = false;
  // after the click that belongs to it
  setTimeout(() => {
    if (pressed) return;
    const due = waiting;
    waiting = [];
    for (const act of due) flushSync(act);
  });
}

addEventListener(
  'pointerdown',
  () => {
    pressed = true;
  },
  { capture: true },
);
addEventListener('pointerup', letGo, { capture: true });
addEventListener('pointercancel', letGo, { capture: true });
// let go outside the window
addEventListener(
  'pointermove',
  (event) => {
    if (pressed && event.buttons === 0) letGo();
  },
  { capture: true },
);

/**
 * Runs what comes from elsewhere (an answer, a finding) and moves things on the page: at once, or while a button of the mouse is down as soon as it is up.
 * Otherwise what is pressed would slip away from under the mouse, and the click be lost.
 * The page is drawn in the same moment: React alone would draw it later, when the button may be down.
 */
export function whenStill(act: () => void): void {
  if (!pressed) flushSync(act);
  else waiting.push(act);
}
