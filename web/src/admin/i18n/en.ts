export default {
  title: "Administration",
  "page.import": "Import",
  "page.audit": "Audit log",
  "page.privacy": "Privacy",
  "page.failed": "This page could not be loaded. Reload to try again.",
  loading: "Loading…",
  notAdmin: "Only admins can use the console. Ask an admin to give your account the role admin.",
} as const;
