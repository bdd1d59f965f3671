import { Avatar, BotIcon, Button, Field, SendIcon } from "./index.tsx";

export const Buttons = () => (
  <p class="row">
    <Button primary icon={SendIcon}>
      Send
    </Button>
    <Button>Transfer</Button>
    <Button bare>Later</Button>
    <Button iconLabel="Send" icon={SendIcon} />
    <Button small>Read</Button>
    <Button disabled>Not now</Button>
  </p>
);

export const Fields = () => (
  <div style={{ display: "grid", gap: "12px", maxWidth: "20rem" }}>
    <Field label="Name" value="Leyla" />
    <Field label="Email" hint="optional" error="Enter a valid email address" value="leyla@" />
    <Field label="Topic" emptyLabel="Please choose" choices={[{ value: "a", label: "An order" }]} />
    <Field label="Question" lines={3} />
  </div>
);

export const Avatars = () => (
  <p class="row">
    <Avatar name="Leyla" />
    <Avatar name="Ann" highlighted />
    <Avatar icon={BotIcon} />
  </p>
);
