// Numbers typed into tables and ballots: the sums follow every keystroke, Enter leads down, and a column may be pasted from a spreadsheet. The server finds the
// same from what is sent; without this script it says so once the form is sent.
import { countIn, numberIn } from "../../Browser/forms/numbers";

const fill = (text, values) => text.replace(/\{(\w+)\}/g, (_, name) => values[name]);
const written = number => String(Math.floor(Math.round(number * 1e6) / 1e4) / 100).replace(".", document.documentElement.lang === "vi" ? "," : ".");

/** What a ballot comes to: a grade with enough votes of its own, else votes are added up from the first grade on. */
function counted(ballot, votes) {
  const alone = ballot.grades.find(grade => (votes[grade.id] ?? 0) >= grade.needed);
  if (alone) return { grade: alone };
  let sum = 0;
  for (const grade of ballot.grades) {
    sum += votes[grade.id] ?? 0;
    if (grade.sum === "flows-down" || sum < ballot.needed) continue;
    return grade.sum === "ends" ? { grade, sum } : {};
  }
  return {};
}

/** Ballots of a form: each row has its own votes; how many were valid may be typed once for all. */
function countBallot(place, form) {
  const out = place.querySelector("[data-result]");
  if (!out) return;
  // most rows of a table have the ballot of the table
  const { words, ...ballot } = JSON.parse(place.dataset.ballot || place.closest("table").dataset.ballots);
  const boxes = [...place.querySelectorAll("[data-grade]:not(:disabled)")], typed = boxes.filter(box => box.value.trim() !== "");
  const once = name => countIn(form.elements[`f.${name}`]), own = countIn(place.querySelector("[name$='.valid']"));
  const valid = own ?? once("valid") ?? once("collected") ?? once("issued") ?? once("present"), present = once("present");
  const votes = Object.fromEntries(boxes.map(box => [box.dataset.grade, countIn(box) ?? 0])), sum = Object.values(votes).reduce((all, one) => all + one, 0);
  const say = (text, tone, more) => {
    out.replaceChildren(Object.assign(document.createElement("span"), { textContent: text, className: tone }));
    if (more) out.append(" ", Object.assign(document.createElement("small"), { textContent: more, className: "soft" }));
  };
  const wrong = typed.length > 0 && valid !== null && sum !== valid;
  place.classList.toggle("uneven", wrong);
  place.dataset.found = "";
  if (typed.length === 0 || sum === 0) return say(words.empty, "soft");
  if (wrong) return say(fill(words.sum, { sum, valid }), "clock late");
  if (present !== null && present < ballot.present) return say(words.few, "clock late");
  const found = counted({ ...ballot, grades: ballot.grades.filter(grade => grade.id in votes) }, votes);
  if (!found.grade) return say(words.none, "clock late");
  place.dataset.found = found.grade.id;
  say(found.grade.label, "", found.sum ? fill(words.added, found) : "");
}

/** Points: their sum, the best grade that is open, and the choice beside them, which may not go beyond it. */
function addPoints(place, form, hasNewPoints) {
  const words = JSON.parse(place.dataset.scores), out = place.querySelector("[data-found]");
  const points = [...place.querySelectorAll("[data-points]")].map(box => box.type === "checkbox" ? (box.checked ? Number(box.dataset.points) : 0) : box.dataset.points ? Number(box.dataset.points) : numberIn(box));
  const choice = words.grade && form.elements[words.grade];
  const options = choice ? [...choice.options ?? choice] : [];
  const sum = points.includes(null) ? null : points.reduce((all, one) => all + one, 0);
  const reason = band => (place.dataset.stale ? null : band.barred) ?? (sum !== null && sum < band.from ? fill(words.few, { sum: written(sum) }) : null);
  const at = words.bands.findIndex(band => !reason(band));
  // in a table the grade follows the points until somebody chooses it; on a new page, a grade that matched them follows their correction
  if (hasNewPoints && choice?.options && choice.value && place.dataset.matched.split(" ").includes(choice.value)) choice.dataset.follows = "true";
  place.dataset.matched ??= sum === null ? "" : `${words.bands[at]?.id} ${words.bands.find(band => sum >= band.from)?.id}`;
  if (choice?.options && sum !== null && at >= 0 && (choice.value === "" || choice.dataset.follows)) {
    choice.value = words.bands[at].id;
    choice.dataset.follows = "true";
  }
  for (const option of options) {
    const band = words.bands.find(band => band.id === option.value), why = band && reason(band);
    // what was chosen stays to be seen; it is refused with the reason
    option.disabled = Boolean(why) && !option.selected && !option.checked;
    option.title = why ?? "";
  }
  if (!out) return;
  out.textContent = sum === null || at < 0 ? "" : fill(words.found, { sum: written(sum), best: words.bands[at].label }) + (at > 0 ? fill(words.why, { why: reason(words.bands[at - 1]) }) : "");
}

/** How many of a group have the grade of which there may be only so many; groups that are too small are counted with the next one. */
function holdToQuota(list, form) {
  const quota = JSON.parse(list.dataset.quota), gradeOf = row => quota.field ? row.querySelector(`[name$=".${quota.field}"]`)?.value : row.dataset.found;
  const rows = [...quota.decided, ...[...form.querySelectorAll("[data-group]")].map(row => ({ group: row.dataset.group, grade: gradeOf(row) }))];
  const sizes = quota.groups.map(group => rows.filter(row => row.group === group).length), joined = [];
  let open = [];
  quota.groups.forEach((_, at) => {
    if (sizes[at] === 0) return;
    open.push(at);
    if (open.reduce((all, one) => all + sizes[one], 0) >= quota.joinBelow) { joined.push(open); open = []; }
  });
  if (open.length > 0) joined.length > 0 ? joined.at(-1).push(...open) : joined.push(open);
  list.replaceChildren(...joined.flatMap(places => {
    const names = places.map(at => quota.groups[at]), of = rows.filter(row => names.includes(row.group)), lower = quota.grades.indexOf(quota.grade) + 1;
    const base = of.filter(row => { const at = quota.grades.indexOf(row.grade); return at >= 0 && at <= lower; }).length, count = of.filter(row => row.grade === quota.grade).length;
    if (base === 0) return [];
    const allowed = Math.max(quota.atLeast, Math.floor(quota.part * base / (quota.of === "others" ? quota.whole + quota.part : quota.whole)));
    const item = document.createElement("li"), text = Object.assign(document.createElement("span"), { textContent: fill(quota.words, { name: names.join(quota.and), count, allowed, base }), className: count > allowed ? "bad" : "" });
    item.append(text);
    return item;
  }));
}

for (const form of [...document.querySelectorAll("main form")].filter(form => form.querySelector("[data-ballot], [data-scores], [data-quota]"))) {
  const follow = (place, typedIn) => {
    for (const one of place.querySelectorAll("[data-scores]")) addPoints(one, form, one === typedIn);
    for (const one of place.matches("[data-ballot]") ? [place] : place.querySelectorAll("[data-ballot]")) countBallot(one, form);
    for (const list of form.querySelectorAll("[data-quota]")) holdToQuota(list, form);
  };
  // a keystroke in a row counts that row alone; what is typed once for all counts them all
  form.addEventListener("input", event => {
    const points = event.target.closest("[data-scores]"), row = (points ?? event.target).closest("tr, [data-ballot]");
    delete event.target.dataset.follows;
    for (const one of row?.querySelectorAll("[data-scores]") ?? []) if (JSON.parse(one.dataset.scores).grade === event.target.name) one.dataset.matched = "";
    for (const place of row?.matches(".below") ? [row.previousElementSibling, row] : [row ?? form]) {
      // what bars a grade may follow from what stands beside the points: then only the server knows it
      if (!points) for (const one of place.querySelectorAll("[data-scores]")) if (JSON.parse(one.dataset.scores).grade !== event.target.name) one.dataset.stale = "true";
      follow(place, points);
    }
  });
  follow(form);
}

// In a table Enter leads to the next row, and what was copied from a spreadsheet is spread over rows and columns.
for (const table of document.querySelectorAll("table[data-grid]")) {
  const rows = () => [...table.tBodies].flatMap(body => [...body.rows]).filter(row => !row.classList.contains("below"));
  const boxes = row => [...row.querySelectorAll("td input:not([type=hidden]):not([type=checkbox]), td select")];
  const placeOf = box => { const row = box.closest("tr"); return row && !row.classList.contains("below") && boxes(row).includes(box) ? { row: rows().indexOf(row), column: box.closest("td").cellIndex } : null; };
  const at = (row, column) => { const cell = rows()[row]?.cells[column]; return cell && boxes(rows()[row]).find(box => cell.contains(box)); };
  table.addEventListener("keydown", event => {
    const place = event.key === "Enter" && !event.isComposing && placeOf(event.target);
    if (!place) return;
    event.preventDefault();
    const step = event.shiftKey ? -1 : 1;
    for (let row = place.row + step; rows()[row]; row += step) {
      const next = at(row, place.column);
      if (!next || next.disabled) continue;
      next.focus();
      next.select?.();
      return;
    }
  });
  table.addEventListener("paste", event => {
    const place = placeOf(event.target), text = event.clipboardData.getData("text/plain").replace(/\r?\n$/, "");
    if (!place || !/[\t\n]/.test(text)) return;
    event.preventDefault();
    text.split(/\r?\n/).forEach((line, down) => line.split("\t").forEach((word, right) => {
      const box = at(place.row + down, place.column + right);
      if (!box || box.disabled || box.readOnly) return;
      const typed = word.trim(), option = box.options && [...box.options].find(one => one.text.trim().toLowerCase() === typed.toLowerCase());
      if (!box.options) box.value = typed;
      else if (option) box.value = option.value;
      box.dispatchEvent(new Event("input", { bubbles: true }));
    }));
  });
}
