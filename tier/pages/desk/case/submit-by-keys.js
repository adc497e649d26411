// Ctrl+Enter sends an e-mail, so it also submits the forms that an agent fills in between e-mails.

/** @param {HTMLFormElement | null} form */
export function submitOnControlEnter(form) {
  form?.addEventListener("keydown", (event) => {
    if (event.key !== "Enter" || !(event.ctrlKey || event.metaKey) || event.isComposing) return;
    event.preventDefault();
    if (!event.repeat) form.requestSubmit();
  });
}
