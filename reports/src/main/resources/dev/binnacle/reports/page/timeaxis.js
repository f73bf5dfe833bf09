'use strict';
// The timeline of a campaign: faults, leaders, unavailable windows, throughput and latency on a common time axis.
// The harness draws the page of a test with it too, and adds lanes as `moreLanes`.

const LEFT = 62;
const charts = [];
const view = { min: 0, max: data.durationS };
let selected; // the selected instant

const faultNames = [...new Set(data.faults.map(fault => fault.fault))];
const members = data.members;

function pickInstant(at) {
  selected = at;
  drawAllLanes();
  showOperations(at);
}

function faultLanes() {
  const targets = [...new Set(data.faults.flatMap(fault => fault.targets))]
    .sort((a, b) => a.includes('>') - b.includes('>') || a.localeCompare(b, 'en', { numeric: true }));
  return targets.map(target => ({
    label: target.replace('>', ' → '),
    bars: data.faults.filter(fault => fault.targets.includes(target)).map(fault => ({
      from: fault.from, to: fault.to ?? data.durationS, text: fault.fault,
      fill: palette(faultNames.indexOf(fault.fault)), hatched: !fault.isApplied, tip: fault.tip, pick: () => pickInstant(fault.from),
    })),
  }));
}

function leaderLanes() {
  const bars = data.leaders.map((leader, index) => ({
    from: leader.at, to: data.leaders[index + 1]?.at ?? data.durationS,
    text: leader.member ? leader.member + (leader.term === undefined ? '' : ' · term ' + leader.term) : 'none',
    fill: leader.member ? palette(members.indexOf(leader.member)) : colour('invalid'), hatched: !leader.member,
    tip: (leader.member ? leader.member + ' leads' : 'no known leader')
      + (leader.term === undefined ? '' : ', term ' + leader.term) + '\nfrom ' + seconds(leader.at),
    pick: () => pickInstant(leader.at),
  }));
  return [{ label: 'leader', bars }];
}

function downLanes() {
  return [...new Set(data.unavailable.map(window => window.what))].map(what => ({
    label: what,
    bars: data.unavailable.filter(window => window.what === what).map(window => ({
      from: window.from, to: window.to, text: seconds(window.to - window.from), fill: colour('invalid'),
      tip: `no ${what} succeeded for ${seconds(window.to - window.from)}\n${seconds(window.from)} to ${seconds(window.to)}`,
      pick: () => pickInstant(window.from),
    })),
  }));
}

function frameOf() {
  const chart = charts[0];
  if (!chart) return { left: LEFT, width: Math.max(1, byId('throughput').clientWidth - LEFT - 10), min: view.min, max: view.max };
  return { left: chart.bbox.left / devicePixelRatio, width: Math.max(1, chart.bbox.width / devicePixelRatio), min: view.min, max: view.max };
}

function drawAllLanes() {
  const frame = frameOf();
  const all = { faults: faultLanes, leaders: leaderLanes, down: downLanes, ...(typeof moreLanes === 'undefined' ? {} : moreLanes) };
  for (const [id, lanes] of Object.entries(all)) {
    if (byId(id)) drawLanes(byId(id), lanes(frame), frame, selected);
  }
}

/** Draws coloured bands for faults and unavailable windows behind the curves. */
function bands(chart) {
  const band = (from, to, fill) => {
    const left = Math.max(chart.valToPos(from, 'x', true), chart.bbox.left);
    const right = Math.min(chart.valToPos(to, 'x', true), chart.bbox.left + chart.bbox.width);
    if (right > left) { chart.ctx.fillStyle = fill; chart.ctx.fillRect(left, chart.bbox.top, right - left, chart.bbox.height); }
  };
  chart.ctx.save();
  data.faults.forEach(fault => band(fault.from, fault.to ?? data.durationS, colour('fault-band')));
  data.unavailable.forEach(window => band(window.from, window.to, colour('down-band')));
  chart.ctx.restore();
}

function axes(unit, values) {
  const common = { stroke: colour('soft'), grid: { stroke: colour('grid'), width: 1 }, ticks: { stroke: colour('grid') }, font: '12px system-ui, sans-serif' };
  return [
    { ...common, values: (chart, marks) => marks.map(mark => mark + ' s') },
    { ...common, size: LEFT, values: (chart, marks) => marks.map(mark => mark === null ? null : values(mark)) },
  ];
}

function timeChart(host, height, series, columns, extra) {
  const chart = new uPlot({
    width: host.clientWidth, height, padding: [10, 26, 0, 0],
    cursor: { sync: { key: 'time' }, drag: { x: true, y: false }, points: { size: 6 } },
    hooks: {
      drawClear: [bands],
      setScale: [(self, key) => {
        if (key === 'x' && self === charts[0]) { view.min = self.scales.x.min; view.max = self.scales.x.max; drawAllLanes(); }
      }],
      setCursor: [self => { if (self.cursor.event) moveLaneCursors(self.cursor.left < 0 ? null : self.cursor.left + self.bbox.left / devicePixelRatio); }],
      ready: [self => {
        let down = null;
        self.over.addEventListener('mousedown', event => { down = event.clientX; });
        self.over.addEventListener('click', event => {
          if (down !== null && Math.abs(event.clientX - down) < 4) pickInstant(self.posToVal(self.cursor.left, 'x'));
        });
        self.over.addEventListener('mouseleave', () => moveLaneCursors(null));
      }],
    },
    ...extra,
    series: [{ label: 'time', value: (self, value) => value === null ? '–' : seconds(value) }, ...series],
  }, columns, host);
  charts.push(chart);
}

const lineOf = (label, index, value, more = {}) =>
  ({ label, stroke: palette(index), width: 1.6, points: { show: false }, spanGaps: false, value: (self, at) => value(at), ...more });

function throughputChart() {
  const { at, ok, fail, info, workloads } = data.throughput;
  const total = at.map((instant, index) => ok.reduce((sum, column) => sum + (column[index] ?? 0), 0));
  const workload = Math.max(0, byId('workload').selectedIndex);
  const series = [lineOf('ok, all', 0, count), lineOf('ok, ' + (workloads[workload] ?? 'none'), 2, count, { dash: [2, 3] })];
  series.push(lineOf('fail: no effect', 0, count, { stroke: colour('unknown'), dash: [5, 4] }));
  series.push(lineOf('info: unknown outcome', 0, count, { stroke: colour('invalid'), dash: [5, 4] }));
  timeChart(byId('throughput'), 210, series, [at, total, ok[workload] ?? [], fail, info], {
    axes: axes('/s', mark => mark.toLocaleString('en')), scales: { x: { time: false, range: (self, min, max) => [min ?? 0, max ?? data.durationS] }, y: { range: (self, min, max) => [0, Math.max(1, max * 1.08)] } },
  });
}

function latencyChart(tag) {
  const host = byId('latency');
  const shown = data.latency[tag];
  const series = [['p50', 2], ['p99', 0], ['max', 1]].map(([label, index]) => lineOf(label, index, latency));
  timeChart(host, 210, series, [shown.at, shown.p50, shown.p99, shown.max], {
    axes: axes('', latency), scales: { x: { time: false, range: (self, min, max) => [min ?? 0, max ?? data.durationS] }, y: { distr: 3, log: 10 } },
  });
}

function drawTimeAxis() {
  charts.splice(0).forEach(chart => chart.destroy());
  byId('fault-legend')?.replaceChildren(...faultNames.map((name, index) =>
    element('span', {}, element('i', { style: 'background:' + palette(index) }), name)));
  throughputChart();
  if (byId('latency')) latencyChart(byId('latency-tag').value);
  resetView();
}

function resetView() {
  charts.forEach(chart => chart.setScale('x', { min: 0, max: data.durationS }));
  view.min = 0;
  view.max = data.durationS;
  drawAllLanes();
}

byId('workload').append(...data.throughput.workloads.map(name => element('option', {}, name)));
byId('workload').addEventListener('change', drawTimeAxis);
drawOnChange(drawTimeAxis);
pickInstant(data.firstLook);
byId('whole').addEventListener('click', resetView);
byId('latency-tag')?.addEventListener('change', drawTimeAxis);
for (const button of document.querySelectorAll('button.at')) {
  button.addEventListener('click', () => {
    pickInstant(Number(button.dataset.at));
    byId('time').scrollIntoView({ behavior: 'smooth' });
  });
}
