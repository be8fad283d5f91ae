// The SQL editor's text area: completion of tables, columns and keywords, and the mark at an error's position.
window.MilenaSqlInput = function (area, mirror, list, catalog, text) {
  'use strict';
  const MAX_COMPLETIONS = 10;
  const MAX_TABLES_IN_STATEMENT = 8;
  const KEYWORDS = ('SELECT FROM WHERE GROUP HAVING ORDER LIMIT DISTINCT JOIN LEFT RIGHT FULL OUTER INNER CROSS UNION CREATE TABLE INSERT INTO WITH CASE WHEN ' +
    'THEN ELSE BETWEEN LIKE NULL CAST INTERVAL SECOND MINUTE HOUR TUMBLE SESSION DESCRIPTOR PARTITION OVER ROW_NUMBER SYSTEM_TIME COUNT COALESCE ' +
    'PRIMARY ENFORCED UNNEST DESCRIBE EXPLAIN SHOW TABLES window_start window_end window_time').split(' ');
  // The reserved words that are likely as names. The dialect accepts them only in backticks.
  const RESERVED = new Set(('all and any array as at avg begin between by call case cast check close column comment condition count create current ' +
    'cursor cycle date day days default delete desc distinct element else empty end event exists external false filter first floor for from full function global ' +
    'group groups hour hours identity in index inner insert interval into is join key language large last left level like limit local map match max member ' +
    'merge method min minute minutes model models module modules month months new no not null of offset old on one open or order out over parameter partition ' +
    'pattern per percent period position power precision range rank raw ref release result return returns right row rows scope search second seconds ' +
    'select session set show start static string sum system table tables then time timestamp to trigger true union unique unknown update ' +
    'use user value values view views watermark week weeks when where window with year years').split(' '));
  const NAME = '`(?:[^`]|``)*`|[\\p{L}_$][\\p{L}\\p{N}_$]*';
  const SOURCE = new RegExp('\\b(?:from|join|table|into)\\s+(' + NAME + ')(?=(?:\\s+as)?\\s+(' + NAME + ')|)', 'giu');
  const TOKEN = /'(?:[^']|'')*(?:'|$)|--.*|\/\*[^]*?(?:\*\/|$)|`(?:[^`\n]|``)*`?|[\p{L}\p{N}_$]+/gu;
  let offered = [];
  let selected = 0;
  let word = null;
  let error = null;
  let inserting = false;

  function quote(name) {
    return /^[A-Za-z_][A-Za-z0-9_]*$/.test(name) && !RESERVED.has(name.toLowerCase()) ? name : '`' + name.replaceAll('`', '``') + '`';
  }

  function unquote(name) { return name.startsWith('`') ? name.slice(1).replace(/`$/, '').replaceAll('``', '`') : name; }

  function element(tag, content) { return Object.assign(document.createElement(tag), {textContent: content}); }

  // The name that ends at the caret, or null inside a string or a comment.
  function wordAtCaret() {
    const caret = area.selectionStart;
    const before = area.value.slice(0, caret);
    const last = Array.from(before.matchAll(TOKEN)).pop();
    const token = last && last.index + last[0].length === caret ? last[0] : '';
    if (caret !== area.selectionEnd || /^('|--|\/\*|\d)/.test(token) || /^`[^]*`$/.test(token)) return null;
    const rest = area.value.slice(caret).match(token.startsWith('`') ? /^(?:[^`\s]*`)?/ : /^[\p{L}\p{N}_$]*/u)[0];
    return {start: caret - token.length, end: caret + rest.length, token: token, lead: before.slice(0, caret - token.length)};
  }

  function sources() {
    return Array.from(area.value.matchAll(SOURCE), match => ({table: unquote(match[1]), alias: unquote(match[2] || match[1])}))
      .filter(source => catalog.names().includes(source.table)).slice(0, MAX_TABLES_IN_STATEMENT);
  }

  // Columns that are still loading are offered when they arrive, unless the caret has moved on.
  function columnsOf(tables, forced) {
    const state = area.value + area.selectionStart;
    const again = () => { if (document.activeElement === area && state === area.value + area.selectionStart) offer(forced); };
    return tables.flatMap(table => catalog.columns(table, again)).map(column => ({label: column.name, insert: quote(column.name), hint: column.type}));
  }

  function candidates(forced) {
    const tables = catalog.names().map(name => ({label: name, insert: quote(name), hint: text('table')}));
    const keywords = KEYWORDS.map(keyword => ({label: keyword, insert: keyword, hint: text('keyword'), keyword: true}));
    const qualifier = word.lead.slice(-300).match(new RegExp('(' + NAME + ')\\.$', 'u'));
    if (qualifier) {
      const name = unquote(qualifier[1]);
      return columnsOf(sources().filter(source => source.alias === name || source.table === name).map(source => source.table), forced);
    }
    if (/\b(?:from|join|table|into|describe)\s+$/i.test(word.lead.slice(-300))) {
      return /\bcreate\s+table\s+$/i.test(word.lead.slice(-300)) ? [] : tables;
    }
    return word.token || forced ? [...columnsOf(sources().map(source => source.table), forced), ...keywords] : [];
  }

  function offer(forced) {
    word = wordAtCaret();
    if (!word) return close();
    const typed = unquote(word.token).toLowerCase();
    const all = candidates(forced);
    // A complete word needs no list, which would turn the next Enter into a completion.
    const complete = !forced && word.token && !word.token.startsWith('`') && (/^(as|by|in|is|on|or|and|not|end|asc|desc)$/.test(typed) ||
      all.some(each => each.keyword ? each.label.toLowerCase() === typed : each.insert === word.token));
    const starts = all.filter(each => each.label.toLowerCase().startsWith(typed));
    const contains = all.filter(each => !each.keyword && typed.length > 1 && each.label.toLowerCase().indexOf(typed) > 0);
    offered = complete ? [] : Array.from(new Map([...starts, ...contains].map(each => [each.insert, each])).values()).slice(0, MAX_COMPLETIONS);
    if (offered.length === 0) return close();
    list.replaceChildren(...offered.map(function (each, i) {
      const item = Object.assign(document.createElement('li'), {id: 'completion-' + i, role: 'option'});
      item.append(element('code', each.label), element('span', each.hint));
      item.addEventListener('mousedown', function (event) { event.preventDefault(); accept(i); });
      return item;
    }));
    list.hidden = false;
    select(0);
    place();
  }

  function select(index) {
    selected = (index + offered.length) % offered.length;
    Array.from(list.children).forEach((item, i) => item.setAttribute('aria-selected', String(i === selected)));
    area.setAttribute('aria-activedescendant', 'completion-' + selected);
  }

  function place() {
    const anchor = element('span', area.value.slice(word.start, word.start + 1) || ' ');
    mirror.replaceChildren(area.value.slice(0, word.start), anchor, area.value.slice(word.start + 1));
    list.style.top = anchor.offsetTop + anchor.offsetHeight + 4 - area.scrollTop + 'px';
    list.style.left = Math.max(0, Math.min(anchor.offsetLeft, area.offsetWidth - list.offsetWidth)) + 'px';
    paint();
  }

  function close() {
    list.hidden = true;
    area.removeAttribute('aria-activedescendant');
  }

  function accept(index) {
    close();
    inserting = true;
    area.setSelectionRange(word.start, word.end);
    // Unlike setRangeText, the command can be undone.
    if (!document.execCommand('insertText', false, offered[index].insert)) area.setRangeText(offered[index].insert, word.start, word.end, 'end');
    inserting = false;
  }

  function paint() {
    const value = area.value + ' \n';
    mirror.replaceChildren(...(error ? [value.slice(0, error.start), element('mark', value.slice(error.start, error.end)), value.slice(error.end)] : []));
    mirror.scrollTop = area.scrollTop;
  }

  function offset(line, column) {
    const lines = area.value.split('\n');
    return Math.min(area.value.length, lines.slice(0, line - 1).reduce((sum, each) => sum + each.length + 1, 0) + Math.max(0, column - 1));
  }

  // Marks a position with lines and columns counted from 1 and the end included, and moves the caret there. Null removes the mark.
  function mark(position) {
    error = null;
    if (position) {
      const start = offset(position.line, position.column);
      error = {start: start, end: Math.max(start, offset(position.endLine || position.line, position.endColumn || position.column)) + 1};
      area.setSelectionRange(start, start);
      area.focus();
    }
    area.setAttribute('aria-invalid', String(error !== null));
    paint();
  }

  area.addEventListener('input', function (event) {
    mark(null);
    if (inserting || event.isComposing || event.inputType !== 'insertText' && list.hidden) close(); else offer(false);
  });
  area.addEventListener('compositionend', () => offer(false));
  area.addEventListener('scroll', function () { mirror.scrollTop = area.scrollTop; });
  area.addEventListener('blur', close);
  area.addEventListener('mousedown', close);
  area.addEventListener('keydown', function (event) {
    if (event.isComposing) return;
    if (event.key === ' ' && event.ctrlKey) {
      event.preventDefault();
      offer(true);
    } else if (list.hidden) {
      return;
    } else if (event.ctrlKey || event.metaKey || ['Escape', 'ArrowLeft', 'ArrowRight', 'Home', 'End'].includes(event.key)) {
      close();
    } else if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
      event.preventDefault();
      select(selected + (event.key === 'ArrowDown' ? 1 : -1));
    } else if (!event.shiftKey && (event.key === 'Enter' || event.key === 'Tab')) {
      event.preventDefault();
      accept(selected);
    }
  });

  return {mark: mark, quote: quote};
};
