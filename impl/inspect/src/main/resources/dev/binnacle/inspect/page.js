'use strict';
const byId = id => document.getElementById(id);
const count = value => Math.round(value).toLocaleString('en');

function bytes(value) {
  const units = ['B', 'kB', 'MB', 'GB', 'TB'];
  let unit = 0;
  while (value >= 999.5 && unit < units.length - 1) { value /= 1000; unit++; }
  return (unit === 0 || value >= 9.95 ? value.toFixed(0) : value.toFixed(1)) + ' ' + units[unit];
}

const time = seconds => new Date(seconds * 1000).toISOString().slice(0, 16).replace('T', ' ') + 'Z';

/** Creates an element. Functions in `attributes` become event listeners. Children are elements or text, never markup. */
function element(name, attributes = {}, ...children) {
  const isSvg = ['svg', 'rect', 'text', 'title', 'line', 'g'].includes(name);
  const made = isSvg ? document.createElementNS('http://www.w3.org/2000/svg', name) : document.createElement(name);
  for (const [key, value] of Object.entries(attributes)) {
    if (typeof value === 'function') made.addEventListener(key, value);
    else if (value !== undefined) made.setAttribute(key, value);
  }
  made.append(...children);
  return made;
}

async function load() {
  const packed = Uint8Array.from(atob(byId('data').textContent), char => char.charCodeAt(0));
  const stream = new Blob([packed]).stream().pipeThrough(new DecompressionStream('gzip'));
  return JSON.parse(await new Response(stream).text());
}

/** The same resource has the same colour everywhere. */
const colours = new Map();
const colour = name => {
  if (!colours.has(name)) colours.set(name, `var(--c${colours.size % 8})`);
  return colours.get(name);
};

function showFacts(data) {
  byId('title').textContent = document.title = data.source;
  byId('state').textContent = data.format + ' at revision ' + count(data.revision)
    + (data.time ? ' (' + data.time.slice(0, 16).replace('T', ' ') + 'Z)' : '')
    + (data.compactedRevision ? ', compacted at ' + count(data.compactedRevision) : ', not compacted');
  const facts = {
    'keys': count(data.keys), 'newest versions': bytes(data.newestBytes), 'with history': bytes(data.storedBytes),
    'file': bytes(data.fileBytes), 'freed by a defragmentation': bytes(data.freeBytes),
    'after a compaction': bytes(data.freeBytesAfterCompaction),
  };
  for (const [name, value] of Object.entries(facts)) {
    byId('facts').append(element('div', {}, element('dt', {}, name), element('dd', {}, value)));
  }
}

function row(cells, tag = 'td') {
  return element('tr', {}, ...cells.map(([content, style]) => element(tag, { class: style }, content)));
}

function keyTable(table, keys) {
  const head = [['size'], ['with history', 'wide'], ['changes'], ['revision', 'wide'], ['key', 'key']];
  table.replaceChildren(element('thead', {}, row(head, 'th')), element('tbody', {}, ...keys.map(key => row([
    [bytes(key.newestBytes)], [bytes(key.storedBytes), 'wide'], [count(key.changes)], [count(key.revision), 'wide'],
    [element('span', { class: key.deleted ? 'deleted' : undefined, title: key.deleted ? 'deleted' : undefined }, key.key), 'key'],
  ]))));
}

/** Adds the rows of a folder's children below its own row when it is opened. */
function folderRow(folder, depth) {
  const children = folder.folders || [];
  let opened = null;
  const name = children.length === 0
    ? element('span', { class: 'leaf' }, folder.name || '(all)')
    : element('button', { 'aria-expanded': 'false', click: toggle }, folder.name || '(all)');
  const lastChange = folder.time ? folder.time.slice(0, 16).replace('T', ' ') : count(folder.revision);
  const made = row([
    [count(folder.keys)], [bytes(folder.newestBytes), 'wide'], [bytes(folder.storedBytes)], [lastChange, 'wide'], [name, 'key'],
  ]);
  name.style.marginLeft = depth * 16 + 'px';

  function toggle() {
    if (opened) {
      opened.forEach(child => child.close());
      opened = null;
    } else {
      opened = children.map(child => folderRow(child, depth + 1));
      if (folder.omittedFolders) opened.push(omittedRow(folder, depth + 1));
      made.after(...opened.map(child => child.row));
    }
    name.setAttribute('aria-expanded', String(opened !== null));
  }
  return {
    row: made,
    toggle,
    first: () => opened && opened[0],
    isSingle: children.length === 1,
    close() {
      if (opened) toggle();
      made.remove();
    },
  };
}

function omittedRow(folder, depth) {
  const text = element('span', { class: 'leaf soft' }, count(folder.omittedFolders) + ' smaller');
  text.style.marginLeft = depth * 16 + 'px';
  const made = row([[''], ['', 'wide'], [bytes(folder.omittedBytes)], ['', 'wide'], [text, 'key']]);
  return { row: made, close: () => made.remove() };
}

function showTree(data) {
  const body = element('tbody');
  const head = [['keys'], ['newest', 'wide'], ['with history'], ['last change', 'wide'], ['folder', 'key']];
  byId('tree').append(element('thead', {}, row(head, 'th')), body);
  let folder = folderRow(data.tree, 0);
  body.append(folder.row);
  if (!data.tree.folders) return;
  folder.toggle();
  while (folder.isSingle) { // expand the prefix that all keys share
    folder = folder.first();
    if (folder.toggle) folder.toggle();
  }
}

/** Divides a rectangle into areas of the given sizes, each as square as possible ("squarified treemap"). */
function divide(items, box) {
  const total = items.reduce((sum, item) => sum + item.size, 0);
  const result = [];
  let { x, y, width, height } = box, rest = total, start = 0;
  while (start < items.length && rest > 0) {
    const isWide = width >= height, side = isWide ? height : width, area = width * height;
    let end = start, sum = 0, worst = Infinity;
    while (end < items.length) {
      const next = sum + items[end].size, thickness = next / rest * area / side;
      const ratio = Math.max(...[items[start], items[end]].map(item => {
        const length = item.size / next * side;
        return Math.max(length / thickness, thickness / length);
      }));
      if (ratio > worst) break;
      worst = ratio; sum = next; end++;
    }
    const thickness = sum / rest * (isWide ? width : height);
    let offset = 0;
    for (const item of items.slice(start, end)) {
      const length = item.size / sum * side;
      result.push({ item, box: isWide
        ? { x, y: y + offset, width: thickness, height: length }
        : { x: x + offset, y, width: length, height: thickness } });
      offset += length;
    }
    if (isWide) { x += thickness; width -= thickness; } else { y += thickness; height -= thickness; }
    rest -= sum; start = end;
  }
  return result;
}

function drawMap(data, outer, inner) {
  const groups = new Map();
  for (const group of data.groups) {
    const name = group[outer] || '(none)';
    if (!groups.has(name)) groups.set(name, { name, size: 0, parts: [] });
    groups.get(name).size += group.storedBytes;
    groups.get(name).parts.push({ name: group[inner], size: group.storedBytes, keys: group.keys });
  }
  const largest = list => list.sort((one, other) => other.size - one.size);
  const map = byId('map'), areas = [];
  const whole = { x: 0, y: 0, width: map.clientWidth, height: map.clientHeight };
  for (const { item: group, box } of divide(largest([...groups.values()]), whole)) {
    for (const { item: part, box: area } of divide(largest(group.parts), box)) {
      if (area.width < 2 || area.height < 2) continue;
      const label = group.name + (part.name ? ' / ' + part.name : '');
      const text = label + ': ' + bytes(part.size) + ', ' + count(part.keys) + ' keys';
      const hasText = area.width > 46 && area.height > 20;
      const made = element('button', { title: text, 'aria-label': text, click: () => search([group.name, part.name]) },
        ...(hasText ? [element('b', {}, group.name), (part.name ? part.name + ' ' : '') + bytes(part.size)] : []));
      Object.assign(made.style, {
        left: area.x + 'px', top: area.y + 'px', width: area.width + 'px', height: area.height + 'px',
        background: colour(group.name), padding: hasText ? '' : 0,
      });
      areas.push(made);
    }
  }
  map.replaceChildren(...areas);
}

function showMap(data) {
  const buttons = { resource: byId('by-resource'), namespace: byId('by-namespace') };
  let outer = 'resource';
  const draw = () => drawMap(data, outer, outer === 'resource' ? 'namespace' : 'resource');
  for (const [name, button] of Object.entries(buttons)) {
    button.addEventListener('click', () => {
      outer = name;
      for (const other of Object.values(buttons)) other.setAttribute('aria-pressed', String(other === button));
      draw();
    });
  }
  draw();
  addEventListener('resize', draw);
}

/** Bars of equal revisions; as high as the writes a minute if the times are known, else as the writes. */
function drawRates(rates) {
  const seconds = rates.epochSeconds, box = byId('rates');
  const minutes = range => seconds ? Math.max(1, seconds[range + 1] - seconds[range]) / 60 : 1;
  const series = Object.entries(rates.writes).map(([name, writes]) => [name, writes.map((value, range) => value / minutes(range))]);
  const length = series[0][1].length, width = box.clientWidth, height = 200, left = 50, bottom = 20;
  const sums = Array.from({ length }, (unused, range) => series.reduce((sum, [, writes]) => sum + writes[range], 0));
  const highest = Math.max(1, ...sums), step = (width - left) / length;
  const svg = element('svg', { viewBox: `0 0 ${width} ${height}`, role: 'img', 'aria-label': 'Writes over revisions' });
  const revision = range => count(rates.firstRevision + range * rates.rangeRevisions);
  const at = range => seconds ? time(seconds[range]) : revision(range);
  for (let range = 0; range < length; range++) {
    const bar = element('g', {});
    let top = height - bottom;
    series.forEach(([name, writes]) => {
      const size = writes[range] / highest * (height - bottom - 8);
      top -= size;
      if (size > 0) {
        bar.append(element('rect', { x: left + range * step, y: top, width: Math.max(1, step - 1), height: size, fill: colour(name || '(none)') }));
      }
    });
    const parts = series.filter(([, writes]) => writes[range] > 0).map(([name, writes]) => `${name || '(none)'}: ${count(writes[range])}`);
    bar.append(element('title', {}, [`revision ${revision(range)}, ${at(range)}`, ...parts].join('\n')));
    svg.append(bar);
  }
  svg.append(element('text', { x: left - 6, y: 14, 'text-anchor': 'end' }, count(highest)));
  svg.append(element('text', { x: left - 6, y: height - bottom, 'text-anchor': 'end' }, '0'));
  svg.append(element('text', { x: left, y: height - 4 }, at(0)));
  svg.append(element('text', { x: width, y: height - 4, 'text-anchor': 'end' }, at(length - 1)));
  box.replaceChildren(svg);
}

function showRates(data) {
  const rates = data.rates, names = Object.keys(rates.writes);
  if (names.length === 0) {
    byId('rate-note').textContent = 'All history is compacted.';
    return;
  }
  const seconds = rates.epochSeconds, duration = seconds ? seconds[seconds.length - 1] - seconds[0] : 0;
  const writes = Object.values(rates.writes).flat().reduce((sum, value) => sum + value, 0);
  byId('rate-note').textContent = `${count(writes)} writes since revision ${count(rates.firstRevision)}`
    + (duration > 0 ? `, ${count(writes / duration * 60)} a minute` : '')
    + `; a bar for each ${count(rates.rangeRevisions)} revisions`
    + (seconds ? ', as high as the writes a minute' : '');
  byId('legend').append(...names.map(name => {
    const mark = element('i');
    mark.style.background = colour(name || '(none)');
    return element('span', {}, mark, name || '(none)');
  }));
  drawRates(rates);
  addEventListener('resize', () => drawRates(rates));
}

let searched = [], searchedOf = 0;

function find() {
  const words = byId('search').value.toLowerCase().split(/\s+/).filter(word => word);
  byId('found').hidden = words.length === 0;
  if (words.length === 0) return;
  const found = searched.filter(({ text }) => words.every(word => text.includes(word))).map(({ key }) => key);
  const size = found.reduce((sum, key) => sum + key.storedBytes, 0);
  byId('found-note').textContent = `${count(found.length)} keys, ${bytes(size)} with history`
    + (found.length > 200 ? '; the 200 largest are listed' : '')
    + (searched.length < searchedOf ? `. The page has the largest ${count(searched.length)} of ${count(searchedOf)} keys.` : '');
  keyTable(byId('found-keys'), found.slice(0, 200));
}

/** Searches the keys of a group of the map. */
function search(names) {
  const parts = names.filter(name => name && !name.startsWith('(')).map(name => '/' + name.split('.')[0].replace(/^nodes$/, 'minions') + '/');
  byId('search').value = parts.join(' ');
  find();
  byId('search').scrollIntoView({ block: 'start' });
}

load().then(data => {
  showFacts(data);
  searched = data.searched.map(key => ({ key, text: key.key.toLowerCase() }));
  searchedOf = data.searchedOf;
  byId('search').addEventListener('input', find);
  showMap(data);
  showTree(data);
  showRates(data);
  keyTable(byId('largest'), data.largest);
  keyTable(byId('changed'), data.mostChanged);
  document.body.dataset.ready = 'true';
});
