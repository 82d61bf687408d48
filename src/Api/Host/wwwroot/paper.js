// The text of a paper's template, written on the paper itself: its merge fields stand there in words and go in from the list. Enhancement only: underneath is a text area with
// the same text, and it is what the form sends.
const vietnamese = () => document.documentElement.lang !== "en";
const say = (vi, en) => vietnamese() ? vi : en;

const marks = /\{\{[^{}]*\}\}/g;
const known = new Set(["HEADER", "H1", "H2", "H3", "P", "DIV", "SPAN", "STRONG", "B", "EM", "I", "U", "SMALL", "SUB", "SUP", "UL", "OL", "LI", "TABLE", "THEAD", "TBODY", "TFOOT", "TR", "TH", "TD", "BR", "HR"]);
const kept = new Set(["class", "scope", "colspan", "rowspan"]);
// here only rows and cells may stand: a mark between them has no place on the paper and is carried along
const bare = new Set(["TABLE", "THEAD", "TBODY", "TFOOT", "TR", "UL", "OL"]);

/** What a mark is called on the paper: "Họ và tên", "khi có: …". */
export function wordsOf(mark, names) {
  const [, sign, word, path] = /^\{\{\s*([#/>!]?)\s*(\S*)\s*(.*?)\s*\}\}$/s.exec(mark) ?? [];
  const name = at => names.get(at) ?? at;
  if (sign === "!") return say("ghi chú", "note");
  if (sign === "/") return say("hết", "end");
  if (sign === ">") return name("> " + word);
  if (sign === "#") return { if: say("khi có: ", "if: "), unless: say("khi không có: ", "unless: "), each: say("mỗi dòng của: ", "for each: ") }[word] + name(path);
  return word === "else" ? say("nếu không", "else") : name(word);
}

/** The text as nodes of a page; null where it has something that no paper has: that is mended as text. */
export function asPaper(text, names) {
  const found = [];
  const box = document.createElement("template");
  box.innerHTML = text.replace(marks, mark => `<!--mark ${found.push(mark) - 1}-->`);
  const all = [...box.content.querySelectorAll("*")];
  if (/\{\{|\}\}/.test(text.replace(marks, "")) || all.some(one => !known.has(one.tagName) || [...one.attributes].some(each => !kept.has(each.name)))) return null;
  const comments = [], walker = document.createTreeWalker(box.content, NodeFilter.SHOW_COMMENT);
  while (walker.nextNode()) comments.push(walker.currentNode);
  for (const comment of comments) {
    const mark = found[/^mark (\d+)$/.exec(comment.data)?.[1]];
    if (mark === undefined) return null;
    if (bare.has(comment.parentNode.nodeName)) comment.data = "mark " + encodeURIComponent(mark);
    else comment.replaceWith(chip(mark, names));
  }
  return box.content;
}

function chip(mark, names) {
  const chip = document.createElement("span");
  chip.className = "mark";
  chip.contentEditable = "false";
  chip.dataset.mark = mark;
  chip.title = mark;
  chip.textContent = wordsOf(mark, names);
  return chip;
}

/** The nodes as text again. What a browser adds while somebody types (styles, fonts) is left out. */
export function asText(paper) {
  const copy = paper.cloneNode(true);
  for (const chip of copy.querySelectorAll("[data-mark]")) chip.replaceWith(document.createComment("mark " + encodeURIComponent(chip.dataset.mark)));
  for (const one of copy.querySelectorAll("*")) {
    for (const each of [...one.attributes]) if (!kept.has(each.name) || each.value === "") one.removeAttribute(each.name);
    if (!known.has(one.tagName) || one.tagName === "SPAN" && one.attributes.length === 0) one.replaceWith(...one.childNodes);
  }
  const box = document.createElement("div");
  box.append(...copy.childNodes);
  return box.innerHTML.replace(/<!--mark ([^>]*?)-->/g, (_, mark) => decodeURIComponent(mark));
}

function write(area) {
  const place = area.closest("[data-paper]"), names = new Map([...place.querySelectorAll("[data-name]")].map(one => [one.dataset.path, one.dataset.name]));
  const paper = document.createElement("div"), turn = document.createElement("button"), label = area.labels[0];
  let last = document.createRange(), shown = false;
  paper.className = "paper writing";
  paper.lang = "vi";
  paper.contentEditable = "true";
  for (const [name, value] of [["role", "textbox"], ["aria-multiline", "true"], ["aria-label", label?.textContent ?? ""]]) paper.setAttribute(name, value);
  turn.type = "button";
  turn.className = "button small";
  area.before(turn, paper);

  function show(asWritten) {
    const nodes = asWritten ? asPaper(area.value, names) : null;
    shown = nodes !== null;
    paper.hidden = !shown;
    area.hidden = shown;
    if (shown) paper.replaceChildren(nodes);
    turn.textContent = shown ? say("Sửa dạng mã", "Edit as code") : say("Sửa trên văn bản", "Edit visually");
  }
  const take = () => {
    area.value = asText(paper);
    // forms that keep themselves listen to the text area
    area.dispatchEvent(new Event("input", { bubbles: true }));
  };

  function insert(mark) {
    if (!shown) {
      area.setRangeText(mark, area.selectionStart, area.selectionEnd, "end");
      area.focus();
      area.dispatchEvent(new Event("input", { bubbles: true }));
      return;
    }
    if (!paper.contains(last.startContainer)) { last.selectNodeContents(paper); last.collapse(false); }
    const nodes = asPaper(mark, names), end = nodes.lastChild;
    last.deleteContents();
    last.insertNode(nodes);
    last.setStartAfter(end);
    last.collapse(true);
    paper.focus();
    getSelection().removeAllRanges();
    getSelection().addRange(last);
    take();
  }

  // A click on a field leaves the caret inside it, where the browser drops what is typed.
  function leaveField() {
    const selection = getSelection();
    const field = selection.anchorNode?.parentElement?.closest("[data-mark]");
    if (!field || !paper.contains(field) || !field.contains(selection.focusNode)) return;
    selection.collapse(field.parentNode, [...field.parentNode.childNodes].indexOf(field) + 1);
  }

  document.addEventListener("selectionchange", leaveField);
  paper.addEventListener("keydown", leaveField);
  document.addEventListener("selectionchange", () => { const now = getSelection(); if (now.rangeCount > 0 && paper.contains(now.anchorNode)) last = now.getRangeAt(0).cloneRange(); });
  paper.addEventListener("focus", () => document.execCommand("defaultParagraphSeparator", false, "p"));
  paper.addEventListener("input", take);
  paper.addEventListener("paste", event => { event.preventDefault(); document.execCommand("insertText", false, event.clipboardData.getData("text/plain")); });
  turn.addEventListener("click", () => show(!shown));
  for (const row of place.querySelectorAll("tr[data-name]")) {
    const mark = row.querySelector("code");
    const button = document.createElement("button");
    button.type = "button";
    button.className = "button small";
    const name = document.createElement("span");
    name.className = "unseen";
    name.textContent = ` ${row.dataset.name}`;
    button.append(say("Chèn", "Insert"), name);
    button.addEventListener("click", () => insert(mark.textContent));
    mark.before(button);
  }
  const narrow = place.querySelector("[data-narrow]");
  if (narrow) {
    const plain = words => words.normalize("NFD").replace(/\p{M}/gu, "").replaceAll("đ", "d").replaceAll("Đ", "D").toLowerCase();
    narrow.hidden = false;
    narrow.querySelector("input").addEventListener("input", ({ target }) => {
      const asked = plain(target.value).split(/\s+/);
      for (const group of place.querySelectorAll("[data-group]")) {
        const rows = [...group.querySelectorAll("[data-name]")];
        for (const row of rows) row.hidden = !asked.every(word => plain(`${row.dataset.name} ${group.dataset.group}`).includes(word));
        group.hidden = rows.every(row => row.hidden);
        if (target.value.trim() !== "") group.open = !group.hidden;
      }
    });
  }
  // a mistake is told with its line: there the text has lines
  show(area.getAttribute("aria-invalid") !== "true");
}

for (const area of document.querySelectorAll("[data-paper] textarea")) write(area);
