/** Opens the console's Privacy page for one contact or conversation. Only admins see it. */

import { pageLink } from "../staff/Frame.tsx";
import { isAdmin } from "../staff/me.ts";
import { Menu } from "../staff/parts/Menu.tsx";
import { Button, VerifiedIcon } from "../ui/index.tsx";
import { tContact } from "./i18n.ts";

const TABS = ["holds", "export", "erasure"] as const;

export function PrivacyMenu({ of }: { of: { contact: string } | { session: string } }) {
  if (!isAdmin.value) return null;
  // The console opens beside this page, because an agent who leaves the desk gets no offers.
  const { href, target } = pageLink("inbox", "admin");
  return (
    <Menu label={tContact("privacy.menu")} icon={VerifiedIcon} showsLabel>
      {TABS.map((tab) => (
        <Button key={tab} bare onClick={() => open(`${href}?${new URLSearchParams({ page: "privacy", tab, ...of })}`, target)}>
          {tContact(`privacy.${tab}`)}
        </Button>
      ))}
    </Menu>
  );
}
