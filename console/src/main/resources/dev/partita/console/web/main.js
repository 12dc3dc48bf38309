// Starts the console: the sign-in if the server requires one, then the screens.

import { h, render } from 'preact';
import { resume, signOut } from './api/session.js';
import { Shell, applyStoredTheme } from './screens/shell.js';
import { SignIn } from './screens/sign-in.js';
import { div } from './ui/dom.js';
import { useLoad } from './ui/hooks.js';
import { loaded } from './ui/layout.js';

function App() {
  const session = useLoad(resume, []);
  if (session.data === undefined) return div('centered', loaded(session, () => null));
  if (session.data === null) return h(SignIn, { done: session.reload });
  const leave = () => {
    signOut();
    session.reload();
  };
  return h(Shell, { session: session.data, signOut: leave });
}

applyStoredTheme();
render(h(App, null), /** @type {HTMLElement} */ (document.getElementById('app')));
