// The selection of a list with m:selection. It is kept outside the table, because a live refresh replaces the rows and may move one to another page.
document.addEventListener('DOMContentLoaded', function () {
  'use strict';
  const bar = document.getElementById('selection');
  if (!bar) return;
  const FIELD = bar.dataset.field;
  const form = bar.closest('form');
  const selected = new Set();
  const boxes = () => [...form.querySelectorAll(`input[name="${FIELD}"]`)];

  function render() {
    const rows = boxes();
    rows.forEach(box => { box.checked = selected.has(box.value); });
    const all = document.getElementById('select-all');
    if (all) {
      all.checked = rows.length > 0 && rows.every(box => box.checked);
      all.indeterminate = !all.checked && rows.some(box => box.checked);
    }
    bar.hidden = selected.size === 0 && bar.dataset.pinned !== 'true';
    document.getElementById('select-none').hidden = selected.size === 0;
    const count = document.getElementById('selected');
    const text = count.dataset.text.replace('{0}', selected.size);
    if (count.textContent !== text) count.textContent = text;
  }

  form.addEventListener('change', function ({target}) {
    if (target.id !== 'select-all' && target.name !== FIELD) return;
    (target.id === 'select-all' ? boxes() : [target]).forEach(box => target.checked ? selected.add(box.value) : selected.delete(box.value));
    render();
  });
  document.getElementById('select-none').addEventListener('click', function () {
    selected.clear();
    render();
  });
  form.addEventListener('milena:refreshed', render);
  // Enter on a checkbox would press the first action's button.
  form.addEventListener('keydown', function (event) {
    if (event.key === 'Enter' && event.target.type === 'checkbox') event.preventDefault();
  });
  form.addEventListener('formdata', function ({formData}) {
    formData.delete(FIELD);
    selected.forEach(value => formData.append(FIELD, value));
  });
  // The back button restores the checkboxes after the document has loaded.
  window.addEventListener('pageshow', function () {
    boxes().filter(box => box.checked).forEach(box => selected.add(box.value));
    render();
  });
});
