// Runs on every page. It adds copy buttons and the `/` shortcut for search, and removes `index.html` from the URL.
if (location.protocol !== "file:") history.replaceState(null, "", location.href.replace(/index\.html(?=$|[?#])/, ""));

for (const code of document.querySelectorAll("pre")) {
  const button = document.createElement("button");
  button.textContent = "Copy";
  button.addEventListener("click", async () => {
    await navigator.clipboard.writeText(code.textContent);
    button.textContent = "Copied";
  });
  code.before(button);
}

addEventListener("keydown", (event) => {
  if (event.key !== "/" || event.target.matches("input, textarea")) return;
  event.preventDefault();
  document.querySelector("#line, [type=search]").focus();
});
