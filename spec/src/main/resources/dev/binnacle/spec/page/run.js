// Draws the run that RunPage has written into the page. Every text of the run is set as text, never as markup.
"use strict";

const DRAWN_STEPS_MAX = 400;
const LANE_ENTRIES_MAX = 5;
const TABLE_ENTRIES_MAX = 16;
const FATES = { arrives: "", lost: " It does not arrive.", needless: " Only an equal message, sent a moment earlier, arrives." };
const TERM_COLOURS = ["#d5d5d5", "#9fd8a3", "#ffe082", "#9cc9f5", "#f5a9b8", "#c9b3f0", "#ffbe85", "#8fdcd6", "#d4e157"];

const byId = id => document.getElementById(id);
const run = JSON.parse(byId("run").textContent);

let newestStates = {};
for (const step of run.steps) {
  step.hasNewState = step.member in step.states;
  newestStates = step.states = { ...newestStates, ...step.states };
}
const members = [...new Set([...Object.keys(newestStates).map(Number), ...run.steps.map(step => step.member)])]
  .filter(member => member > 0)
  .sort((one, other) => one - other);
const hasClients = run.steps.some(step => step.client);
const clientsX = run.steps.some(step => step.ms >= 0) ? 140 : 70;
const laneWidth = members.length <= 3 ? 140 : 112;
const laneX = member => clientsX + (hasClients ? 70 : 0) + members.indexOf(member) * laneWidth;
const textX = laneX(members.at(-1)) + laneWidth;

let shown = []; // the key steps, or all
let drawn = []; // those around the selected one
let selected;

function add(parent, tag, attributes = {}, text = "") {
  const namespace = tag === "svg" ? byId("arrows").namespaceURI : parent.namespaceURI;
  const element = document.createElementNS(namespace, tag);
  Object.entries(attributes).forEach(([name, value]) => element.setAttribute(name, value));
  element.textContent = text;
  return parent.appendChild(element);
}

const colourOf = term => TERM_COLOURS[term % TERM_COLOURS.length];
const lastDigits = (number, count) => (number < 10 ** count ? "" : "'") + String(number).slice(-count);

function sentenceOf(step) {
  if (step.kind === "request") return `client ${step.client} asks m${step.member}: ${step.text}`;
  if (step.kind === "response") return `m${step.member} answers client ${step.client}: ${step.text}`;
  return `${step.member ? `m${step.member} ` : ""}${step.text}.`;
}

// ---- logs

const range = (first, last) => Array.from({ length: Math.max(0, last - first + 1) }, (_, i) => first + i);

function drawEntry(parent, state, index, x, y, size) {
  const term = state.terms.find(([first]) => first <= index)?.[1];
  const box = { x, y: y - 8, width: size, height: 16, rx: index <= state.snapshot ? 6 : 0, fill: colourOf(term ?? 0) };
  add(parent, "rect", { ...box, class: index > state.durable ? "entry unwritten" : "entry" });
  add(parent, "text", { x: x + size / 2, y, class: "term" }, term === undefined ? "" : lastDigits(term, 2));
  if (index <= state.commit) add(parent, "path", { d: `M${x} ${y + 10}h${size}`, class: "commit" });
}

function drawLogInLane(parent, state, x, y) {
  const isCut = state.last > LANE_ENTRIES_MAX;
  const indexes = range(isCut ? state.last - 2 : 1, state.last);
  if (isCut) add(parent, "text", { x: x + 14, y, class: "index" }, lastDigits(indexes[0], 3) + ":");
  indexes.forEach((index, i) => drawEntry(parent, state, index, x + (isCut ? 30 : 0) + 16 * i, y, 16));
}

// The indexes of the table: those nearest to the end of a log or to a commit index.
function tableIndexes(states) {
  const ends = states.flatMap(state => [state.last, state.commit]);
  const indexes = new Set();
  for (let back = 0; back < TABLE_ENTRIES_MAX && indexes.size < TABLE_ENTRIES_MAX; back++) {
    ends.filter(end => end > back).forEach(end => indexes.add(end - back));
  }
  return [...indexes].sort((one, other) => one - other);
}

function drawMembers(step) {
  const size = 26;
  const indexes = tableIndexes(Object.values(step.states));
  const logCell = row => add(add(row, "td"), "svg", { width: size * Math.max(4, indexes.length) + 2, height: 23 });
  byId("members").replaceChildren();
  const head = add(byId("members"), "tr");
  add(head, "th", { colspan: 2 }, `After step ${step.number}`);
  const scale = logCell(head);
  indexes.forEach((index, i) => add(scale, "text", { x: size * (i + 0.5), y: 13, class: "index" }, lastDigits(index, 3)));
  for (const [member, state] of Object.entries(step.states)) {
    const row = add(byId("members"), "tr");
    add(row, "th", {}, `m${member}`);
    add(row, "td", {}, `${state.role} in term ${state.term}, voted for ${state.vote}${state.isVoteUnwritten ? " (not on disk)" : ""}`);
    const log = logCell(row);
    indexes.forEach((index, i) => index <= state.last && drawEntry(log, state, index, 1 + size * i, 10, size));
    add(row, "td", {}, `commit ${state.commit}${state.snapshot ? `, snapshot ${state.snapshot}` : ""}`);
    add(row, "td", { class: "quiet" }, state.membership);
  }
}

function drawDetails(step) {
  byId("details").replaceChildren();
  const say = text => add(byId("details"), "div", {}, text);
  if (step.source.length) say(`The ${step.client ? "request" : "message"} was sent in step ${step.source[0]}.`);
  for (const [to, text, fate] of step.sent) {
    say(`To ${to ? `m${to}` : "a new member"}: ${text}.${FATES[fate]}`);
  }
  step.remarks.forEach(say);
}

// ---- the diagram

function addRow(step, previous) {
  const row = add(byId("steps"), "div", { id: `step-${step.number}`, class: `step ${step.kind}` });
  row.classList.toggle("named", run.namedSteps.includes(step.number));
  row.classList.toggle("after-gap", previous !== undefined && previous.number + 1 < step.number);
  add(row, "span", { class: "place", style: `width: ${textX}px` }, step.number + (step.ms < 0 ? "" : `   ${step.ms} ms`));
  const text = add(row, "span", { class: "text" });
  if (row.classList.toggle("forbidden", step.number === run.forbiddenStep)) add(text, "b", { class: "tag model" }, run.isUnmodelled ? "not modelled" : "forbidden");
  if (row.classList.toggle("violation", step.number === run.violationStep)) add(text, "b", { class: "tag" }, run.firstRepeatedStep ? "no progress" : "violation");
  if (run.firstRepeatedStep && step.number >= run.firstRepeatedStep && step.number < run.stepCount) {
    row.classList.add("named");
    add(text, "b", { class: "tag" }, "repeats");
  }
  text.append(sentenceOf(step));
  if (step.kind === "core" && step.states[step.member]?.isVoteUnwritten) {
    add(text, "span", { class: "quiet" }, " Its term or vote is not on disk yet.");
  }
  row.onclick = () => select(step);
  return row;
}

const addPath = (d, kind, more = {}) => add(byId("drawing"), "path", { d, class: kind, ...more });

function drawMessages(step, heights) {
  const x = laneX(step.member);
  const y = heights.get(step.number);
  const [sourceStep, sourceMember] = step.source;
  const sourceY = heights.get(sourceStep);
  if (step.client) {
    const clientX = clientsX + (step.client % 5) * 6;
    addPath(step.kind === "request" ? `M${clientX} ${y}H${x}` : `M${x} ${y}H${clientX}`, "arrow call");
    if (sourceY) addPath(`M${clientX} ${sourceY}V${y}`, "open-call");
  } else if (sourceStep) {
    addPath(`M${laneX(sourceMember)} ${sourceY ?? y - 14}L${x} ${y}`, sourceY ? "arrow" : "arrow cut");
  }
  for (const to of new Set(step.sent.filter(([, , fate]) => fate === "lost").map(([to]) => to))) {
    const lanes = members.includes(to) ? (laneX(to) - x) / laneWidth : 1;
    const endX = x + Math.sign(lanes) * 6 + lanes * 12;
    addPath(`M${x} ${y}Q${x} ${y + 16} ${endX} ${y + 16}m-3 -3l6 6m0 -6l-6 6`, "loss");
  }
}

function drawDiagram() {
  byId("steps").replaceChildren();
  byId("drawing").replaceChildren();
  const rows = drawn.map((step, i) => addRow(step, drawn[i - 1]));
  const heights = new Map(rows.map((row, i) => [drawn[i].number, row.offsetTop + row.offsetHeight / 2]));
  const bottom = byId("steps").offsetHeight;
  members.forEach(member => addPath(`M${laneX(member)} 0V${bottom}`, "lane"));
  drawn.forEach((step, i) => {
    for (const member of members.filter(each => step.states[each]?.role === "leader")) {
      const d = `M${laneX(member)} ${heights.get(step.number)}V${heights.get(drawn[i + 1]?.number) ?? bottom}`;
      addPath(d, "leader", { stroke: colourOf(step.states[member].term), "stroke-width": 7 });
    }
  });
  const ofMembers = drawn.filter(step => step.member);
  ofMembers.forEach(step => drawMessages(step, heights));
  for (const step of ofMembers) {
    const [x, y] = [laneX(step.member), heights.get(step.number)];
    add(byId("drawing"), "circle", { cx: x, cy: y, r: 3.5, fill: step.kind === "fault" ? "var(--red)" : "CanvasText" });
    if (step.hasNewState) drawLogInLane(byId("drawing"), step.states[step.member], x + 14, y - 1);
  }
  byId("earlier").hidden = drawn[0] === shown[0];
  byId("later").hidden = drawn.at(-1) === shown.at(-1);
}

// ---- moving through the run

function select(step) {
  if (!step) return;
  selected = step;
  const isDrawn = drawn.includes(step);
  if (!isDrawn) {
    const first = Math.max(0, Math.min(shown.indexOf(step) - DRAWN_STEPS_MAX / 2, shown.length - DRAWN_STEPS_MAX));
    drawn = shown.slice(first, first + DRAWN_STEPS_MAX);
  }
  drawMembers(step);
  drawDetails(step);
  if (!isDrawn) drawDiagram();
  document.querySelector(".selected")?.classList.remove("selected");
  byId(`step-${step.number}`).classList.add("selected");
  byId(`step-${step.number}`).scrollIntoView({ block: isDrawn ? "nearest" : "center" });
}

function show(number) {
  const showsAll = byId("all").checked || !run.keySteps.length;
  shown = showsAll ? run.steps : run.steps.filter(step => run.keySteps.includes(step.number));
  drawn = [];
  byId("extent").textContent = shown.length === run.stepCount
    ? `The run has ${run.stepCount} steps.`
    : `The page shows ${shown.length} of ${run.stepCount} steps${showsAll ? "" : ": the failure, its causes, and the last faults and elections"}.`;
  select(shown.find(step => step.number >= number) ?? shown.at(-1));
}

function move(from, count) {
  select(shown[Math.max(0, Math.min(shown.length - 1, shown.indexOf(from) + count))]);
}

function findNext(text) {
  const found = run.steps.filter(step => [sentenceOf(step), ...step.remarks].join("\n").includes(text));
  const next = found.find(step => step.number > selected.number) ?? found[0];
  byId("search").setCustomValidity(next ? "" : "No step has this text.");
  if (byId("search").reportValidity()) {
    byId("all").checked ||= !shown.includes(next);
    show(next.number);
  }
}

function drawHeader() {
  const verdict = run.violation || (run.forbidden ? `This run takes a step that the model ${run.isUnmodelled ? "lacks" : "forbids"}` : "No property is violated");
  document.title = byId("verdict").textContent = verdict.replace(/\.?$/, ".");
  byId("verdict").classList.toggle("failed", Boolean(run.violation || run.forbidden));
  byId("verdict").classList.toggle("long", verdict.length > 250);
  const [sentence, guard] = run.forbidden.split(/(?=\[\w+ requires )/);
  byId("forbidden").hidden = !run.forbidden;
  byId("forbidden").textContent = sentence;
  add(byId("forbidden"), "code", {}, guard);
  byId("choice").hidden = !run.keySteps.length;
  byId("source").hidden = !run.source;
  byId("source").querySelector("pre").textContent = run.source;
  if (hasClients) add(byId("lanes"), "span", { style: `left: ${clientsX + 12}px` }, "clients");
  members.forEach(member => add(byId("lanes"), "span", { style: `left: ${laneX(member)}px` }, `m${member}`));
  byId("lanes").style.minWidth = byId("diagram").style.minWidth = `${textX + 360}px`;
}

const MOVES = { ArrowUp: -1, ArrowLeft: -1, ArrowDown: 1, ArrowRight: 1, PageUp: -20, PageDown: 20, Home: -Infinity, End: Infinity };
document.onkeydown = event => {
  if (event.target === byId("search")) {
    if (event.key === "Enter") findNext(event.target.value);
  } else if (event.key in MOVES && !event.altKey && !event.metaKey) {
    event.preventDefault();
    move(selected, MOVES[event.key]);
  }
};
const showFailure = () => show(run.violationStep || run.forbiddenStep);
byId("verdict").onclick = showFailure;
byId("forbidden").onclick = () => show(run.forbiddenStep);
byId("all").onchange = window.onresize = () => show(selected?.number);
byId("earlier").onclick = () => move(drawn[0], -1);
byId("later").onclick = () => move(drawn.at(-1), 1);
drawHeader();
showFailure();
