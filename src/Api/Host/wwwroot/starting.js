// The page that shows while a demo is being created. It renews its progress, and opens the demo when that answers.

const pause = 1000;
const notReady = 503;

/** @returns {Promise<void>} */
async function look() {
  const answer = await fetch('/health/live');
  if (answer.status !== notReady) {
    location.reload();
    return;
  }
  const page = new DOMParser().parseFromString(await answer.text(), 'text/html');
  const progress = page.getElementById('progress');
  if (progress) document.getElementById('progress')?.replaceWith(progress);
  setTimeout(keepLooking, pause);
}

/** @returns {void} */
function keepLooking() {
  // nobody answers for a moment, while the demo takes over the port
  look().catch(() => setTimeout(keepLooking, pause));
}

keepLooking();
