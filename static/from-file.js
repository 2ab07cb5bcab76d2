// Explains a page that was opened by a double click. Browsers run no modules from a file, so this is a classic script.

if (location.protocol === "file:") {
  const note = document.createElement("p");
  note.className = "note";
  note.style.margin = "1rem";
  note.role = "alert";
  note.textContent = "You opened this page as a file, so it has only text and pictures. The simulation needs a web server. "
    + "Upload the site’s folder to one. Or run “lockscope serve .” or “python3 -m http.server” in that folder, "
    + "and open the address that it prints.";
  document.documentElement.classList.add("without-program");
  document.querySelector("#loading")?.remove();
  document.body.prepend(note);
}
