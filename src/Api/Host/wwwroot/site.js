// Enhancement only: every page works without it. "/" goes to the search; the tellers' sums follow the typing.
import { countIn } from "../../Browser/forms/numbers";

document.addEventListener("keydown", event => {
  const typing = event.target.closest("input, textarea, select");
  const search = document.querySelector("[data-search]");
  if (event.key !== "/" || typing || !search || event.ctrlKey || event.metaKey) return;
  event.preventDefault();
  search.focus();
});

for (const sheet of document.querySelectorAll("[data-sums]")) {
  const box = name => sheet.querySelector(`[name="f.${name}"]`);
  // what is no whole number yet is not counted with; the form says so when it is sent
  const number = name => countIn(box(name));
  const card = () => (sheet.querySelector('[name="f.form"]:checked') ?? box("form"))?.value === "member-card";
  const words = sheet.dataset;
  const say = (line, text, good) => {
    const row = sheet.querySelector(`[data-line="${line}"]`);
    if (!row) return;
    row.hidden = text === null;
    row.lastElementChild.textContent = text ?? "";
    row.lastElementChild.className = good === null ? "" : good ? "good" : "bad";
  };
  const compare = (line, small, large) => say(line, small === null || large === null ? null : small <= large ? `${small} ≤ ${large}` : `${small} > ${large}`, small <= large);
  const count = () => {
    const present = number("present"), issued = number("issued") ?? present, collected = number("collected") ?? issued, valid = number("valid") ?? collected;
    const yes = number("for"), no = number("against"), none = number("noOpinion");
    const shows = card();
    compare("issued", shows ? null : issued, present);
    compare("collected", shows ? null : collected, issued);
    compare("valid", shows ? null : valid, collected);
    say("invalid", shows || collected === null || valid === null ? null : String(collected - valid), null);
    const total = shows ? present : valid;
    const left = total === null || yes === null || no === null ? null : total - yes - no - (shows ? none ?? 0 : 0);
    say("left", left === null ? null : String(left), left === 0);
    say("quorum", present === null ? null : `${present} / ${words.quorum}`, present >= Number(words.quorum));
    const needed = Number(words.needed), result = sheet.querySelector("[data-result]");
    const met = present === null || present >= Number(words.quorum);
    if (result) result.textContent = yes === null ? words.unknown : yes > (present ?? Number(words.base)) ? words.tooMany : !met ? words.noMeeting
      : yes >= needed ? words.reached.replace("#", yes) : words.missed.replace("#", yes).replace("{n}", needed - yes);
    const passed = met && yes >= needed && yes <= (present ?? Number(words.base));
    if (result) result.className = yes === null ? "need" : passed ? "need good" : "need bad";
  };
  sheet.addEventListener("input", count);
  count();
}

// What the server computes from a form that keeps itself (a list, a count) is shown anew; where somebody is typing nothing moves.
document.addEventListener("kept", async () => {
  if (!document.querySelector("[data-live]")) return;
  const page = new DOMParser().parseFromString(await fetch(location.pathname).then(answer => answer.text()), "text/html");
  for (const place of document.querySelectorAll("[data-live]")) {
    const now = page.querySelector(`[data-live="${place.dataset.live}"]`);
    if (now && !place.contains(document.activeElement) && now.innerHTML !== place.said) place.innerHTML = place.said = now.innerHTML;
  }
});

// Who is told what is wrong begins to read there.
document.querySelector(".errors")?.focus();

// Printing is a command of the browser; where scripts run it has a button too.
for (const button of document.querySelectorAll("[data-print]")) {
  button.hidden = false;
  button.addEventListener("click", () => window.print());
}

// Paper folds nothing: what is closed on the screen is printed too. Older browsers need it opened for that.
addEventListener("beforeprint", () => { for (const folded of document.querySelectorAll("main details:not([open])")) folded.open = folded.dataset.folded = true; });
addEventListener("afterprint", () => { for (const folded of document.querySelectorAll("details[data-folded]")) { folded.open = false; delete folded.dataset.folded; } });

// "Tick all" ticks the rows of its group where they all stand on the page; else the link leads to the whole group, ticked.
document.addEventListener("click", event => {
  const link = event.target.closest("[data-ticks]"), group = link?.closest("section"), boxes = [...group?.querySelectorAll("input.pick") ?? []];
  if (!link || boxes.length !== Number(link.dataset.ticks)) return;
  event.preventDefault();
  const on = !boxes.every(box => box.checked);
  for (const box of boxes) box.checked = on;
  for (const folded of group.querySelectorAll("details")) folded.open = true;
});

// Files that are too much together are said so at their field, before minutes of sending.
for (const form of document.querySelectorAll("form[data-most]")) {
  const boxes = () => [...form.querySelectorAll("input[type=file]")];
  form.addEventListener("change", () => boxes().forEach(box => box.setCustomValidity("")));
  form.addEventListener("submit", event => {
    const chosen = boxes().filter(box => box.files.length > 0), size = chosen.flatMap(box => [...box.files]).reduce((sum, file) => sum + file.size, 0);
    if (size <= Number(form.dataset.most)) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    chosen.at(-1).setCustomValidity(form.dataset.tooMuch);
    chosen.at(-1).reportValidity();
  });
}

// The roll of a meeting: one press says that all came, and the sum follows who is absent. Roll and content are two screens; the browser's Back leads from one to the other.
for (const meeting of document.querySelectorAll("[data-meeting]")) {
  const form = meeting.closest("form"), rows = [...meeting.querySelectorAll(".roll > li")], [first, second] = meeting.querySelectorAll("section"), words = meeting.dataset;
  const came = row => row.querySelector("[value=present]:checked") !== null;
  const count = () => {
    const always = rows.filter(row => row.dataset.counts === "always"), more = rows.filter(row => row.dataset.counts === "present" && came(row)).length;
    const numbers = { present: always.filter(came).length + more, counted: always.length + more, needed: Number(words.needed.split(" ")[more]), all: rows.filter(came).length };
    const say = text => text.replace(/\{(\w+)\}/g, (_, name) => numbers[name]);
    const [sum, others] = meeting.querySelector("[data-sum]").children;
    sum.textContent = say(numbers.present >= numbers.needed ? words.enough : words.lacking);
    others.textContent = numbers.all > numbers.present ? say(words.others) : "";
  };
  const show = screenChange => {
    const place = document.getElementById(decodeURIComponent(location.hash.slice(1)));
    // a summary of errors leads to the first of them
    const at = place?.closest("section") === second || (!first.contains(place) && !first.querySelector(".wrong, .error") && form.querySelector(".wrong, .error")) ? 2 : 1;
    form.dataset.screen = at;
    meeting.querySelectorAll(".way li").forEach((step, n) => { step.classList.toggle("is-done", n + 1 < at); step.ariaCurrent = n + 1 === at ? "step" : null; });
    // a page that has just been opened stays at its title
    if (screenChange || place || form.querySelector(".wrong, .error")) (place && place !== second ? place : meeting).scrollIntoView();
  };
  meeting.querySelector("[data-all]").addEventListener("click", event => {
    event.preventDefault();
    for (const row of rows) if (!row.querySelector(".roll-of :checked")) row.querySelector("[value=present]").checked = true;
    meeting.dispatchEvent(new Event("input", { bubbles: true }));
  });
  form.addEventListener("input", count);
  addEventListener("hashchange", show);
  count();
  show();
}
