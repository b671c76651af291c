// Lets the links that choose a language keep the fragment of the address, which may be an invitation.

for (const link of /** @type {NodeListOf<HTMLAnchorElement>} */ (document.querySelectorAll('footer a[href*="language="]'))) {
  const keepFragment = () => { link.hash = location.hash; };
  // The reader may also open the link in another tab.
  link.onpointerdown = keepFragment;
  link.onclick = (event) => {
    keepFragment();
    if (link.hash) {
      // The browser's history must not keep an invitation.
      event.preventDefault();
      location.replace(link.href);
    }
  };
}
