// The migration wizard: shows the fields that apply to the security protocol, and filters, selects and submits topics and groups.
document.addEventListener('DOMContentLoaded', function () {
  'use strict';
  const form = document.getElementById('wizard');
  if (!form) return;

  function showSecurity() {
    const protocol = document.getElementById('securityProtocol');
    if (!protocol) return;
    document.getElementById('sasl').hidden = !protocol.value.startsWith('SASL');
    document.getElementById('tls').hidden = !protocol.value.endsWith('SSL');
  }

  form.addEventListener('input', showSecurity);
  window.addEventListener('pageshow', showSecurity);
  showSecurity();

  form.querySelectorAll('[data-selection]').forEach(function (section) {
    const boxes = [...section.querySelectorAll('tbody input:enabled')];
    const all = section.querySelector('thead input');
    const count = section.querySelector('[data-count]');
    const filter = section.querySelector('input[type=search]');
    const shown = () => boxes.filter(box => !box.closest('tr').hidden);
    const selected = () => boxes.filter(box => box.checked);

    function render() {
      count.textContent = count.dataset.count.replace('{0}', selected().length);
      if (!all) return;
      all.checked = shown().length > 0 && shown().every(box => box.checked);
      all.indeterminate = !all.checked && shown().some(box => box.checked);
    }

    filter.addEventListener('input', function () {
      const search = filter.value.trim().toLowerCase();
      section.querySelectorAll('tbody tr').forEach(row => { row.hidden = !row.dataset.name.toLowerCase().includes(search); });
      render();
    });
    section.addEventListener('change', function ({target}) {
      if (target === all) shown().forEach(box => { box.checked = all.checked; });
      render();
    });
    // Enter in the filter or on a checkbox would start the migration.
    section.addEventListener('keydown', function (event) { if (event.key === 'Enter') event.preventDefault(); });
    form.addEventListener('formdata', ({formData}) => formData.set(section.dataset.selection, selected().map(box => box.value).join(',')));
    window.addEventListener('pageshow', render);
    render();
  });
});
