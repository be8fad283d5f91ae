// Puts a link beside the title for each form whose buttons are below the first screen, so that no action has to be found by scrolling.
(function () {
  'use strict';
  const SUBMIT = 'button:not([type=button]), input[type=submit]';
  const IGNORED = 'table, [role=search], .selection';

  function isBelowFirstScreen(button) {
    return button.checkVisibility() && button.getBoundingClientRect().bottom + scrollY > innerHeight + 1;
  }

  // A card is named by its heading, and a form outside a card with a heading by its main button.
  function destination(button) {
    const card = button.closest('.card');
    const heading = card && card.querySelector('h2');
    if (heading) return {element: card, label: heading.firstChild.textContent};
    const form = button.closest('form') || button.parentElement;
    const main = form.querySelector('.primary') || button;
    return {element: form, label: main.matches('input') ? main.value : main.textContent};
  }

  function shortcut({element, label}, index) {
    if (!element.getAttribute('id')) element.setAttribute('id', 'action-' + index);
    const link = document.createElement('a');
    link.className = 'button shortcut';
    link.href = '#' + element.getAttribute('id');
    link.textContent = label.trim();
    return link;
  }

  function addShortcuts() {
    const bar = document.querySelector('.heading .actions');
    if (!bar) return;
    const buttons = Array.from(document.querySelector('main').querySelectorAll(SUBMIT)).filter(button => !button.closest(IGNORED));
    const linked = new Set();
    // A link can make the heading wrap, which moves further buttons down.
    for (let before = -1; before !== linked.size;) {
      before = linked.size;
      buttons.filter(isBelowFirstScreen).map(destination).forEach(function (target) {
        if (!linked.has(target.element)) bar.append(shortcut(target, linked.add(target.element).size));
      });
    }
  }

  document.addEventListener('DOMContentLoaded', addShortcuts);
})();
