'use strict';
// Fills the page of a test under faults, and gives timeaxis.js its lanes. Text of the run only ever becomes text nodes.

const at = call => call.atNs / 1e9;
const zone = data.start.slice(23);

/** The time of day at a second of the run, in the time zone of its machine. */
const wallClock = second => new Date(Date.parse(data.start.slice(0, 23) + 'Z') + second * 1000).toISOString().slice(11, 23);

const describeCall = call => `${call.client}: ${call.text} at ${seconds(at(call))}, ${wallClock(at(call))}`;

/** Called by timeaxis.js for the instant that the reader has picked. */
function showOperations(second) {
  byId('instant').replaceChildren(element('b', {}, seconds(second)), ` is ${wallClock(second)} ${zone} by the wall clock`);
  document.querySelector('iframe.witness').contentWindow.postMessage({ atNs: second * 1e9 }, '*');
}

function showHead() {
  const style = { VIOLATION: 'INVALID', UNDECIDED: 'UNKNOWN' }[data.verdict] ?? 'VALID';
  document.title = `${data.verdict} · ${data.title}`;
  byId('verdict').append(element('span', { class: 'verdict big ' + style }, data.verdict));
  byId('title').textContent = data.title;
  const facts = { model: data.model, nodes: data.members.length, faults: data.faults.length, seed: data.seed, '0 s is': `${data.start.slice(0, 10)} ${wallClock(0)} ${zone}` };
  byId('facts').append(...Object.entries(facts).map(([name, value]) => element('span', {}, name + ' ', element('b', {}, String(value)))));
  byId('cause').append(...data.cause.map(sentence => element('p', {}, sentence)));
  const explanation = byId('explanation');
  for (const sentence of data.sentences) {
    if (!sentence.startsWith('  ')) explanation.append(element('p', {}, sentence));
    else if (explanation.lastChild?.tagName === 'PRE') explanation.lastChild.append('\n' + sentence.slice(2));
    else explanation.append(element('pre', {}, sentence.slice(2)));
  }
}

function showFaults() {
  byId('injected').hidden = data.faults.length === 0;
  for (const fault of data.faults) {
    fault.tip = `${fault.label}\n${seconds(fault.from)} to ${seconds(fault.to)}, from ${wallClock(fault.from)}\n${fault.evidence}`;
    const contradicted = fault.contradicted.some(calls => calls > 0) ? 'number missing' : 'number soft';
    byId('fault-rows').append(element('tr', {},
      element('td', { class: 'when' }, element('button', { class: 'at', 'data-at': fault.from }, `${fault.from.toFixed(1)} to ${fault.to.toFixed(1)} s`)),
      element('td', { class: 'when' }, wallClock(fault.from)), element('td', { class: 'name' }, fault.label),
      element('td', { class: 'number' }, fault.calls.join(' · ')), element('td', { class: contradicted }, fault.contradicted.join(' · ')),
      element('td', { class: fault.isApplied ? null : 'missing' }, fault.evidence)));
  }
  byId('replay').textContent = `.seed(${data.seed}L)` + (data.faultFile ? '.replay(Path.of("faults.txt"))' : '');
  byId('fault-file').textContent = data.faultFile;
  if (!data.faultFile) byId('fault-command').style.display = 'none';
}

function showLogs() {
  byId('log-viewer').hidden = data.logs.length === 0;
  byId('log-tools').prepend(...data.logs.map(node => element('button', { class: 'member-log', 'data-of': 'log-' + node }, node)));
  if (data.logs.length === 0) byId('log-files').append("Nodes in the JVM have no logs of their own; they write to the test's output.");
  else byId('log-files').append('The page has the last mebibyte of ', ...data.logs.flatMap(node => [element('a', { href: node + '.log' }, node + '.log'), ' ']));
}

/** Joins anomalies of one kind whose calls lie so close that their marks would touch. */
function seriesOf(anomalies, side, secondsApart) {
  const series = [];
  for (const anomaly of anomalies.toSorted((a, b) => a.kind.localeCompare(b.kind) || at(a[side]) - at(b[side]))) {
    const last = series.at(-1)?.at(-1);
    if (last?.kind === anomaly.kind && at(anomaly[side]) - at(last[side]) <= secondsApart) series.at(-1).push(anomaly);
    else series.push([anomaly]);
  }
  return series;
}

function anomalyLanes(side, frame) {
  const share = data.anomalyCount / data.anomalies.length;
  const barOf = series => {
    const last = series.at(-1), text = `${share > 1 ? 'about ' : ''}${count(series.length * share)} ${last.kind}`;
    return {
      from: at(series[0][side]), to: at(last[side]), text, fill: colour('invalid'), pick: () => pickInstant(at(last[side])),
      tip: `${text}; the last:\ncontradicts ${describeCall(last.contradicted)}\nshown by ${describeCall(last.revealing)}`,
    };
  };
  const apart = (frame.max - frame.min) / 50;
  return data.members.map(node => ({ label: node, bars: seriesOf(data.anomalies.filter(each => each[side].node === node), side, apart).map(barOf) }));
}

function errorLanes() {
  const barOf = spell => ({
    from: spell.from, to: spell.to, fill: colour('unknown'), hatched: true, pick: () => pickInstant(spell.from),
    text: `${count(spell.count)} × ${spell.firstError.replace(/^(\w+\.)+|:.*/g, '')}`,
    tip: `${count(spell.count)} times, from ${wallClock(spell.from)}:\n${spell.firstError}`,
  });
  return data.members.map(node => ({ label: node, bars: data.errors.filter(spell => spell.node === node).map(barOf) }));
}

/** The lanes that timeaxis.js draws beside its own, by the id of their element. */
const moreLanes = { contradicted: frame => anomalyLanes('contradicted', frame), revealing: frame => anomalyLanes('revealing', frame), errors: errorLanes };

for (const [id, things] of Object.entries({ faults: data.faults, contradicted: data.anomalies, revealing: data.anomalies, errors: data.errors })) {
  if (things.length === 0) byId(id).closest('figure').remove();
}
data.unavailable = [];
data.firstLook = data.anomalies.length > 0 ? at(data.anomalies.at(-1).contradicted) : data.faults[0]?.from ?? 0;
byId('latency-tag').append(...Object.keys(data.latency).map(tag => element('option', {}, tag)));
showHead();
showFaults();
showLogs();
