// The place of the caret as a number, so that it can pass to another field with the same text.

/** @param {Element} field a text area or an editable element that has the focus */
export function caretOf(field) {
  if (field instanceof HTMLTextAreaElement) return field.selectionEnd;
  const { focusNode, focusOffset = 0 } = getSelection() ?? {};
  if (!focusNode || !field.contains(focusNode)) return 0;
  const before = new Range();
  before.setStart(field, 0);
  before.setEnd(focusNode, focusOffset);
  return before.toString().length;
}

/** Gives a field the focus, with the caret after so many characters. @param {HTMLElement} field @param {number} caret */
export function placeCaret(field, caret) {
  field.focus();
  if (field instanceof HTMLTextAreaElement) return field.setSelectionRange(caret, caret);
  const texts = document.createTreeWalker(field, NodeFilter.SHOW_TEXT);
  for (let rest = caret; rest > 0 && texts.nextNode(); ) {
    const length = texts.currentNode.textContent?.length ?? 0;
    if (rest <= length) getSelection()?.collapse(texts.currentNode, rest);
    rest -= length;
  }
}
