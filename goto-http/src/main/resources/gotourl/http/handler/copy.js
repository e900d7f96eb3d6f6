// Shows the copy button, which only works with JavaScript.
const button = document.getElementById("copy");
const link = document.getElementById("short");

async function copy() {
  try {
    await navigator.clipboard.writeText(link.textContent);
    return true;
  } catch {
    // Browsers offer the clipboard API only on HTTPS and localhost.
    getSelection().selectAllChildren(link);
    return document.execCommand("copy");
  }
}

if (button && link) {
  button.hidden = false;
  button.addEventListener("click", async () => {
    button.textContent = await copy() ? "Copied" : "Copy failed";
    setTimeout(() => { button.textContent = "Copy"; }, 2000);
  });
}
