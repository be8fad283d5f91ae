// The SQL editor's text area: completion of tables, columns, keywords and functions, and the mark at an error's position.
window.MilenaSqlInput = function (area, mirror, list, catalog, text) {
  'use strict';
  const MAX_COMPLETIONS = 10;
  const MAX_TABLES_IN_STATEMENT = 8;
  const KEYWORDS = ('SELECT FROM WHERE GROUP HAVING ORDER LIMIT DISTINCT JOIN LEFT RIGHT FULL OUTER INNER CROSS UNION CREATE TABLE INSERT INTO WITH CASE WHEN ' +
    'THEN ELSE BETWEEN LIKE NULL CAST INTERVAL SECOND MINUTE HOUR TUMBLE SESSION DESCRIPTOR PARTITION OVER ROW_NUMBER SYSTEM_TIME COUNT COALESCE ' +
    'PRIMARY ENFORCED UNNEST window_start window_end window_time').split(' ');
  // The words that Flink 2.2 accepts as names only in backticks.
  const RESERVED = new Set(`
    abs all allocate allow alter and any are array array_concat_agg array_max_cardinality as asensitive asymmetric at atomic authorization avg begin
    begin_frame begin_partition between bigint binary bit blob boolean both buckets by bytes call called cardinality cascaded case cast catalogs
    ceil ceiling char char_length character character_length check classifier clob close coalesce collate collect column comment commit condition
    connect constraint contains contains_substr continuous convert corr corresponding count covar_pop covar_samp create cross cube cume_dist current
    current_catalog current_date current_default_transform_group current_path current_role current_row current_schema current_time current_timestamp
    current_transform_group_for_type current_user cursor cycle databases date date_trunc datetime datetime_trunc day deallocate dec decimal declare
    default define delete dense_rank deref describe deterministic disallow disconnect distinct distributed distribution dot double drop dynamic each
    element else empty end end_frame end_partition equals escape every except exec execute exists exp explain extend extended external extract false
    fetch filter first_value float floor for foreign frame_row free freshness friday from full function functions fusion get global grant group
    group_concat grouping groups hash having hold hour identity ilike import in include indicator initial inner inout insensitive insert int integer
    intersect intersection interval into is join json_array json_arrayagg json_exists json_object json_objectagg json_query json_scope json_value
    lag language large last_value lateral lead leading left like like_regex limit ln local localtime localtimestamp lower match match_number
    match_recognize matches materialized max measures member merge method min minus minute mod models modifies modify module modules monday month
    multiset national natural nchar nclob new next no none normalize not nth_value ntile null nullif numeric occurrences_regex octet_length of
    offset old omit on one only open or order ordinal out outer over overlaps overlay parameter partition pattern per percent percent_rank
    percentile_cont percentile_disc period permute pivot portion position position_regex power precedes precision prepare prev primary procedure
    procedures qualify quarters range rank raw reads real recursive ref references referencing refresh refresh_mode regr_avgx regr_avgy regr_count
    regr_intercept regr_r2 regr_slope regr_sxx regr_sxy regr_syy release rename reset result resume return returns revoke right rlike rollback
    rollup row row_number rows running safe_cast safe_offset safe_ordinal saturday savepoint scala scope scroll search second seek select sensitive
    separator session_user set show similar skip smallint some specific specifictype sql sqlexception sqlstate sqlwarning sqrt start statement
    static stddev_pop stddev_samp stream string string_agg structured submultiset subset substring substring_regex succeeds sum sunday suspend
    symmetric system system_time system_user table tables tablesample then thursday time time_diff time_trunc timestamp timestamp_diff timestamp_ltz
    timestamp_trunc timezone_hour timezone_minute tinyint to trailing translate translate_regex translation treat trigger trim trim_array true
    truncate try_cast tuesday uescape union unique unknown unnest unpivot update upper upsert use user using value value_of values var_pop var_samp
    varbinary varchar variant varying versioning views watermark watermarks wednesday weeks when whenever where width_bucket window with within
    without year`.trim().split(/\s+/));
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
    const keywords = KEYWORDS.map(keyword => ({label: keyword, insert: keyword, hint: text('keyword'), keyword: true}))
      .concat(catalog.functions().map(name => ({label: name, insert: name, hint: text('function'), keyword: true})));
    const qualifier = word.lead.slice(-300).match(new RegExp('(' + NAME + ')\\.$', 'u'));
    if (qualifier) {
      const name = unquote(qualifier[1]);
      return columnsOf(sources().filter(source => source.alias === name || source.table === name).map(source => source.table), forced);
    }
    if (/\b(?:from|join|table|into)\s+$/i.test(word.lead.slice(-300))) {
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
