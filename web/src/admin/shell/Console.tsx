/** The console's frame: sign-in, navigation and the open page. */

import { useEffect, useMemo } from "preact/hooks";
import { asked } from "../../staff/address.ts";
import { Frame, type Me, me, SignIn, StaffSocket } from "../../staff/index.ts";
import { isAdmin } from "../../staff/me.ts";
import { Store } from "../../transport/index.ts";
import { tAdmin as t } from "../i18n.ts";
import { PAGES } from "../pages.ts";
import { Link } from "../parts/Link.tsx";
import { Notice } from "../parts/Notice.tsx";
import { Sheet } from "../parts/Sheet.tsx";
import { Lazy } from "./Lazy.tsx";

import "./shell.css";
import "../parts/parts.css";

export function Console() {
  const who = me.value;
  return who ? <SignedIn key={who.agent} who={who} /> : <SignIn />;
}

function SignedIn({ who }: { who: Me }) {
  const socket = useMemo(() => new StaffSocket(who, { store: new Store("sessionStorage", "holdfast.admin."), onFrame() {} }), []);
  useEffect(() => {
    socket.start();
    return () => socket.stop();
  }, []);
  const page = PAGES.find(({ name }) => name === asked.value["page"]);
  return (
    <Frame page="admin" socket={socket}>
      <main class="admin">
        <nav class="admin-nav" aria-label={t("title")}>
          <ul>
            {PAGES.map(({ name, title }) => (
              <li key={name}>
                <Link to={{ page: name }} aria-current={name === page?.name ? "page" : undefined}>
                  {t(title)}
                </Link>
              </li>
            ))}
          </ul>
        </nav>
        <div class="admin-work">
          {isAdmin.value && page ? (
            <Lazy key={page.name} page={page} />
          ) : (
            <Sheet title={t("title")}>{!isAdmin.value && <Notice kind="error">{t("notAdmin")}</Notice>}</Sheet>
          )}
        </div>
      </main>
    </Frame>
  );
}
