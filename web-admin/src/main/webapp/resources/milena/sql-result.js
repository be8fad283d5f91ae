// The table of an interactive query's result. It applies the query's inserts, updates and deletes, and draws at most a thousand rows.
window.MilenaSqlResult = function (table, columns) {
  'use strict';
  const MAX_DRAWN = 1000;
  const MAX_CELL_CHARS = 2000;
  const numeric = columns.map(column => /^(TINYINT|SMALLINT|INT|INTEGER|BIGINT|DECIMAL|FLOAT|DOUBLE)\b/.test(column.type));
  const rows = new Set();
  const byValues = new Map();
  let retracted = null; // the row of the last -U, whose place the following +U takes

  function add(row, values) {
    const key = JSON.stringify(values);
    Object.assign(row, {values: values, element: null});
    rows.add(row);
    if (!byValues.has(key)) byValues.set(key, []);
    byValues.get(key).push(row);
  }

  function take(values) {
    const key = JSON.stringify(values);
    const same = byValues.get(key) || [];
    if (same.length === 1) byValues.delete(key);
    return same.pop() || null;
  }

  function apply(change) {
    const replaced = retracted;
    retracted = null;
    if (change.op === '+U' && replaced) return add(replaced, change.values);
    rows.delete(replaced);
    if (change.op === '-U') retracted = take(change.values);
    else if (change.op === '-D') rows.delete(take(change.values));
    else add({}, change.values);
  }

  function current() { return Array.from(rows).filter(row => row !== retracted); }

  function build(row) {
    const line = document.createElement('tr');
    row.values.forEach(function (value, i) {
      const cell = line.insertCell();
      cell.textContent = value === null ? 'NULL' : value.length > MAX_CELL_CHARS ? value.slice(0, MAX_CELL_CHARS) + '…' : value;
      cell.classList.toggle('null', value === null);
      cell.classList.toggle('number', numeric[i]);
      if (cell.textContent.length > 40) cell.title = cell.textContent;
    });
    return line;
  }

  // Draws the first rows, or the newest ones, and returns how many there are and how many are drawn.
  function draw(newest) {
    const all = current();
    const drawn = new Set(newest ? all.slice(-MAX_DRAWN) : all.slice(0, MAX_DRAWN));
    all.forEach(function (row) { row.element = drawn.has(row) ? row.element || build(row) : null; });
    const box = table.parentElement;
    const follow = newest && box.scrollTop + box.clientHeight >= box.scrollHeight - 4;
    body.replaceChildren(...Array.from(drawn, row => row.element));
    if (follow) box.scrollTop = box.scrollHeight;
    return {total: all.length, drawn: drawn.size};
  }

  table.replaceChildren();
  table.createTHead().insertRow().append(...columns.map(function (column, i) {
    const header = Object.assign(document.createElement('th'), {scope: 'col', textContent: column.name, className: numeric[i] ? 'number' : ''});
    header.append(Object.assign(document.createElement('span'), {textContent: column.type, title: column.type}));
    return header;
  }));
  const body = table.createTBody();

  return {apply: apply, draw: draw, lines: () => [columns.map(column => column.name), ...current().map(row => row.values)]};
};
