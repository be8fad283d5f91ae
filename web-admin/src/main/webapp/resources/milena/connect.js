// The connector pages: finding a key in the generated form, and keeping stack traces open across a live refresh.
(function () {
  'use strict';
  const openTraces = new Set();
  const traceOf = details => details.parentElement.querySelector('p').textContent;

  document.addEventListener('input', function ({target}) {
    if (target.id !== 'find') return;
    const search = target.value.trim().toLowerCase();
    document.querySelectorAll('.config-group').forEach(function (group) {
      const fields = [...group.querySelectorAll('[data-key]')];
      fields.forEach(field => { field.hidden = !field.dataset.key.toLowerCase().includes(search); });
      group.hidden = fields.every(field => field.hidden);
      if (search) group.open = true;
    });
  });

  document.addEventListener('keydown', function (event) {
    if (event.key === 'Enter' && event.target.id === 'find') event.preventDefault();
  });

  document.addEventListener('toggle', function ({target}) {
    if (target.matches('.root-cause details')) target.open ? openTraces.add(traceOf(target)) : openTraces.delete(traceOf(target));
  }, true);

  document.addEventListener('milena:refreshed', function ({target}) {
    target.querySelectorAll('.root-cause details').forEach(details => { details.open = openTraces.has(traceOf(details)); });
  });
})();
